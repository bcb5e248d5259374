import { isSuccess } from '../../core/analysis/facts/calls.ts';
import { entered, type Step, stepsWith } from '../../core/analysis/facts/steps.ts';
import { reached } from '../../core/analysis/check/verdict.ts';
import type { TraceRecord } from '../../core/trace/record.ts';
import { count, ms } from '../kit/knobs.ts';
import { lesson } from '../kit/lesson.ts';
import { citedBy, hears, last, withKnobs } from '../kit/story/events.ts';
import {
  allBusyMs,
  endMs,
  firstIdle,
  type Idling,
  pool,
  quietPool,
  starts,
  tasks,
  timeoutMs,
  trickle,
} from './cast.ts';
import {
  fewClaimsFail,
  nearMiss,
  newTaskClaim,
  newTaskIsClaimed,
  newTaskTaken,
  pageAfterNewTask,
  shop,
  shopIsServed,
  neighbours,
  taskClaims,
} from './checks.ts';
import { code } from './code/index.ts';
import { earlier } from './earlier/edition.ts';
import { amendLane } from '../kit/amend-lane.ts';
import { firstInLine, load, responseTime, shopFront, waitingTask, workers } from './lanes.ts';

const asWritten: Idling = { whenIdle: 'sleeps', jitters: false };
const isPage = (record: TraceRecord): record is Step => hears(shop, 'settled')(record);
const inTime = newTaskTaken(3000);

