import { participantOf } from '../../core/trace/participant-of.ts';
import { foundInTheEnd, registeredInVain } from '../../core/analysis/check/found-in-the-end.ts';
import { reached, type Finding } from '../../core/analysis/check/verdict.ts';
import { killed } from '../../core/analysis/facts/faults.ts';
import { entered, isComplete, stepsOf, type Step } from '../../core/analysis/facts/steps.ts';
import { requestedPath, znodeChanges, seesZnodes } from '../../core/analysis/facts/znodes.ts';
import type { RegistrarInput } from '../../core/machines/registry/registrar.ts';
import type { Fault } from '../../core/simulator/scenario/faults.ts';
import { lookup, registered } from '../../core/simulator/cast/registries.ts';
import type { Actors } from '../../core/kernel/actor.ts';
import { choice, ms, seconds } from '../kit/knobs.ts';
import { lesson } from '../kit/lesson.ts';
import { registryScene } from '../kit/registry-scene.ts';
import type { Trace, TraceRecord } from '../../core/trace/record.ts';
import { expiredSessions, stillListed } from '../kit/outcome/sessions.ts';
import { aside } from '../kit/outcome/note.ts';
import { anaIsReachable } from '../kit/outcome/work.ts';
import { code } from './code/index.ts';
import { ana, anasZnode, newProcess, notFound } from './lanes.ts';

const path = '/services/ana';

/** Ana's service, and a client that looks it up. */
const registers =
  (strategy: RegistrarInput['strategy']) =>
  ({ sessionTimeoutMs }: { sessionTimeoutMs: number }, { servers }: { servers: number }) => ({
    ...registered('ana', { path, strategy }, { timeoutMs: sessionTimeoutMs, servers }),
    ...lookup('a-client', path, servers),
  });

/** A deploy starts a second process while Ana's first is running. It fails its health check, and is killed. */
function overlapping(strategy: RegistrarInput['strategy']) {
  return {
    knobs: { goneMs: 0 },
    cast: (knobs: { sessionTimeoutMs: number }, place: { servers: number }): Actors => ({
      ...registers(strategy)(knobs, place),
      ...registered('new-ana', { path, strategy }, { timeoutMs: knobs.sessionTimeoutMs, servers: place.servers }),
    }),
    // A session connects as soon as its process exists, so the new process is down until the deploy.
    faults: (): Fault[] => [
      { type: 'kill', process: 'new-ana', fromMs: 0, toMs: 6000 },
      { type: 'kill', process: 'new-ana', fromMs: 10_000 },
    ],
  };
}

/** The reply to Ana's `create`. */
const isReply = (record: TraceRecord, error: string | null): boolean =>
  record.kind === 'step' && record.event['id'] === 'register' && record.event['error'] === error;

