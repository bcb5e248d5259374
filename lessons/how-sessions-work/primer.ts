import { isInState } from '../../core/analysis/facts/steps.ts';
import { counted } from '../../core/text/count.ts';
import type { Feed } from '../../core/trace/feed.ts';
import { type BeatMoment, definePrimer } from '../kit/source/open/primer.ts';
import { Billing, isDouble, stopsOnIn } from './billing.ts';
import { oneClient, timeoutMs } from './cast.ts';
import { code } from './code/index.ts';
import { billingDrawing } from './draw-billing.ts';

interface Facts {
  /** The state of Ana's session machine. */
  state: string;
  /** When ZooKeeper last heard from her, and when it will give up or gave up. */
  heardMs: number;
  expiresMs: number;
  hasExpired: boolean;
  /** The least time that the session had left when ZooKeeper heard from her. */
  spareMs: number;
  /** How long her znode was missing, once it is back. */
  gapMs?: number;
  /** When her library last reported that it had lost its connection. */
  suspendedMs: number;
  billing: Billing | undefined;
}

function watch(feed: Feed, _scenario: unknown, beat: string): Facts {
  const stopsOn = stopsOnIn[beat];
  const facts: Facts = {
    state: '',
    heardMs: 0,
    expiresMs: Infinity,
    hasExpired: false,
    spareMs: Infinity,
    suspendedMs: 0,
    billing: stopsOn && new Billing(feed, stopsOn),
  };
  feed.steps('ana/session').forEach(({ atMs, to, effects }) => {
    facts.state = to;
    if (effects.some(({ type }) => type === 'suspended')) facts.suspendedMs = atMs;
  });
  feed.records('session').forEach(({ atMs, change, expiresMs }) => {
    if (change === 'expired') facts.hasExpired = true;
    if (expiresMs === undefined) return;
    facts.spareMs = Math.min(facts.spareMs, facts.expiresMs - atMs);
    facts.heardMs = atMs;
    facts.expiresMs = atMs + timeoutMs;
  });
  let deletedMs: number | undefined;
  feed.records('znode').forEach(({ atMs, change }) => {
    if (change === 'deleted') deletedMs = atMs;
    else if (deletedMs !== undefined) facts.gapMs = atMs - deletedMs;
  });
  return facts;
}

/** @param ageMs leaves out the bills that are still on their way in the picture. */
const billsSoFar = ({ billing }: Facts, { nowMs }: BeatMoment, ageMs = 0) => billing?.billsUntil(nowMs - ageMs) ?? [];

/** Her znode is in place, and her next heartbeat leaves in 2 s. */
const withNote = { scenario: () => oneClient('once'), startMs: 8000 };
const withChart = { ...withNote, chart: 'session', foldsChart: true };