export default lesson({
  id: 'thundering-herd',
  title: 'Thundering herd',
  topic: 'Thundering herd',
  question: 'The workers run out of tasks. Does ZooKeeper get a rest?',
  path: 'Locks and sessions',
  minutes: 10,
  // A real server's capacity can't be set.
  vantage: 'omniscient',
  code,
  knobs: {
    poolSize: { ...count('Workers', 24, { min: 2, max: 30 }, 'workers'), plainLabel: 'Pool' },
    longTasks: count('Tasks left', 8, { min: 0, max: 30 }, 'tasks'),
    sleepMs: ms('An idle worker sleeps for', 1000, { min: 100, max: 60_000, step: 100 }),
    capacity: count('ZooKeeper answers', 50, { min: 50, max: 500, step: 10 }, 'requests a second'),
    shopWaitsMs: ms('The shop’s timeout', 150, { min: 50, max: 2000, step: 10 }),
    newTaskAtMs: ms('A new task comes at', 0, { min: 0, max: 20_000, step: 100 }, 'never'),
  },
  ensemble: ({ capacity }) => ({ requestMs: 1000 / capacity }),
  cast: pool(asWritten),
  starts,
  script: tasks,
  endMs,
  events: {
    'a-task-ends': (record) => entered(record, 'worker', 'working.finishing'),
    'a-claim-fails': { find: (trace) => stepsWith(trace, 'missed')[0] },
    'last-failed-claim': { find: (trace) => stepsWith(trace, 'missed').at(-1) },
    'a-page-is-served': (record) => isPage(record) && isSuccess(record.event),
    'a-page-fails': (record) => isPage(record) && !isSuccess(record.event),
    'the-shop-fails': citedBy(shopIsServed),
    'last-failed-page': last((record) => hears(shop, 'settled')(record) && record.atMs < 19_000),
    'last-timeout': last((record) => isPage(record) && !isSuccess(record.event)),
    'the-task-comes': withKnobs((record, { newTaskAtMs }) => newTaskAtMs! > 0 && record.atMs >= newTaskAtMs!),
    'next-in-line-wakes': withKnobs(
      (record, { newTaskAtMs }) => record.atMs > newTaskAtMs! && entered(record, 'lock', 'held'),
    ),
    'herd-wakes': withKnobs(
      (record, { newTaskAtMs }) =>
        record.atMs > newTaskAtMs! && record.kind === 'step' && record.event.type === 'notified',
    ),
    'next-page': { find: pageAfterNewTask },
    'task-taken': { find: newTaskClaim },
  },
  timedFaults: {
    death: {
      label: 'The first idle worker is dead',
      apply: ({ fromMs }) => ({ decisions: [{ type: 'fault', fault: { type: 'kill', process: firstIdle, fromMs } }] }),
    },
  },
  conditions: {
    'large-pool': ({ header }) => header.knobs['poolSize']! >= 18,
    'many-pages-fail': (trace) => shopIsServed(trace).measured! >= 10,
    'last-page-is-served': ({ records }) =>
      records
        .filter(isPage)
        .slice(-1)
        .some(({ event }) => isSuccess(event)),
    'task-is-late': (trace) => inTime(trace).verdict === 'broken',
  },
  numbers: {
    idle: ({ header: { knobs } }) => knobs['poolSize']! - knobs['longTasks']!,
    'failed-claims': (trace) => stepsWith(trace, 'missed').length,
    'failed-pages': (trace) => shopIsServed(trace).measured!,
    sessionTimeoutMs: () => timeoutMs,
    taskWaitMs: (trace) => inTime(trace).measured!,
  },
  axisMs: [allBusyMs, endMs],
  lanes: [workers, load, shopFront],
  storyLanes: [amendLane(load, () => ({ name: 'Requests' })), responseTime, firstInLine, waitingTask, shopFront],
  remedies: {
    unclaimed: {
      title: 'Skip the claimed tasks',
      summary: 'Every idle worker reads two lists after each sleep.',
      cast: pool({ ...asWritten, skipsClaimed: true }),
    },
    watch: {
      title: 'Watch the list for changes',
      summary: 'Every idle worker reads two lists at every change.',
      cast: pool({ ...asWritten, whenIdle: 'watches' }),
    },
    corrected: {
      title: 'Line up: only the first one watches',
      summary: 'A lock, and new tasks are taken one at a time.',
      cast: pool({ ...asWritten, whenIdle: 'linesUp' }),
    },
    'watch-faster': {
      title: 'Watch, on a ZooKeeper twice as fast',
      summary: 'Bigger machines.',
      knobs: { capacity: 100 },
      cast: pool({ ...asWritten, whenIdle: 'watches' }),
    },
  },
  variants: {
    jitter: {
      title: 'Add jitter to the sleep',
      summary: 'One more line of code.',
      cast: pool({ ...asWritten, jitters: true }),
    },
    faster: { title: 'A ZooKeeper twice as fast', summary: 'Bigger machines.', knobs: { capacity: 100 } },
    rarely: { title: 'Sleep for 30 s', summary: 'Idle workers are slow to react.', knobs: { sleepMs: 30_000 } },
    'all-watch': {
      title: 'One new task, and all idle workers watch',
      summary: 'The task wakes every one of them.',
      ...quietPool({ ...asWritten, whenIdle: 'watches' }),
    },
    'all-watch-trickle': {
      title: 'Four new tasks, and all idle workers watch',
      summary: 'Each task wakes every one of them.',
      ...trickle({ ...asWritten, whenIdle: 'watches' }),
    },
    'all-watch-faster': {
      title: 'One new task, and a ZooKeeper twice as fast',
      summary: 'Bigger machines.',
      ...quietPool({ ...asWritten, whenIdle: 'watches' }, { capacity: 100 }),
    },
    'one-watches': {
      title: 'One new task, and idle workers in line',
      summary: 'New tasks are taken one at a time.',
      ...quietPool({ ...asWritten, whenIdle: 'linesUp' }),
    },
    'slow-polling': {
      title: 'One new task, and a poll every 30 s',
      summary: 'Idle workers keep asking, even when nothing changes.',
      ...quietPool({ ...asWritten, skipsClaimed: true }, { sleepMs: 30_000 }),
    },
    six: {
      title: 'Six workers',
      summary: 'The same code with few workers, as it was recorded on a real ZooKeeper.',
      knobs: { poolSize: 6, longTasks: 3 },
    },
  },
  danger: { poolSize: [6, 30], longTasks: [4, 4], newTaskAtMs: [8000, 8500] },
  calm: { poolSize: 4, longTasks: 3 },
  outcome: [neighbours, nearMiss, taskClaims],
  goal: 'shop-is-served',
  work: newTaskIsClaimed,
  inTime,
  outcomes: { well: 'no page lost', late: 'the task waits', harm: 'pages lost' },
  claims: {
    'many-fail': {
      statement: 'Idle workers keep trying to claim tasks that are taken.',
      check: reached(fewClaimsFail),
      of: ['as-written', 'jitter', 'faster', 'rarely', 'six'],
    },
    'few-fail': {
      statement: 'Fewer claims fail than there are workers.',
      check: fewClaimsFail,
      of: ['corrected', 'unclaimed', 'watch-faster'],
    },
    'shop-times-out': {
      statement: 'The shop’s reads time out behind the requests of idle workers.',
      check: reached(shopIsServed),
      of: ['as-written', 'jitter', 'watch', 'all-watch', 'all-watch-trickle', 'all-watch-faster'],
    },
    'shop-is-served': {
      statement: 'Every read of the shop is answered in time.',
      check: shopIsServed,
      of: ['corrected', 'six', 'one-watches', 'slow-polling'],
    },
  },
  earlier,
  sources: [
    'kazoo issue #732: 800 workers, 300 tasks, and 30,000 attempts a second',
    'kazoo issue #62: a thousand workers overload the server over the last hundred tasks',
  ],
});