export default lesson({
  id: 'registration',
  title: 'Back, and not found',
  topic: 'Service discovery',
  question: 'I restarted. Can clients still find me?',
  path: 'Locks and sessions',
  minutes: 10,
  code,
  scene: {
    ...registryScene,
    boxes: [{ id: 'ana' }, { id: 'new-ana', name: 'New Ana' }, { id: 'a-client', name: 'Clients', tier: 'resource' }],
    sessions: ['ana', 'new-ana'],
    code: ['ana'],
    client: 'heart',
    machine: 'registrar',
  },
  explains: 'membership',
  knobs: {
    sessionTimeoutMs: ms('Session timeout', 10_000, { min: 4000, max: 20_000, step: 1000 }),
    trouble: choice('Ana', ['crashes', 'freezes']),
    goneFromMs: ms('That happens at', 6000, { min: 1000, max: 10_000, step: 500 }),
    goneMs: ms('Ana is back after', 3000, { min: 0, max: 20_000, step: 500 }),
  },
  cast: registers('once'),
  faults: ({ trouble, goneFromMs, goneMs }): Fault[] => {
    const type = trouble === 0 ? 'kill' : 'pause';
    return goneMs === 0 ? [] : [{ type, process: 'ana', fromMs: goneFromMs, toMs: goneFromMs + goneMs }];
  },
  events: {
    'entry-goes': (record) => entered(record, 'lookup', 'missing') && record.atMs > 1000,
    registers: (record) => isReply(record, null),
    'already-exists': (record) => isReply(record, 'NodeExists'),
    'new-ana-is-stopped': (record) => killed(record) === 'new-ana' && record.atMs > 0,
    'registers-again': (record) => isReply(record, null) && record.atMs > 1000,
  },
  timedFaults: {
    crash: {
      label: 'Ana is down',
      apply: ({ fromMs, forMs }) => ({ knobs: { goneFromMs: fromMs, goneMs: forMs } }),
    },
    freeze: {
      label: 'Ana is frozen',
      apply: ({ fromMs, forMs }) => ({ knobs: { trouble: 1, goneFromMs: fromMs, goneMs: forMs } }),
    },
  },
  conditions: { 'slow-restart': ({ header }) => header.knobs['goneMs']! > 5000 },
  endMs: 45_000,
  axisMs: 25_000,
  lanes: [anasZnode, ana, newProcess],
  bands: [notFound],
  remedies: {
    replacing: {
      title: 'Delete the old znode first',
      summary: 'Two live services with one name would delete each other’s.',
      cast: registers('replacing'),
    },
    'every-session': {
      title: 'Register in every new session',
      summary: 'You have to listen for new sessions.',
      cast: registers('everySession'),
    },
    corrected: {
      title: 'Wait for the old znode, in every new session',
      summary: 'Until the old znode goes, clients get her old address.',
      cast: registers('ownEntry'),
    },
    'short-session': {
      title: 'A shorter timeout: 4 s',
      summary: 'Now short freezes cost the znode, too.',
      knobs: { sessionTimeoutMs: 4000 },
    },
  },
  variants: {
    frozen: {
      title: 'Frozen for 15 s',
      summary:
        'Ana doesn’t crash. Her session ends while she is frozen, and her client, kazoo, opens a new one by itself.',
      knobs: { trouble: 1, goneMs: 15_000 },
    },
    'always-replacing': {
      title: 'Delete the old znode, in every new session',
      summary: 'She has to be sure that its owner is dead.',
      cast: registers('replacingEverySession'),
    },
    'overlap-replacing': {
      title: 'A second process deletes the znode',
      summary: 'A deploy starts it beside the first, and is then rolled back.',
      ...overlapping('replacingEverySession'),
    },
    'overlap-waiting': {
      title: 'A second process waits for the znode',
      summary: 'A deploy starts it beside the first, and is then rolled back.',
      ...overlapping('ownEntry'),
    },
  },
  danger: { trouble: [0, 1], goneMs: [300, 20_000], goneFromMs: [4000, 8000] },
  map: {
    begins: ['goneFromMs', 1000, 10_000],
    lasts: ['goneMs', 0, 20_000],
    knobs: { trouble: 0 },
    point: 'The quick restart is the dangerous one.',
    link: 'See every restart',
    fault: 'Ana is down',
    spot: 'Ana crashes at {goneFromMs}, and is back after {goneMs}',
    harm: 'nobody finds her again',
  },
  calm: { goneMs: 0 },
  onlookers: ['a-client'],
  text: {
    write: (knobs) => `ana registers /services/ana
session timeout ${seconds(knobs.sessionTimeoutMs)}
${seconds(knobs.goneFromMs)}: kill ana for ${seconds(knobs.goneMs)}
expect ana is missing at the end
show 25 s`,
    lanes: ['entry', 'ana'],
  },
  outcome: [stillListed, aside(expiredSessions)],
  goal: 'found-again',
  work: anaIsReachable,
  outcomes: { well: 'found', late: 'found late', harm: 'not found' },
  claims: {
    'takes-another': {
      statement: 'Ana takes the znode of her dead process for her own.',
      check: reached(registersOwnEntry),
      of: ['as-written', 'short-session', 'every-session'],
    },
    'never-found-again': {
      statement: 'Ana runs, thinks she is registered, and nobody finds her any more.',
      check: registeredInVain,
      of: ['as-written', 'short-session', 'every-session', 'frozen', 'overlap-replacing'],
    },
    'own-entry': {
      statement: 'Ana counts as registered only with a znode of her present session.',
      check: registersOwnEntry,
      of: ['corrected'],
    },
    'found-again': {
      statement: 'In the end, clients find Ana.',
      check: foundInTheEnd,
      of: ['replacing', 'always-replacing', 'corrected', 'overlap-waiting'],
    },
  },
  sources: [
    'akka-zk-cluster-seed issue #7: Issues with fast restart and ephemeral nodes',
    'Apache Storm issue #5723: Nimbus discovery can fail when zookeeper reconnect happens',
    'ZooKeeper Programmer’s Guide, “Ephemeral Nodes”',
  ],
});

/** A service counts as registered only with an entry that its current session created. */
export function registersOwnEntry(trace: Trace): Finding {
  const present = new Map<string, string>();
  const ownerAt = ownersOf(trace);
  let isUnsure = false;
  for (const record of stepsOf(trace)) {
    const who = participantOf(record.actor);
    for (const { type, sessionId } of record.effects) if (type === 'connected') present.set(who, String(sessionId));
    const owner = ownerAt(record, present.get(who));
    if (!entered(record, 'registrar', 'registered')) continue;
    isUnsure ||= owner === undefined && !seesZnodes(trace);
    if (owner === undefined || owner === present.get(who)) continue;
    const why = `${who} takes the znode of an earlier session for its own`;
    return { verdict: 'broken', why, records: [record.seq] };
  }
  return { verdict: isComplete(trace) && !isUnsure ? 'holds' : 'unknown' };
}

/**
 * @returns whose entry it is at a record; undefined if nobody's, or if a client's trace can't tell. There, an entry is made in the
 * session in which somebody is told so; one that was asked for without an answer may have been made.
 */
function ownersOf(trace: Trace): (record: Step, present: string | undefined) => string | undefined {
  const path = requestedPath(trace, 'registrar', 'register');
  if (path !== undefined && seesZnodes(trace)) {
    const entries = znodeChanges(trace, path).filter(({ change }) => change === 'created');
    // The entry may be deleted before its creator gets the reply.
    return ({ seq }) => entries.findLast((entry) => entry.seq < seq)?.owner;
  }
  let owner: string | undefined;
  return (record, present) => {
    if (!record.actor.endsWith('/registrar') || record.event['id'] !== 'register') return owner;
    const { error } = record.event;
    if (error === null) owner = present;
    else if (error === 'ConnectionLoss') owner = undefined;
    return owner;
  };
}
