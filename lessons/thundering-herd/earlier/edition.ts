/** The lesson as it was released: a thousand workers race for the last hundred tasks. Stored links and traces open it. */

import { actorsFor, named } from '../../../core/simulator/cast/groups.ts';
import { type Check, reached } from '../../../core/analysis/check/verdict.ts';
import { total } from '../../../core/pictures/timeline/lanes/total.ts';
import type { Actors } from '../../../core/kernel/actor.ts';
import { taskRulesAsWritten, expectedWins, type TaskRules } from '../../../core/machines/tasks/task-rules.ts';
import { type Edition } from '../../kit/model.ts';
import { count, ms } from '../../kit/knobs.ts';
import { edition } from '../../kit/lesson.ts';
import { fillPool, poolFiller, taskWorker } from '../../../core/simulator/cast/task-pool.ts';
import { failedClaimsATask, firstTries, firstTriesLost, longestSession, tasksDone } from './checks.ts';

const knobs = {
  tasks: count('Tasks left', 100, { min: 1, max: 3000 }, 'tasks'),
  workers: count('Workers', 1000, { min: 2, max: 1000 }, 'workers'),
  workMs: ms('A task takes', 1000, { min: 100, max: 20_000, step: 100 }),
  sessionTimeoutMs: ms('Session timeout', 10_000, { min: 4000, max: 900_000, step: 1000 }),
};
type Knobs = Readonly<Record<keyof typeof knobs, number>>;

const path = '/tasks';
/** Long enough for the pool to be filled, on a real ensemble as well. */
const startMs = 1000;

const pool =
  (rules: Partial<TaskRules> = {}) =>
  ({ workers, workMs, sessionTimeoutMs }: Knobs, { servers }: { servers: number }): Actors => {
    const how = { ...taskRulesAsWritten, ...rules, path, workers, workMs };
    const all = actorsFor(named('worker', workers), (name) => taskWorker({ ...how, name }, sessionTimeoutMs, servers));
    // The filler connects first: a server's backlog holds fifty connections, and the rest are delayed by a second.
    return { ...poolFiller(servers), ...all };
  };

/** `run --json` also lists this edition's claims for today's runs, in which tasks arrive one by one. */
function withTasks(checkOf: (knobs: Knobs) => Check): Check {
  return (trace) =>
    'tasks' in trace.header.knobs
      ? checkOf(trace.header.knobs as Knobs)(trace)
      : { verdict: 'unknown', why: 'this run has no fixed number of tasks' };
}

/** Each worker picks a task at random. All workers except one per picked task lose their first claim. */
const mostGetNothing = withTasks(({ tasks, workers }) =>
  firstTriesLost(workers - expectedWins(tasks, workers), 2 * Math.sqrt(Math.min(tasks, workers))),
);

const fewFail = failedClaimsATask(2);
const all = ['as-written', 'fifty', 'wait', 'turns', 'home'];

const released = edition({
  knobs,
  cast: pool(),
  starts: ({ workers }) => Object.fromEntries(named('worker', workers).map((name) => [name, startMs])),
  script: ({ tasks }) => fillPool(path, tasks, startMs - 100),
  axisMs: [startMs, 1300],
  lanes: [firstTries, total('claims', 'Claims', 'failed', 'missed')],
  remedies: {
    wait: {
      title: 'Wait after a failed claim',
      summary: 'By then, the first round has done the damage.',
      cast: pool({ backOff: { firstMs: 1000, capMs: 60_000 } }),
    },
    turns: {
      title: 'One worker at a time',
      summary: 'No claim fails, but every task waits for its turn.',
      knobs: { workers: 100, tasks: 10 },
      cast: pool({ turns: 'led' }),
    },
    home: {
      title: 'Go home if you aren’t needed',
      summary: 'If more tasks come, somebody has to start workers again.',
      cast: pool({ attempts: 'inProportion', backOff: { firstMs: 50, capMs: 60_000 } }),
    },
  },
  variants: {
    fifty: {
      title: 'Fifty workers, five tasks',
      summary: 'The same code with fewer workers, so that it can be recorded on a real ZooKeeper.',
      knobs: { workers: 50, tasks: 5 },
    },
  },
  claims: {
    'get-nothing': {
      statement: 'Of W workers that each pick one of T tasks, about W − T(1 − (1 − 1/T)^W) get nothing.',
      check: mostGetNothing,
      of: ['as-written', 'fifty'],
    },
    'many-in-vain': {
      statement: 'On average, more than two claims fail for each task.',
      check: reached(fewFail),
      of: ['as-written', 'fifty', 'wait'],
    },
    'few-in-vain': {
      statement: 'On average, at most two claims fail for each task.',
      check: fewFail,
      of: ['turns', 'home'],
    },
    'all-done': {
      statement: 'Every task is claimed by one worker, and finished.',
      check: withTasks(({ tasks }) => tasksDone(tasks)),
      of: all,
    },
    granted: {
      statement: 'ZooKeeper grants a session timeout of at most 20 ticks: 40 s.',
      check: longestSession(40_000),
      of: all,
    },
  },
});

const fullTasks = 100_000;
const claimsOf = (variant: string) => released.variants.find(({ id }) => id === variant)!.claims;

export const earlier: Edition = {
  ...released,
  fullSize: {
    summary: 'A reported case at its real size: 1,000 workers claim 100,000 tasks. It takes a minute or two.',
    knobs: { tasks: fullTasks, sessionTimeoutMs: 900_000 },
    // Claims fail only near the end of the list, so on average few do.
    claims: [...claimsOf('as-written').filter(({ id }) => id === 'get-nothing'), ...claimsOf('home')],
    keeps: ['claimed', 'missed', 'finished', 'connected'],
    work: { effect: 'finished', count: fullTasks, unit: 'tasks' },
  },
};
