import { handedOn, passedOn } from '../../core/analysis/check/handed-on.ts';
import { reached } from '../../core/analysis/check/verdict.ts';
import type { Actors } from '../../core/kernel/actor.ts';
import type { Fault } from '../../core/simulator/scenario/faults.ts';
import type { Trace } from '../../core/trace/record.ts';
import { kazooLockHolder, lockHolder, resource, stayingConnected } from '../../core/simulator/cast/zookeeper.ts';
import { choice, ms, seconds, sessionTimeoutKnob } from '../kit/knobs.ts';
import { lesson } from '../kit/lesson.ts';
import { emits, enters, last, type Match } from '../kit/story/events.ts';
import { beliefs } from '../../core/pictures/timeline/lanes/beliefs.ts';
import { stuckInLine, handover } from '../kit/outcome/locks.ts';
import { waitersServed } from '../kit/outcome/work.ts';
import { code } from './code/index.ts';
import { bosWait, bosZnode, place, stuck, waiter, withRestart } from './lanes.ts';

const knobs = {
  sessionTimeoutMs: sessionTimeoutKnob,
  patienceMs: ms('Bo gives up after', 5000, { min: 1000, max: 10_000, step: 500 }),
  cutFromMs: ms('Message loss starts at', 6000, { min: 2000, max: 10_000, step: 100 }),
  cutForMs: ms('It lasts for', 400, { min: 0, max: 5000, step: 100 }),
  restarted: choice('Restarted', ['nobody', 'Ana', 'Bo', 'Cleo', 'Dan']),
  restartedAtMs: ms('Restarted at', 17_000, { min: 13_000, max: 25_000, step: 500 }),
};
type Knobs = Readonly<Record<keyof typeof knobs, number>>;
const restartable = [undefined, 'ana', 'bo', 'cleo', 'dan'];
const restartMs = 2000;

interface Behaviour {
  /** Whether a client that gives up retries deleting its znode until it gets a reply. kazoo tries once. */
  insists?: boolean;
  /** Whether Bo closes his session when he gives up. */
  closes?: boolean;
}

/** Ana holds the lock, Bo waits for a while, Cleo and Dan for as long as it takes. */
const line =
  ({ insists = false, closes = false }: Behaviour = {}) =>
  ({ sessionTimeoutMs, patienceMs }: Knobs, { servers }: { servers: number }): Actors => {
    const gate = { path: '/lock', sessionTimeoutMs, servers };
    const worker = (name: string, workMs: number, withinMs?: number) => {
      const input = { name, resource: 'resource', workMs, stopsOn: 'nothing' } as const;
      return insists
        ? lockHolder(input, { ...gate, permits: 1, ...(withinMs && { acquireWithinMs: withinMs }) })
        : kazooLockHolder(input, { ...gate, ...(withinMs && { acquireTimeoutMs: withinMs }) });
    };
    const bo = worker('bo', 2000, patienceMs);
    return {
      ...stayingConnected(worker('ana', 12_000)),
      ...(closes ? bo : stayingConnected(bo)),
      ...stayingConnected(worker('cleo', 4000)),
      ...stayingConnected(worker('dan', 4000)),
      ...resource({ checks: false }),
    };
  };

/** The first message that Bo sends during the cut is lost, and his connection closes. */
const faults = ({ cutFromMs, cutForMs, restarted, restartedAtMs }: Knobs): Fault[] => {
  const cut: Fault = { type: 'cut', between: ['server-1', 'bo'], fromMs: cutFromMs, toMs: cutFromMs + cutForMs };
  const process = restartable[restarted];
  if (process === undefined) return [cut];
  // A new process asks for the lock again, and only these two still need it.
  const isBack = process === 'cleo' || process === 'dan';
  return [cut, { type: 'kill', process, fromMs: restartedAtMs, ...(isBack && { toMs: restartedAtMs + restartMs }) }];
};

/** ZooKeeper deletes the znode with this sequence number. */
const deletes =
  (sequence: number): Match =>
  (record) =>
    record.kind === 'znode' && record.change === 'deleted' && Number(record.path.slice(-10)) === sequence;

const isLoss: Match = ({ kind }) => kind === 'lost';

const firstMs = ({ records }: Trace, matches: Match): number => records.find(matches)?.atMs ?? Infinity;

/** How long nobody uses the lock between Ana and Cleo. */
function idleMs(trace: Trace): number {
  return firstMs(trace, enters('cleo/lock', 'held')) - firstMs(trace, deletes(0));
}

