import { turnsAway } from '../../analysis/facts/calls.ts';
import type { MachineId, StateOf } from '../../machines/catalogue.ts';
import type { LiveRow, LiveStrip, StripBand } from './live-strip.ts';
import type { StripCalls } from './strip.ts';
import type { Stage, StageBox, ZooKeeperBox } from '../stage/stage.ts';
import { type Instant, type Track, valueAt } from '../stage/track.ts';
import type { Actors } from '../../kernel/actor.ts';
import type { Feed, Stream } from '../../trace/feed.ts';
import { numberOf } from '../../trace/fields.ts';
import { participantOf } from '../../trace/participant-of.ts';
import { throughputOf } from '../stage/read/boxes/services.ts';
import { type Member, membersOf } from '../stage/read/cast.ts';
import { Channel, derived, latest, openTrack, trackOf } from '../stage/read/open-tracks.ts';

/** The band that shows each top-level state of a machine. A card's row follows the first machine in this table that the card runs. */
const bandsByMachine: Record<string, Record<string, StripBand>> = {
  breaker: {
    closed: { text: 'closed', tone: 'holds' },
    open: { text: 'open', tone: 'waits' },
    halfOpen: { text: 'half-open', tone: 'doubtful', pattern: 'dashed' },
  },
  retry: { trying: { text: 'calls', tone: 'calls' }, waiting: { text: 'waits', tone: 'waits' } },
  lock: {
    joining: { text: 'waits', tone: 'waits' },
    queued: { text: 'waits', tone: 'waits' },
    held: { text: 'holds', tone: 'holds' },
    doubtful: { text: 'in doubt', tone: 'doubtful', pattern: 'dashed' },
  },
  appender: {
    reading: { text: 'reads', tone: 'calls' },
    editing: { text: 'edits', tone: 'calls' },
    saving: { text: 'saves', tone: 'calls' },
  },
  session: {
    connecting: { text: 'connects', tone: 'waits' },
    connected: { text: 'connected', tone: 'holds' },
    suspended: { text: 'disconnected', tone: 'doubtful', pattern: 'dashed' },
    expired: { text: 'expired', tone: 'done' },
  },
} satisfies { [Id in MachineId]?: Partial<Record<StateOf<Id>, StripBand>> };

/** A call over the wire is sent, or ends. */
interface CallNews extends Instant {
  sentMs: number;
  outcome: 'pending' | 'answered' | 'failed';
}

/** Call it after `openStage`, whose tracks it follows. @param harms a list that grows. */
export function openStrip(feed: Feed, actors: Actors, stage: Stage, harms: LiveStrip['harms'] = []): LiveStrip {
  const members = membersOf(feed, { actors });
  const running = (id: string): Member[] => members.filter(({ machine }) => machine === id);
  const membersIn = (box: StageBox) => members.filter(({ address }) => box.members.includes(participantOf(address)));
  const zookeeper = stage.boxes.find((box) => box.kind === 'zookeeper');
  const services = stage.boxes.filter((box) => membersIn(box).some(({ machine }) => machine === 'flakyService'));
  const calls = callsOf(running('endpoint-call'));
  const tries = running('retry').length === 1 ? triesOf(feed, calls) : undefined;
  const [session, ...otherSessions] = running('session');
  const timeoutMs = session && otherSessions.length === 0 ? numberOf(session.input, 'timeoutMs') : undefined;
  const cards = stage.boxes.flatMap((box) => cardRow(feed, box, membersIn(box))).map((row) => ({ ...row, tries }));
  const [report] = stage.boxes.flatMap((box) => reportRow(feed, box, stage));
  const hasGraph = (services.length > 0 && !tries) || (zookeeper !== undefined && timeoutMs !== undefined);
  return {
    spanMs: hasGraph ? 28_000 : report && !zookeeper ? 7500 : 18_000,
    ...(report && { report: { id: report.id, flights: stage.flights! } }),
    rows: [
      ...services.flatMap((box) => healthRow(feed, box)),
      // Between the first two workers, so that their arrows cross no row.
      ...cards.slice(0, 1),
      ...(report ? [report] : []),
      ...cards.slice(1),
      ...(zookeeper && running('lock').length > 0 ? [holderRow(feed, zookeeper, stage)] : []),
      wireRow(feed, stage),
    ],
    ...(services.length > 0 &&
      !tries && { calls: countCalls(calls, running('workerQueue')[0], running('breaker')[0]) }),
    ...(zookeeper && timeoutMs !== undefined && { sessions: { timeoutMs, all: zookeeper.sessions } }),
    retriesMs: retriesOf(running('retry')),
    harms,
  };
}

const fault = (text: string): StripBand => ({ text, tone: 'done', pattern: 'hatched' });

function healthRow(feed: Feed, box: StageBox): LiveRow[] {
  if (box.kind !== 'panel') return [];
  const bands = derived(feed, [box.status], (now): StripBand => {
    const status = valueAt(box.status, now);
    return status?.isAiling
      ? { ...fault(status.short ?? status.text), tone: status.tone }
      : { text: 'healthy', tone: 'holds' };
  });
  return [{ id: box.id, name: box.name, bands }];
}

