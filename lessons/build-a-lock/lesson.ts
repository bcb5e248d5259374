import { actorsFor } from '../../core/simulator/cast/groups.ts';
import { homemadeLock, type WaitingStyle } from '../../core/simulator/cast/homemade-lock.ts';
import { harmAt, neverHappens } from '../../core/analysis/check/harm.ts';
import { everyoneWakes, wokenAtOnce } from '../../core/analysis/check/herd.ts';
import { sessionActor } from '../../core/simulator/cast/session.ts';
import { getsTheLock } from '../../core/analysis/check/handed-on.ts';
import { mutualExclusion } from '../../core/analysis/check/mutual-exclusion.ts';
import { all, type Check, reached } from '../../core/analysis/check/verdict.ts';
import { stepsInto, stepsOf } from '../../core/analysis/facts/steps.ts';
import type { Actors } from '../../core/kernel/actor.ts';
import { singleZnodeLockMachine, type SingleZnodeLockInput } from '../../core/machines/lock/single-znode-lock.ts';
import { stepListMachine, type ListedStep } from '../../core/machines/lock/step-list.ts';
import type { Trace } from '../../core/trace/record.ts';
import { count, ms, sessionTimeoutKnob } from '../kit/knobs.ts';
import { lesson } from '../kit/lesson.ts';
import { recordOf, topic, who } from '../kit/outcome/note.ts';
import type { OutcomeReader } from '../kit/outcome/outcome.ts';
import { citedBy, enters, hears, last } from '../kit/story/events.ts';
import { waitersServed } from '../kit/outcome/work.ts';
import { code } from './code/index.ts';
import { lockLane, stuck, workerLane } from './lanes.ts';

const named = ['ana', 'bo', 'cleo', 'dan'];
const names = Array.from({ length: 20 }, (_, at) => named[at] ?? `worker-${at + 1}`);
const knobs = {
  workers: count('Workers', 2, { min: 2, max: names.length }, 'workers'),
  diesAtMs: ms('Ana dies at', 2500, { min: 0, max: 6000, step: 100 }, 'never'),
  sessionTimeoutMs: { ...sessionTimeoutKnob, value: 4000 },
};
type Knobs = Readonly<Record<keyof typeof knobs, number>>;
type LockOf = (name: string, sessionTimeoutMs: number, servers: number) => Actors;

const race =
  (how: Omit<SingleZnodeLockInput, 'znode'>): LockOf =>
  (name, timeoutMs, servers) => {
    const [lock, asker] = [`${name}/lock`, [`${name}/errand`]];
    const wires = { submit: [`${name}/session`], held: asker, released: asker, failed: asker };
    return {
      [lock]: { machine: singleZnodeLockMachine, input: { znode: '/job', ...how }, wires },
      ...sessionActor(name, { timeoutMs, servers }, [lock], { connected: [], suspended: [] }),
    };
  };

const queue =
  (how: WaitingStyle): LockOf =>
  (name, sessionTimeoutMs, servers) =>
    homemadeLock(name, `${name}/errand`, { path: '/locks', sessionTimeoutMs, servers }, how);

const workersWith =
  (lockOf: LockOf) =>
  ({ workers, sessionTimeoutMs }: Knobs, { servers }: { servers: number }): Actors =>
    actorsFor(names.slice(0, workers), (name) => {
      const lock = `${name}/lock`;
      const steps: ListedStep[] = [
        { does: 'take', lock },
        { does: 'work', ms: name === 'ana' ? 6000 : 2000 },
      ];
      const wires = { acquire: [lock], release: [lock], close: [`${name}/session`] };
      return {
        [`${name}/errand`]: { machine: stepListMachine, input: { name, steps }, wires },
        ...lockOf(name, sessionTimeoutMs, servers),
      };
    });

const lastIn = ({ header }: Trace): string => names[header.knobs['workers']! - 1]!;
const lastGetsTheLock: Check = (trace) => getsTheLock(lastIn(trace))(trace);

const secondTurn = (trace: Trace) => stepsInto(trace, 'lock', 'held')[1];

/** How many times a watch wakes a worker in the whole run. */
const wakeUps = (trace: Trace): number =>
  stepsOf(trace, 'lock').filter(({ event }) => event.type === 'notified').length;

const turns: OutcomeReader = (trace, { goal }) => {
  const note = topic('goal', 'They take turns');
  const intrusion = recordOf(trace, mutualExclusion()(trace));
  if (intrusion) return [note.harm([harmAt(intrusion, 'broken-rule', 'two workers hold the lock at once.')], 'no')];
  const last = lastIn(trace);
  if (goal.verdict === 'broken')
    return [note.harm([neverHappens(trace, last, `${who(last)} never gets the lock.`)], 'no')];
  return [goal.verdict === 'holds' ? note('well', 'yes') : note('open', 'the run can’t tell')];
};

const pollMs = 500;
const watchers = workersWith(race({ mode: 'ephemeral' }));
const boGivesUp = {
  knobs: { workers: 3, diesAtMs: 0 },
  script: () => [{ atMs: 3000, to: 'bo/lock', event: { type: 'cancel' } }],
};