export default definePrimer({
  id: 'how-sessions-work',
  title: 'How sessions work',
  question: 'How does a server know that you’re still alive?',
  minutes: 6,
  path: 'Locks and sessions',
  poster: { beat: 'reconnect', atMs: 12_000 },
  seed: 1,
  knobs: {},
  sources: ['ZooKeeper Programmer’s Guide, “ZooKeeper Sessions” and “Ephemeral Nodes”'],
  cast: { speaker: 'session' },
  controls: {
    freeze: {
      is: 'fault',
      label: 'Freeze Ana',
      short: 'Freeze',
      undo: 'Wake Ana',
      shortUndo: 'Wake',
      at: 'ana',
      fault: { type: 'pause', process: 'ana' },
      disabledWhen: 'dead',
    },
    kill: { is: 'fault', label: 'Kill Ana', at: 'ana', fault: { type: 'kill', process: 'ana' } },
    restart: {
      is: 'fault',
      label: 'Kill',
      undo: 'Restart',
      at: 'ana',
      fault: { type: 'kill', process: 'ana' },
      disabledWhen: 'frozen',
    },
    cut: {
      is: 'fault',
      label: 'Cut the wire',
      short: 'Cut',
      undo: 'Mend the wire',
      shortUndo: 'Mend',
      at: ['ana', 'server-1'],
      fault: { type: 'partition', between: ['ana', 'server-1'] },
    },
  },
  watch,
  code,
  drawing: (stage, { billing }) => billingDrawing(stage, billing),
  conditions: {
    dead: (_, { isOn }) => isOn('restart'),
    frozen: (_, { isOn }) => isOn('freeze'),
    runsLow: ({ expiresMs }, { nowMs, isOn }) => isOn('freeze') && expiresMs - nowMs <= 5000,
    refilled: ({ heardMs }, { sinceMs }) => heardMs > sinceMs,
    expired: ({ hasExpired }) => hasExpired,
    connected: ({ state }) => isInState(state, 'connected'),
    disconnected: ({ state }) => isInState(state, 'suspended'),
    listedAgain: ({ gapMs }) => gapMs !== undefined,
    anyBilledTwice: (facts, moment) => billsSoFar(facts, moment).some(isDouble),
    billedTwice: (facts, moment) => billsSoFar(facts, moment, 600).filter(isDouble).length >= 2,
    takenOver: (facts, moment) => billsSoFar(facts, moment, 600).filter(({ byStandby }) => byStandby).length >= 2,
    told: ({ state }) => state === 'expired',
    fooled: ({ hasExpired, state }) => hasExpired && isInState(state, 'connected'),
    warned: ({ hasExpired, state }) => hasExpired && !isInState(state, 'connected'),
  },
  numbers: {
    timeoutMs: () => timeoutMs,
    patienceMs: () => (2 * timeoutMs) / 3,
    // ZooKeeper checks once a tick, so a heartbeat can still count just after zero.
    spareMs: ({ spareMs }) => Math.max(0, spareMs),
    sinceKillMs: ({ expiresMs }, { nowMs, ageMs }) => expiresMs - (nowMs - ageMs('kill')),
    twice: (facts, moment) => counted(billsSoFar(facts, moment).filter(isDouble).length, 'customers'),
    earlyMs: ({ expiresMs, suspendedMs }) => expiresMs - suspendedMs,
    gapMs: ({ gapMs = 0 }) => gapMs,
    lateMs: ({ expiresMs }, { nowMs }) => nowMs - expiresMs,
    frozenMs: (_, { ageMs }) => ageMs('freeze'),
  },
  beats: {
    countdown: {
      title: 'Heartbeats',
      scenario: () => oneClient('never'),
      startMs: 6150,
      cast: { omits: ['patience'] },
      controls: ['freeze'],
      waitsAfter: ['runsLow'],
      showMe: { frozen: [{ waitMs: 1000 }, 'freeze'], runsLow: ['freeze'], refilled: [{ release: 'freeze' }] },
    },
    ephemeral: {
      ...withNote,
      title: 'An ephemeral znode',
      cast: { omits: ['patience'] },
      controls: ['kill'],
      holdsAtReply: true,
      showMe: { takenOver: ['kill'] },
    },
    reconnect: {
      ...withNote,
      title: 'A short outage',
      controls: ['cut'],
      waitsAfter: ['disconnected'],
      showMe: { disconnected: ['cut'], connected: [{ release: 'cut' }] },
    },
    expiry: {
      ...withChart,
      title: 'A long outage',
      controls: ['cut'],
      waitsAfter: ['billedTwice'],
      restsWhen: 'told',
      showMe: { billedTwice: ['cut'], told: [{ release: 'cut' }] },
    },
    paused: {
      ...withChart,
      title: 'A long outage, with a pause',
      controls: ['cut'],
      holdsAtReply: true,
      showMe: { disconnected: ['cut'], takenOver: ['cut'] },
    },
    frozen: { ...withChart, title: 'A long pause', controls: ['freeze', 'cut'], showMe: { fooled: ['freeze'] } },
    'free-play': {
      ...withChart,
      title: 'Registering in every session',
      scenario: () => oneClient('inEverySession'),
      controls: ['freeze', 'restart', 'cut'],
      showMe: { expired: ['cut'], listedAgain: [{ release: 'cut' }] },
    },
  },
});
