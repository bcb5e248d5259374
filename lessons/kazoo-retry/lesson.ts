import { reached } from '../../core/analysis/check/verdict.ts';
import { isSuccess } from '../../core/analysis/facts/calls.ts';
import type { Actors } from '../../core/kernel/actor.ts';
import { fallbackLayer } from '../../core/machines/stack/layers.ts';
import { type Layer, stack } from '../../core/machines/stack/stack.ts';
import { cutOff } from '../../core/simulator/scenario/faults.ts';
import { asker } from '../../core/simulator/cast/calls.ts';
import { ms, sessionTimeoutKnob } from '../kit/knobs.ts';
import { network } from '../../core/pictures/lanes/session.ts';
import { lesson } from '../kit/lesson.ts';
import { enters, hears, type Match, emits, withKnobs } from '../kit/story/events.ts';
import { callOutcomes } from '../kit/outcome/calls.ts';
import { boGetsThePage, callsInTime, customerLeaves } from './checks.ts';
import { earlier } from './earlier/edition.ts';
import { call, customer, kazoo, shop, storyLanes } from './lanes.ts';
import { patient, read, withDeadline } from './layers.ts';
import { workers, workerStarts } from './workers.ts';

const knobs = {
  deadlineMs: ms('The deadline', 500, { min: 100, max: 20_000, step: 100 }),
  sessionTimeoutMs: sessionTimeoutKnob,
  downMs: ms('Silence before Bo comes', 0, { min: 0, max: 20_000, step: 500 }),
  outageMs: ms('The network stays down for', 30_000, { min: 0, max: 30_000, step: 500 }),
  patienceMs: ms('Bo leaves after', 3000, { min: 1000, max: 30_000, step: 500 }),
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

/** ZooKeeper serves ten requests a second, and Bo comes once all the workers have started. */
const amongWorkers = (haveTimeouts: boolean) => ({
  knobs: { outageMs: 0 },
  ensemble: { requestMs: 100 },
  starts: { ...workerStarts, bo: 11_000 },
  endMs: 14_000,
  axisMs: 14_000,
  cast: (knobs: Knobs, place: { servers: number }): Actors => ({
    ...withTimeout(knobs, place),
    ...workers(haveTimeouts, place.servers),
  }),
});

const secondTry: Match = (record) =>
  record.kind === 'step' && record.actor === 'ana/call' && record.event['attempt'] === 2;

const returns = hears(shop, 'settled');

/** When the call returns in a run with a different deadline and the same session timeout. */
const returnsAsBefore = withKnobs((record, settings) => {
  const isTurned = (id: keyof Knobs) => settings[id] !== knobs[id].value;
  return returns(record) && isTurned('deadlineMs') && !isTurned('sessionTimeoutMs');
});

const inTime = callsInTime(shop);

export default lesson({
  id: 'kazoo-retry',
  title: 'Retry deadline',
  topic: 'Deadlines',
  question: 'My deadline is 0.5 s. What decides when the call returns?',
  path: 'Overload',
  minutes: 4,
  knobs,
  cast: shopping(withDeadline()),
  starts: (knobs) => ({ bo: comesMs(knobs) }),
  faults: ({ downMs, outageMs }, { servers }) =>
    downMs + outageMs === 0 ? [] : cutOff('ana', servers, failsMs, failsMs + downMs + outageMs),
  endMs: 55_000,
  axisMs: 34_000,
  events: {
    'ana-asks': emits(shop, 'call'),
    'the-call-returns': returns,
    'returns-as-before': returnsAsBefore,
    'the-list-arrives': (record) => returns(record) && record.kind === 'step' && isSuccess(record.event),
    'second-try': secondTry,
    'bo-has-his-page': enters('bo/asker', 'answered'),
    'bo-leaves': enters('bo/asker', 'gone'),
  },
  timedFaults: {
    cut: { label: 'The network is silent', apply: ({ forMs }) => ({ knobs: { outageMs: forMs } }) },
  },
  conditions: {
    'beats-short-session': (_trace, _timing, runOf) => boGetsThePage(runOf('session')).verdict === 'broken',
  },
  numbers: { tookMs: (trace) => inTime(trace).measured! },
  scene: { sessions: [] },
  lanes: [network('ana'), kazoo, call, customer],
  storyLanes,
  remedies: {
    'no-retries': {
      title: 'No retries at all',
      summary: 'Every dropped connection is an error.',
      cast: shopping(withDeadline({ max_tries: 0 })),
    },
    each: {
      title: 'A timeout on the call itself',
      summary: 'ZooKeeper may still carry out a call that timed out.',
      cast: withTimeout,
    },
    sooner: {
      title: 'A shorter deadline: 0.1 s',
      summary: 'Hardly time for a second try.',
      knobs: { deadlineMs: 100 },
    },
    session: {
      title: 'A shorter session timeout: 4 s',
      summary: 'Short outages cost the session, and its locks.',
      knobs: { sessionTimeoutMs: 4000 },
    },
  },
  variants: {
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
  danger: { outageMs: [50, 30_000, 'low'], downMs: [0, 10_000] },
  calm: { outageMs: 0 },
  names: { '/': 'the products' },
  onlookers: ['bo'],
  outcome: [callOutcomes(/^ana\/(fallback|poller)$/, 'deadlineMs'), customerLeaves],
  goal: 'gets-the-page',
  inTime,
  outcomes: { well: 'in time', late: 'overdue', harm: 'Bo left' },
  claims: {
    overdue: {
      statement: 'The call goes on for more than 0.1 s after its deadline.',
      check: reached(inTime),
      of: ['as-written', 'no-retries', 'sooner', 'session', 'long-session', 'same-outage', 'later'],
    },
    'loses-the-customer': {
      statement: 'Bo leaves before he has his page.',
      check: reached(boGetsThePage),
      of: ['as-written', 'no-retries', 'sooner', 'long-session', 'same-outage', 'later'],
    },
    'in-time': { statement: 'The call ends at most 0.1 s after its deadline.', check: inTime, of: ['each'] },
    'gets-the-page': {
      statement: 'Bo gets his page before he leaves.',
      check: boGetsThePage,
      of: ['each', 'overloaded', 'backs-off'],
    },
  },
  earlier,
  sources: [
    'kazoo issue #62: a time limit for calls (closed: “KazooRetry now supports deadlines”)',
    'kazoo 2.8.0: KazooRetry.__call__, KazooClient._call, ConnectionHandler.zk_loop',
  ],
});