export default lesson({
  id: 'build-a-lock',
  title: 'Build a lock',
  topic: 'Distributed locks',
  question: 'Can you build a lock that we can’t break?',
  path: 'Locks and sessions',
  minutes: 15,
  code,
  // Eva and Finn take part in the exercises.
  scene: { sessions: [...named, 'eva', 'finn'], drawing: { name: 'tickets' } },
  knobs,
  cast: workersWith(race({ mode: 'persistent', pollMs })),
  starts: Object.fromEntries(names.map((name, at) => [name, 200 + 600 * Math.min(at, 3)])),
  faults: ({ diesAtMs }) => (diesAtMs > 0 ? [{ type: 'kill', process: 'ana', fromMs: diesAtMs }] : []),
  events: {
    'bo-waits': enters('bo/lock', 'trying.waiting'),
    'cleo-waits': enters('cleo/lock', 'queued.waiting'),
    'cleo-waits-again': last(enters('cleo/lock', 'queued.waiting')),
    'bo-is-notified': hears('bo/lock', 'notified'),
    'second-turn': { find: secondTurn },
    'two-hold': citedBy(mutualExclusion()),
    'znode-deleted': (record) => record.kind === 'znode' && record.change === 'deleted',
  },
  timedFaults: {
    crash: { label: 'Ana crashes', apply: ({ fromMs }) => ({ knobs: { diesAtMs: fromMs } }) },
    freeze: {
      label: 'Ana is frozen',
      apply: ({ fromMs, forMs }) => ({
        decisions: [{ type: 'fault', fault: { type: 'pause', process: 'ana', fromMs, toMs: fromMs + forMs } }],
      }),
    },
  },
  conditions: {
    'freed-quickly': (trace) => (secondTurn(trace)?.atMs ?? Infinity) <= trace.header.knobs['diesAtMs']! + 5000,
    'full-crowd': ({ header }) => header.knobs['workers'] === names.length,
  },
  numbers: { wakeUps, waiters: ({ header }) => header.knobs['workers']! - 1 },
  endMs: ({ sessionTimeoutMs, workers }) => sessionTimeoutMs + Math.max(20_000, 4000 * workers),
  axisMs: 13_000,
  lanes: [lockLane, ...named.map(workerLane)],
  bands: [stuck],
  remedies: {
    ephemeral: {
      title: 'An ephemeral znode',
      summary: 'Waiters still poll.',
      cast: workersWith(race({ mode: 'ephemeral', pollMs })),
    },
  },
  variants: {
    watching: {
      title: 'A watch',
      summary: 'Bo sends no requests while he waits.',
      cast: watchers,
      knobs: { diesAtMs: 0 },
    },
    herd: {
      title: 'Everyone watches one znode',
      summary: 'A release wakes every waiter.',
      cast: watchers,
      knobs: { workers: 4, diesAtMs: 0 },
    },
    line: {
      title: 'A line of sequential znodes',
      summary: 'The lowest number holds the lock. Nobody has a watch yet.',
      cast: workersWith(queue({ pollMs })),
      knobs: { workers: 3, diesAtMs: 0 },
    },
    'next-in-line': {
      title: 'Everyone watches the one ahead',
      summary: 'A release wakes only the next in line.',
      cast: workersWith(queue({ watches: 'predecessor' })),
      knobs: { workers: 4, diesAtMs: 0 },
    },
    'looks-once': {
      title: 'A line, without a second look',
      summary: 'Bo gives up, and Cleo thinks it’s her turn.',
      cast: workersWith(queue({ watches: 'predecessor', assumesTurn: true })),
      ...boGivesUp,
    },
    corrected: {
      title: 'A line, with a second look',
      summary: 'Bo gives up, and Cleo waits for Ana.',
      cast: workersWith(queue({ watches: 'predecessor' })),
      ...boGivesUp,
    },
  },
  danger: { diesAtMs: [1000, 6000] },
  calm: { diesAtMs: 0 },
  outcome: [turns],
  goal: 'takes-turns',
  work: waitersServed,
  claims: {
    stuck: { statement: 'Bo never gets the lock.', check: reached(getsTheLock('bo')) },
    'takes-turns': {
      statement: 'The last worker gets the lock, and no two hold it at once.',
      check: all(lastGetsTheLock, mutualExclusion()),
      of: ['ephemeral', 'watching', 'herd', 'line', 'next-in-line', 'corrected'],
    },
    'all-wake': { statement: 'One release wakes everyone who waits.', check: everyoneWakes, of: ['herd'] },
    'two-believe': {
      statement: 'Two believe at the same time that they hold the lock.',
      check: reached(mutualExclusion()),
      of: ['looks-once'],
    },
    'one-wakes': {
      statement: 'A deleted znode wakes one worker at most.',
      check: wokenAtOnce(1),
      of: ['next-in-line', 'corrected'],
    },
  },
  sources: ['ZooKeeper recipes, “Locks”', 'kazoo 2.8.0, Lock._inner_acquire'],
});