function cardRow(feed: Feed, box: StageBox, members: readonly Member[]): LiveRow[] {
  const [main] = Object.keys(bandsByMachine).flatMap((id) => members.filter(({ machine }) => machine === id));
  if (box.kind !== 'card' || !main) return [];
  // A worker may also read and edit without its lock.
  const own = [main, ...members.filter(({ machine }) => machine === 'appender' && main.machine === 'lock')].map(
    ({ machine, steps }) => trackOf(feed, steps, ({ to }) => bandsByMachine[machine]![to.split('.')[0]!] ?? null, null),
  );
  const bands = derived(feed, [...own, box.condition, box.status], (now): StripBand | null => {
    const condition = valueAt(box.condition, now);
    if (condition) return fault(condition);
    const band = own.map(latest).find(Boolean) ?? null;
    const isMistaken = band?.tone === 'holds' && valueAt(box.status, now)?.isFalse;
    return isMistaken ? { text: 'believes', tone: 'waits', pattern: 'dashed' } : band;
  });
  return [{ id: box.id, name: main.machine === 'breaker' ? 'Breaker' : box.name, bands }];
}

function reportRow(feed: Feed, box: StageBox, { boxes }: Stage): LiveRow[] {
  const [part] = box.kind === 'panel' ? box.parts : [];
  if (part?.is !== 'report') return [];
  const namesOf = (ids: string[]) => [...new Set(ids)].map((id) => boxes.find((own) => own.id === id)!.name).join(', ');
  const bands = derived(feed, [part.sheet], (): StripBand => {
    const { writers, erased } = latest(part.sheet)!;
    if (erased.length > 0) return { text: 'lost', tone: 'harm' };
    return writers.length > 0 ? { text: namesOf(writers), tone: 'holds' } : { text: 'unchanged', tone: 'done' };
  });
  return [{ id: box.id, name: box.name, bands }];
}

/** Who really has the lock: the owner of the oldest ephemeral znode. */
function holderRow(feed: Feed, { id, znodes }: ZooKeeperBox, { boxes }: Stage): LiveRow {
  const holder = (): StripBand | null => {
    const first = znodes.find(({ owner, to }) => owner !== undefined && !to);
    const box = boxes.find((other) => other.id === first?.owner);
    return box ? { text: box.name, tone: 'holds' } : null;
  };
  return { id, name: 'Lock', bands: trackOf(feed, feed.records('znode'), holder, null) };
}

/** It has no bands until a wire is cut. */
function wireRow(feed: Feed, { wires, boxes }: Stage): LiveRow {
  let wasCut = false;
  const bands = derived(
    feed,
    wires.map(({ state }) => state),
    (now) => {
      const cut = wires.filter(({ state }) => valueAt(state, now) === 'cut');
      if (cut.length === 0) return wasCut ? null : undefined;
      wasCut = true;
      const names = boxes
        .filter(({ id }) => cut.some(({ between }) => between[0] === id))
        .map(({ name, fullName }) => fullName ?? name);
      return fault(wires.length === 1 ? 'cut' : `cut: ${names.join(', ')}`);
    },
  );
  return { id: '', name: 'Wire', bands };
}

/** A call that its caller stops waiting for has failed, even if its answer comes later. */
function callsOf(endpoints: readonly Member[]): Stream<CallNews> {
  const news = new Channel<CallNews>();
  for (const { steps } of endpoints) {
    const pending = new Map<unknown, number>();
    steps.forEach(({ atMs, seq, event: { type, call } }) => {
      if (type === 'call') pending.set(call, atMs);
      const sentMs = pending.get(call);
      if (sentMs === undefined) return;
      if (type !== 'call') pending.delete(call);
      news.send({ atMs, seq, sentMs, outcome: type === 'call' ? 'pending' : type === 'answered' ? type : 'failed' });
    });
  }
  return news;
}

function triesOf(feed: Feed, calls: Stream<CallNews>): Track<boolean> {
  const tries = openTrack<boolean>(feed);
  calls.forEach(({ atMs, seq, outcome }) => {
    if (outcome !== 'pending') tries.push([atMs, seq, outcome === 'answered']);
  });
  return tries;
}

function countCalls(calls: Stream<CallNews>, workers?: Member, breaker?: Member): StripCalls {
  const seconds: StripCalls['seconds'] = [];
  const countsAt = (atMs: number) => (seconds[Math.floor(atMs / 1000)] ??= { answered: 0, failed: 0, pending: 0 });
  calls.forEach(({ atMs, sentMs, outcome }) => {
    if (workers) {
      countsAt(sentMs)[outcome]++;
      if (outcome !== 'pending') countsAt(sentMs).pending--;
    } else if (outcome !== 'pending') countsAt(atMs)[outcome]++;
  });
  const refused: StripCalls['refused'] = [];
  breaker?.steps.forEach((step) => {
    const second = Math.floor(step.atMs / 1000);
    if (turnsAway(step)) refused[second] = (refused[second] ?? 0) + 1;
  });
  return { seconds, refused, ...(workers && throughputOf(workers)) };
}

function retriesOf(callers: readonly Member[]): Map<string, number> {
  const retriesMs = new Map<string, number>();
  for (const { address, steps } of callers)
    steps.forEach(({ to, set }) => {
      if (to !== 'waiting') retriesMs.delete(participantOf(address));
      else if (set) retriesMs.set(participantOf(address), Object.values(set)[0]!);
    });
  return retriesMs;
}
