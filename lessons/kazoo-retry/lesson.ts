import { reached } from '../../core/analysis/check/verdict.ts';
import { isSuccess } from '../../core/analysis/facts/calls.ts';
import { stepsInto } from '../../core/analysis/facts/steps.ts';
import type { Actors } from '../../core/kernel/actor.ts';
import { fallbackLayer } from '../../core/machines/stack/layers.ts';
import { type Layer, stack } from '../../core/machines/stack/stack.ts';
import { cutOff } from '../../core/simulator/scenario/faults.ts';
import { asker } from '../../core/simulator/cast/calls.ts';
import { count, ms, sessionTimeoutKnob } from '../kit/knobs.ts';
import type { Trace } from '../../core/trace/record.ts';
import { lesson } from '../kit/lesson.ts';
import { enters, hears, type Match, emits, withKnobs } from '../kit/story/events.ts';
import { callsAndCustomers, getsThePage, inTime, luckyCall, workIsDone } from './checks.ts';
import { code } from './code/index.ts';
import { earlier } from './earlier/edition.ts';
import { lanes, shop, storyLanes } from './lanes.ts';
import { patient, read, withDeadline } from './layers.ts';
import { pool, poolEndMs, poolNumbers, poolStarts, poolWorkers, slowLists } from './pool.ts';
import { workers, workerStarts } from './workers.ts';

const knobs = {
  deadlineMs: ms('The deadline', 500, { min: 100, max: 20_000, step: 100 }),
  sessionTimeoutMs: sessionTimeoutKnob,
  downMs: {
    ...ms('Silence before the first call', 0, { min: 0, max: 20_000, step: 500 }),
    plainLabel: 'Silence before Bo comes',
  },
  outageMs: ms('The network stays down for', 30_000, { min: 0, max: 30_000, step: 500 }),
  patienceMs: ms('A customer leaves after', 3000, { min: 1000, max: 30_000, step: 500 }),
  workers: {
    ...count('Workers (0: only Ana’s shop)', 0, { min: 0, max: 36 }, 'workers'),
    plainLabel: 'Pool',
    needs: 'workers',
  },
  backOffMs: { ...ms('Average sleep', 8000, { min: 500, max: 60_000, step: 500 }), needs: 'workers' },
};
type Knobs = Readonly<Record<keyof typeof knobs, number>>;

const failsMs = 1000;
/** No earlier than just after the network fails. */
const comesMs = ({ downMs }: Knobs) => failsMs + 10 + downMs;

/** Bo asks for a page, and Ana's shop asks ZooKeeper for it. @param layers between her fallback and ZooKeeper. */
const shopping =
  (layers: (below: Layer, knobs: Knobs) => Layer) =>
  (knobs: Knobs, { servers }: { servers: number }): Actors => {
    const top = fallbackLayer(layers(read(knobs, servers), knobs), 'the last list');
    return { ...asker('bo', shop, { patienceMs: knobs.patienceMs }), ...stack('ana', top, { callers: ['bo/asker'] }) };
  };

const withTimeout = shopping((below, knobs) => withDeadline()(patient(below, knobs), knobs));

type Cast = (knobs: Knobs, place: { servers: number }) => Actors;

/** Every variant's code can run in two systems: in Ana's shop, or with `workers`, in the story's pool. */
function shopOrPool(inShop: Cast, inPool: Cast): Cast {
  return (knobs, place) => (knobs.workers > 0 ? inPool : inShop)(knobs, place);
}

function startsOr(inShop: (knobs: Knobs) => Record<string, number>): typeof inShop {
  return (knobs) => (knobs.workers > 0 ? poolStarts(knobs.workers, comesMs(knobs)) : inShop(knobs));
}

const timingOut = shopOrPool(withTimeout, pool({ hasTimeout: true }));

/** ZooKeeper serves ten requests a second, and Bo comes once all the workers have started. */
const amongWorkers = (hasTimeout: boolean) => ({
  knobs: { outageMs: 0 },
  ensemble: ({ workers }: Knobs) => (workers > 0 ? slowLists : { requestMs: 100 }),
  starts: startsOr(() => ({ ...workerStarts, bo: 11_000 })),
  endMs: ({ workers }: Knobs) => (workers > 0 ? poolEndMs : 14_000),
  axisMs: 14_000,
  cast: shopOrPool(
    (knobs, place) => ({ ...withTimeout(knobs, place), ...workers(hasTimeout, place.servers) }),
    pool({ hasTimeout }),
  ),
});

/** The story's settings. */
const busyPool = { knobs: { workers: 30, outageMs: 0, patienceMs: 1500 }, titleKnobs: [], axisMs: poolEndMs };

const secondTry: Match = (record) =>
  record.kind === 'step' && record.actor === 'ana/call' && record.event['attempt'] === 2;

const returns = hears(shop, 'settled');

/** When the call returns in a run with a different deadline and the same session timeout. */
const returnsAsBefore = withKnobs((record, settings) => {
  const isTurned = (id: keyof Knobs) => settings[id] !== knobs[id].value;
  return returns(record) && isTurned('deadlineMs') && !isTurned('sessionTimeoutMs');
});

const firstInto = (machine: string, state: string) => ({
  find: (trace: Trace) => stepsInto(trace, machine, state)[0],
});

