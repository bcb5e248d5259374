import { amendLane } from '../kit/amend-lane.ts';
import type { Mark, Span } from '../../core/pictures/timeline/timeline.ts';
import type { LaneOf } from '../../core/pictures/timeline/run-view.ts';
import { requestsIn, isAnswered } from '../../core/analysis/facts/calls.ts';
import { faultIntervals } from '../../core/analysis/facts/faults.ts';
import { listRequests, queueLengths } from '../../core/analysis/facts/list-requests.ts';
import { stepsInto, stepsOf } from '../../core/analysis/facts/steps.ts';
import { during, ground } from '../../core/pictures/timeline/spans.ts';
import { formatDuration } from '../../core/text/duration.ts';
import { askerLane } from '../../core/pictures/timeline/lanes/calls.ts';
import { connection, network } from '../../core/pictures/timeline/lanes/session.ts';
import { markOf } from '../../core/pictures/timeline/lanes/states.ts';
import { hasPool } from './pool.ts';

/** The outermost machine of Ana's shop: it makes the call, and answers Bo. */
export const shop = 'ana/fallback';

const unaware = { look: 'ground', label: 'hasn’t noticed', short: 'unaware' } as const;

/** Ana's connection: kazoo keeps it for a while after the network has failed. */
const kazoo = amendLane(connection('ana', { id: 'connection', name: 'Ana’s connection' }), ({ spans }, run) => {
  const named = spans.map((span) => (span.tone === 'doubtful' ? { ...span, label: 'disconnected' } : span));
  const partitions = faultIntervals(run.trace, 'partition', 'ana');
  return { spans: during(named, partitions, ({ look }) => look === 'bar' && unaware) };
});

const overdue = { tone: 'harm', label: 'past the deadline', short: 'overdue', says: 'is past its deadline' } as const;

/** Ana's call to ZooKeeper, and how it ends. It does harm from its deadline on. */
const call: LaneOf = (run) => {
  const deadlineMs = Number(run.trace.header.knobs['deadlineMs']);
  const asks = requestsIn(stepsOf(run.trace, shop));
  const ends = asks.flatMap((ask) => {
    const [took, what] = [formatDuration(ask.toMs - ask.fromMs), isAnswered(ask) ? 'answer' : 'error'];
    return ask.toMs <= run.endMs ? [{ atMs: ask.toMs, text: `${what} after ${took}`, what }] : [];
  });
  const spans = asks.flatMap(({ fromMs, toMs }): Span[] => {
    const waits: Span = { fromMs, toMs, look: 'bar', tone: 'calls', says: 'waits for ZooKeeper' };
    // A timer on a real machine fires a little late.
    const isLate = toMs > fromMs + deadlineMs + 100;
    return during([waits], isLate ? [{ fromMs: fromMs + deadlineMs, toMs }] : [], overdue);
  });
  const after = ends.map(({ atMs, text, what }): Span => {
    const tone = what === 'answer' ? 'holds' : 'done';
    return { fromMs: atMs, toMs: Infinity, look: 'gap', tone, label: text, short: what, says: text };
  });
  return { id: 'call', name: 'Ana’s call', spans: [...spans, ...after] };
};

/** The customer: he gets his page, or he leaves for good. */
const customer = amendLane(askerLane('bo', 'Bo', 'bo/asker'), ({ spans }, run) => {
  const last = stepsOf(run.trace, 'bo/asker').findLast(({ from, to }) => from !== to);
  if (!last || markOf(run, last) === 'waits') return {};
  const look = markOf(run, last) === 'lost' ? ground('harm', 'has left') : ground('holds', 'has his page');
  return { spans: during(spans, [{ fromMs: last.atMs, toMs: Infinity }], look) };
});

/** The requests that wait at ZooKeeper. Its peak isn't marked, since that would give the run's end away. */
const queue: LaneOf = ({ trace }) => {
  const stairs = queueLengths(listRequests(trace));
  return {
    id: 'zookeeper',
    name: 'Queue',
    stairs: [{ atMs: 0, count: 0 }, ...stairs],
    stairsAre: 'requests that wait',
  };
};

/** When the workers are cut off, and a tick for each error that makes one back off. */
const errors: LaneOf = ({ trace }) => {
  const marks = stepsInto(trace, 'poller', 'backingOff').map(({ atMs }): Mark => ({
    atMs,
    look: 'tick',
    tone: 'waits',
  }));
  const spans = faultIntervals(trace, 'partition', 'worker-1').map(({ fromMs, toMs }): Span => ({
    fromMs,
    toMs,
    ...ground('doubtful', 'cut off'),
  }));
  return { id: 'workers', name: 'Back off', marks, spans, counts: 'errors' };
};

const departures: LaneOf = ({ trace }) => {
  const marks = stepsInto(trace, 'asker', 'gone').map(({ atMs }): Mark => ({ atMs, look: 'tick', tone: 'harm' }));
  return { id: 'customers', name: 'Gave up', marks, counts: 'customers' };
};

function inShop(lane: LaneOf): LaneOf {
  return (run) => (hasPool(run.trace) ? undefined : lane(run));
}

function inPool(lane: LaneOf): LaneOf {
  return (run) => (hasPool(run.trace) ? lane(run) : undefined);
}

const poolLanes = [errors, queue, departures].map(inPool);

export const lanes = [...[network('ana'), kazoo, call, customer].map(inShop), ...poolLanes];

/** The same lanes, with words that fit a story's narrow timeline. */
export const storyLanes = [
  ...[
    amendLane(kazoo, () => ({ name: 'Connection' })),
    amendLane(call, ({ spans }) => ({
      spans: spans.map((span) => (span.tone === 'calls' ? { ...span, says: 'calls' } : span)),
    })),
    customer,
  ].map(inShop),
  ...poolLanes,
];
