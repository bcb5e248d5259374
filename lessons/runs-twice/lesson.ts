import { beliefsApart } from '../../core/analysis/check/mutual-exclusion.ts';
import { all, reached } from '../../core/analysis/check/verdict.ts';
import { stepsWith } from '../../core/analysis/facts/steps.ts';
import type { Actors } from '../../core/kernel/actor.ts';
import { latch } from '../../core/machines/lock/election.ts';
import { lockMachine } from '../../core/machines/lock/lock.ts';
import { scheduledJobMachine, type ScheduledJobInput } from '../../core/machines/lock/scheduled-job.ts';
import type { Fault } from '../../core/simulator/scenario/faults.ts';
import type { Cue } from '../../core/simulator/scenario/scenario.ts';
import type { Trace } from '../../core/trace/record.ts';
import { elector } from '../../core/simulator/cast/elections.ts';
import { sessionActor } from '../../core/simulator/cast/session.ts';
import { choice, ms } from '../kit/knobs.ts';
import { lock } from '../../core/pictures/timeline/lanes/lock.ts';
import { lesson } from '../kit/lesson.ts';
import { emits, enters, last } from '../kit/story/events.ts';
import { luck } from '../kit/outcome/work.ts';
import { customers, nobodyLeftOut, nobodyTwice, billedTwice, leftOut, whyLucky } from './checks.ts';
import { code } from './code/index.ts';
import { billed, note, replica } from './lanes.ts';

const [path, notePath] = ['/billing-lock', '/billed-03-01'];
const [midnightMs, sessionTimeoutMs] = [2000, 10_000];
const lingerMs = 30_000;

/** A replica that takes the lock when its job is due. */
function locking(name: string, input: ScheduledJobInput, servers: number): Actors {
  const [job, lock, client] = [[`${name}/job`], [`${name}/lock`], [`${name}/session`]];
  return {
    [`${name}/job`]: {
      machine: scheduledJobMachine,
      input,
      wires: { acquire: lock, cancel: lock, release: lock, submit: client, close: client, did: [] },
    },
    [`${name}/lock`]: {
      machine: lockMachine,
      input: { path, permits: 1, contender: name },
      wires: { submit: client, held: job, queued: job, failed: job, released: job, doubted: [], lost: [] },
    },
    ...sessionActor(name, { timeoutMs: sessionTimeoutMs, servers }, lock, { replied: [...lock, ...job], closed: lock }),
  };
}

/** A replica that runs for leader at startup, and never resigns. */
function standing(name: string, input: ScheduledJobInput, servers: number): Actors {
  return {
    ...elector(name, latch, { path, sessionTimeoutMs, servers }, [`${name}/job`]),
    [`${name}/job`]: { machine: scheduledJobMachine, input, wires: { release: [], did: [] } },
  };
}

const replicas =
  (help: Partial<ScheduledJobInput> = {}) =>
  ({ jobMs, ifTaken }: { jobMs: number; ifTaken: number }, { servers }: { servers: number }): Actors => {
    const gate = ifTaken === 0 ? 'waits' : 'tries';
    const input: ScheduledJobInput = { items: customers, itemMs: jobMs / customers, gate, ...help };
    const actorsOf = input.gate === 'leads' ? standing : locking;
    return { ...actorsOf('ana', input, servers), ...actorsOf('bo', input, servers) };
  };

const due = (name: string, atMs: number): Cue => ({ atMs, to: `${name}/job`, event: { type: 'due' } });

const sentByAna = (trace: Trace): number => stepsWith(trace, 'did', 'ana/job').length;

const noting = (when: 'before' | 'after') => replicas({ note: { path: notePath, when } });
const keyed = replicas({ keyPrefix: '03-01/' });
/** Ana has billed half of the customers. The job is longer, so that each bill shows on a longer axis. */
const crash = { knobs: { jobMs: 4000, fate: 1, crashMs: 2600 }, axisMs: 24_000 };