export default lesson({
  id: 'kazoo-retry',
  title: 'Retry deadline',
  topic: 'Deadlines',
  question: 'My deadline is 0.5 s. What decides when the call returns?',
  path: 'Overload',
  minutes: 10,
  code,
  knobs,
  cast: shopOrPool(shopping(withDeadline()), pool()),
  ensemble: ({ workers }) => (workers > 0 ? slowLists : {}),
  starts: startsOr((knobs) => ({ bo: comesMs(knobs) })),
  faults: ({ downMs, outageMs, workers }, { servers }) => {
    if (downMs + outageMs === 0) return [];
    const clients = workers > 0 ? poolWorkers(workers) : ['ana'];
    return clients.flatMap((client) => cutOff(client, servers, failsMs, failsMs + downMs + outageMs));
  },
  endMs: ({ workers }) => (workers > 0 ? poolEndMs : 55_000),
  axisMs: 34_000,
  events: {
    'ana-asks': emits(shop, 'call'),
    'the-call-returns': returns,
    'returns-as-before': returnsAsBefore,
    'the-list-arrives': (record) => returns(record) && record.kind === 'step' && isSuccess(record.event),
    'second-try': secondTry,
    'bo-has-his-page': enters('bo/asker', 'answered'),
    'bo-leaves': enters('bo/asker', 'gone'),
    'a-worker-backs-off': firstInto('poller', 'backingOff'),
    'a-customer-leaves': firstInto('asker', 'gone'),
  },
  timedFaults: {
    cut: { label: 'The network is silent', apply: ({ forMs }) => ({ knobs: { outageMs: forMs } }) },
  },
  conditions: {
    'beats-short-session': (_trace, _timing, runOf) => getsThePage(runOf('session')).verdict === 'broken',
    'several-workers': ({ header }) => header.knobs['workers']! >= 8,
  },
  numbers: { ...poolNumbers, tookMs: (trace) => inTime(trace).measured! },
  scene: { sessions: [], hides: ['shop'], cluster: 'customer', crowd: 'worker', drawing: { name: 'worker-pool' } },
  lanes,
  storyLanes,
  remedies: {
    'no-retries': {
      title: 'No retries at all',
      summary: 'Every dropped connection is an error.',
      cast: shopOrPool(shopping(withDeadline({ max_tries: 0 })), pool({ retries: false })),
    },
    each: {
      title: 'A timeout on the call itself',
      summary: 'ZooKeeper may still carry out a call that timed out.',
      cast: timingOut,
    },
    sooner: {
      title: 'A shorter deadline: 0.1 s',
      summary: 'It leaves hardly any time for a second try.',
      knobs: { deadlineMs: 100 },
    },
    session: {
      title: 'A shorter session timeout: 4 s',
      summary: 'Even a brief outage expires the session and releases its locks.',
      knobs: { sessionTimeoutMs: 4000 },
    },
  },
  variants: {
    pool: {
      title: 'A pool of workers with a retry deadline',
      summary: 'They back off after an error, but a slow answer isn’t one.',
      ...busyPool,
    },
    'pool-timeout': {
      title: 'A pool of workers with a timeout on each call',
      summary: 'ZooKeeper still answers the reads that time out, so fewer tasks get done.',
      ...busyPool,
      cast: timingOut,
    },
    'long-session': {
      title: 'Session timeout: 30 s',
      summary: 'The session survives longer outages, and the call hangs three times as long.',
      knobs: { sessionTimeoutMs: 30_000 },
    },
    'same-outage': {
      title: 'Bo comes later',
      summary: 'The same outage, but kazoo has given up the connection. It keeps the call until the network is back.',
      knobs: { downMs: 7000, outageMs: 23_000 },
    },
    later: {
      title: 'Bo comes later, in a shorter outage',
      summary: 'The connection is gone by then, and kazoo keeps the call until it has a new one.',
      knobs: { downMs: 8000, outageMs: 14_000 },
    },
    overloaded: {
      title: 'Workers overload ZooKeeper',
      summary: 'They back off after an error, but a slow answer isn’t one.',
      ...amongWorkers(false),
    },
    'backs-off': {
      title: 'The workers time out, and back off',
      summary: 'A worker that backs off does no work for 15 s.',
      ...amongWorkers(true),
    },
  },
  danger: { workers: [8, 36], outageMs: [0, 0], patienceMs: [1500, 1500] },
  calm: { outageMs: 0 },
  names: { '/': 'the products', customer: 'the customers' },
  onlookers: ['bo'],
  outcome: [callsAndCustomers, luckyCall],
  work: workIsDone,
  goal: 'gets-the-page',
  alsoScored: 'in-time',
  inTime,
  outcomes: { well: 'in time', late: 'overdue', harm: 'too slow' },
  claims: {
    overdue: {
      statement: 'A call goes on for more than 0.1 s after its deadline.',
      check: reached(inTime),
      of: ['as-written', 'no-retries', 'sooner', 'session', 'long-session', 'same-outage', 'later', 'pool'],
    },
    'loses-the-customer': {
      statement: 'A customer leaves without a page.',
      check: reached(getsThePage),
      of: ['as-written', 'no-retries', 'sooner', 'long-session', 'same-outage', 'later', 'pool'],
    },
    'in-time': {
      statement: 'Every call ends at most 0.1 s after its deadline.',
      check: inTime,
      of: ['each', 'pool-timeout'],
    },
    'gets-the-page': {
      statement: 'Every customer gets a page before leaving.',
      check: getsThePage,
      of: ['each', 'overloaded', 'backs-off', 'pool-timeout'],
    },
  },
  earlier,
  sources: [
    'kazoo issue #62, “allow timeout on API calls for pro-active backoff?”',
    'kazoo 2.8.0: KazooRetry.__call__, KazooClient._call, ConnectionHandler.zk_loop',
  ],
});