export default lesson({
  id: 'orphan-lock',
  title: 'An empty place in line',
  topic: 'Orphaned znodes',
  question: 'Acquire timed out. Is your place in line gone?',
  path: 'Locks and sessions',
  minutes: 8,
  code,
  scene: { hides: ['resource', 'dan'], sessions: ['bo'], drawing: { name: 'tickets', options: { hidesNames: true } } },
  explains: 'blocked-queue',
  knobs,
  cast: line(),
  starts: { bo: 1000, cleo: 8000, dan: 9000 },
  faults,
  endMs: 60_000,
  names: { resource: 'the report' },
  events: {
    'delete-is-lost': isLoss,
    'reply-is-lost': isLoss,
    'bo-is-connected': last(enters('bo/session', 'connected')),
    'ana-releases': deletes(0),
    'bo-deletes': deletes(1),
  },
  timedFaults: {
    loss: {
      label: 'Lost message',
      // He sends at least a heartbeat in that time.
      apply: ({ fromMs }) => ({ knobs: { cutFromMs: fromMs, cutForMs: 5000 } }),
    },
    outage: {
      label: 'Bo is cut off',
      apply: ({ fromMs, forMs }) => ({
        decisions: [
          { type: 'fault', fault: { type: 'partition', between: ['server-1', 'bo'], fromMs, toMs: fromMs + forMs } },
        ],
      }),
    },
    reply: {
      label: 'Lost reply',
      apply: () => ({ decisions: [{ type: 'drop', message: 'server-1>bo:create:1' }] }),
    },
  },
  conditions: {
    'lost-while-waiting': (trace) => firstMs(trace, isLoss) < firstMs(trace, deletes(1)),
    'waits-long': (trace) => firstMs(trace, deletes(1)) > firstMs(trace, emits('cleo/lock', 'queued')),
  },
  numbers: { idleMs },
  axisMs: 30_000,
  lanes: [beliefs('ana'), waiter, place, beliefs('cleo'), beliefs('dan')].map(withRestart),
  storyLanes: [bosWait, bosZnode, beliefs('cleo')],
  bands: [stuck],
  remedies: {
    'short-session': {
      title: 'A shorter session timeout: 4 s',
      summary: 'A short pause can take a holder’s lock away.',
      knobs: { sessionTimeoutMs: 4000 },
    },
    corrected: {
      title: 'Retry until ZooKeeper answers',
      summary: 'Giving up can take longer.',
      cast: line({ insists: true }),
    },
    'own-session': {
      title: 'Close the session, too',
      summary: 'A new session for every try.',
      cast: line({ closes: true }),
    },
  },
  // Just before he gives up: any earlier, and a heartbeat may be lost in place of the request.
  danger: { cutFromMs: [5600, 6000], cutForMs: [1000, 1000] },
  calm: { cutForMs: 0 },
  text: {
    write: (knobs) => `ana takes /lock, works 12 s, writes the report, stays connected
bo takes /lock, gives up after ${seconds(knobs.patienceMs)}, works 2 s, writes the report, stays connected
8 s: cleo takes /lock, works 4 s, writes the report, stays connected
9 s: dan takes /lock, works 4 s, writes the report, stays connected
session timeout ${seconds(knobs.sessionTimeoutMs)}
${seconds(knobs.cutFromMs)}: lose a request of bo
expect cleo never holds the lock
show 30 s`,
    lanes: ['ana', 'cleo', 'dan'],
    // Limitation: the text loses Bo's next request whenever it comes, the lesson only within `cutForMs`.
    // The runs agree if a heartbeat falls in that time.
    ranges: { cutForMs: [5000, 5000], sessionTimeoutMs: [4000, 14_000] },
  },
  outcome: [stuckInLine, handover],
  goal: 'somebody-gets-it',
  work: waitersServed,
  inTime: handedOn(1000),
  outcomes: { well: 'no delay', late: 'delayed', harm: 'stuck' },
  claims: {
    'nobody-gets-it': {
      statement: 'Nobody uses the lock, and those who wait for it never get it.',
      check: reached(handedOn()),
      of: ['as-written', 'short-session'],
    },
    'somebody-gets-it': {
      statement: 'The line is never stuck for good.',
      check: handedOn(),
      of: ['own-session'],
    },
    'handed-on': {
      statement: 'As soon as the holder lets go, the next one who still waits has the lock.',
      check: passedOn(200),
      of: ['corrected'],
    },
  },
  sources: [
    'kazoo issue #732: “Non-blocking lock acquisition failure can "leak" the ephemeral lock node”',
    'kazoo pull request #760, not merged: “retry lock cleanup”',
  ],
});