export default lesson({
  id: 'runs-twice',
  title: 'A lock is not “once”',
  topic: 'Scheduled jobs',
  question: 'Two replicas, one lock, one nightly job. How often does it run?',
  path: 'Locks and sessions',
  minutes: 10,
  code,
  scene: { sessions: [], drawing: { name: 'tickets' } },
  knobs: {
    lateMs: ms('Bo starts later by', 300, { min: 0, max: 60_000, step: 100 }),
    jobMs: ms('The job takes', 1000, { min: 200, max: 5000, step: 200 }),
    ifTaken: choice('If the lock is taken', ['wait', 'skip']),
    fate: choice('Ana', ['stays up', 'crashes']),
    crashMs: ms('Time from midnight to the crash', 5000, { min: 0, max: 20_000, step: 100 }),
  },
  cast: replicas(),
  starts: { bo: 1000 },
  script: ({ lateMs }) => [due('ana', midnightMs), due('bo', midnightMs + lateMs)],
  faults: ({ fate, crashMs }): Fault[] =>
    fate === 0 ? [] : [{ type: 'kill', process: 'ana', fromMs: midnightMs + crashMs }],
  events: {
    'bo-skips': enters('bo/job', 'skipped'),
    'first-bill': emits('ana/job', 'did'),
    'bo-first-bill': emits('bo/job', 'did'),
    'bo-last-bill': last(emits('bo/job', 'did')),
    'last-bill': { find: (trace) => stepsWith(trace, 'did').at(-1) },
  },
  timedFaults: {
    lateness: { label: 'Bo’s timer lags by', apply: ({ forMs }) => ({ knobs: { lateMs: forMs } }) },
    crash: { label: 'Ana crashes', apply: ({ fromMs }) => ({ knobs: { crashMs: fromMs - midnightMs } }) },
    freeze: {
      label: 'Ana is frozen',
      apply: ({ fromMs, forMs }) => ({
        decisions: [{ type: 'fault', fault: { type: 'pause', process: 'ana', fromMs, toMs: fromMs + forMs } }],
      }),
    },
  },
  conditions: {
    'just-too-late': ({ header: { knobs } }) => knobs['lateMs']! <= knobs['jobMs']! + 500,
    'very-late': ({ header: { knobs } }) => knobs['lateMs']! > knobs['jobMs']! + lingerMs,
    'ana-finishes': (trace) => sentByAna(trace) === customers,
  },
  numbers: { 'sent-by-ana': sentByAna },
  endMs: 100_000,
  axisMs: [1500, 6000],
  // Where there is a note, it takes the lock's lane: five lanes don't fit on a phone.
  lanes: [(run) => note(run) ?? lock('The lock')(run), replica('ana'), billed, replica('bo')],
  remedies: {
    skip: {
      title: 'Skip the job if the lock is taken',
      summary: 'If the holder crashes, nobody finishes the job.',
      knobs: { ifTaken: 1 },
    },
    'hold-longer': {
      title: 'Skip, and hold the lock for 30 s',
      summary: 'You have to guess how late a replica can be.',
      cast: replicas({ lingerMs }),
      knobs: { ifTaken: 1 },
    },
    corrected: {
      title: 'Note the date when the job is done',
      summary: 'A crash before the note repeats the job.',
      cast: noting('after'),
    },
    leader: {
      title: 'Elect a leader to run the job',
      summary: 'A new leader doesn’t know what the old one has done.',
      cast: replicas({ gate: 'leads' }),
    },
  },
  variants: {
    alone: {
      title: 'Only Ana has a timer',
      summary: 'The job runs once, unless Ana is down at midnight.',
      script: () => [due('ana', midnightMs)],
    },
    'crash-before-note': {
      title: 'A crash before the note',
      summary: 'Ana crashes halfway through the job. Bo finds no note, and starts from the top.',
      cast: noting('after'),
      ...crash,
    },
    'note-first': {
      title: 'The note first, then a crash',
      summary: 'Ana writes the note, and crashes halfway through the job. Bo finds the note, and does nothing.',
      cast: noting('before'),
      ...crash,
    },
    keyed: {
      title: 'A key for each bill',
      summary: 'The job still runs twice, but a bill whose key has been used is dropped.',
      cast: keyed,
    },
    'keyed-crash': {
      title: 'A key for each bill, and a crash',
      summary: 'Ana crashes halfway through the job. Bo starts from the top, and only the missing bills go out.',
      cast: keyed,
      ...crash,
    },
  },
  danger: { lateMs: [0, 60_000, 'low'], fate: [0, 1], crashMs: [0, 20_000] },
  calm: { ifTaken: 1, fate: 0 },
  outcome: [billedTwice, leftOut, luck(whyLucky)],
  goal: 'billed-once',
  work: nobodyLeftOut,
  claims: {
    'one-at-a-time': {
      statement: 'The lock works: at no time do both believe that they hold it.',
      check: beliefsApart('lock'),
      of: ['as-written', 'corrected'],
    },
    'billed-twice': {
      statement: 'A customer gets two bills.',
      check: reached(nobodyTwice),
      of: ['as-written', 'crash-before-note'],
    },
    'left-out': { statement: 'A customer gets no bill.', check: reached(nobodyLeftOut), of: ['note-first'] },
    'billed-once': {
      statement: 'Every customer gets exactly one bill.',
      check: all(nobodyTwice, nobodyLeftOut),
      of: ['skip', 'hold-longer', 'corrected', 'leader', 'alone', 'keyed', 'keyed-crash'],
    },
  },
  sources: ['ZooKeeper recipes, “Locks”', 'ShedLock issues #6 and #8: a short task runs on one node after the other'],
});
