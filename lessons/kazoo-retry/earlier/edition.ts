/** The released edition: a worker makes three calls, and each is late for a different reason. */

import { reached } from '../../../core/analysis/check/verdict.ts';
import type { Span } from '../../../core/pictures/timeline/timeline.ts';
import type { LaneOf } from '../../../core/pictures/timeline/run-view.ts';
import { during } from '../../../core/pictures/timeline/spans.ts';
import { formatDuration } from '../../../core/text/duration.ts';
import type { Actors } from '../../../core/kernel/actor.ts';
import { pollerMachine } from '../../../core/machines/workload/poller.ts';
import { kazoo28 } from '../../../core/machines/retry/kazoo-presets.ts';
import { kazooRetryLayer } from '../../../core/machines/stack/layers.ts';
import { type Layer, stack } from '../../../core/machines/stack/stack.ts';
import { ms, sessionTimeoutKnob } from '../../kit/knobs.ts';
import { network, connection } from '../../../core/pictures/timeline/lanes/session.ts';
import { statesOf } from '../../../core/pictures/timeline/lanes/states.ts';
import { edition } from '../../kit/lesson.ts';
import { callsInTime } from '../checks.ts';
import { patient, read, withDeadline } from '../layers.ts';

const knobs = {
  deadlineMs: ms('The deadline', 500, { min: 100, max: 20_000, step: 100 }),
  stallMs: ms('The first request is stuck for', 2000, { min: 0, max: 28_000, step: 50 }),
  outageMs: ms('Then the network is down for', 20_500, { min: 0, max: 30_000, step: 500 }),
  sessionTimeoutMs: sessionTimeoutKnob,
};
type Knobs = Readonly<Record<keyof typeof knobs, number>>;

const poller = 'ana/poller';
const startsMs = 1000;

/** A worker that asks for the list of tasks. @param layers between it and ZooKeeper. */
const asking =
  (layers: (below: Layer, knobs: Knobs) => Layer) =>
  (knobs: Knobs, { servers }: { servers: number }): Actors => {
    const below = stack('ana', layers(read(knobs, servers), knobs), { callers: [poller] });
    const input = { name: poller, calls: 3, workMs: 2000, backOffMs: 3000 };
    return { [poller]: { machine: pollerMachine, input, wires: { call: [Object.keys(below)[0]!] } }, ...below };
  };

/** Three tries, each with a timeout. Unlike kazoo's retry, this one also retries after a timeout. */
function limitedTries(below: Layer, knobs: Knobs): Layer {
  const policy = kazoo28({ max_tries: 2 });
  return kazooRetryLayer(patient(below, knobs), { ...policy, retryOn: [...policy.retryOn, 'timeout'] });
}

/** Ana's calls, one after another. A call that goes on past the deadline is harm. */
const timedCalls: LaneOf = (run) => {
  const deadlineMs = Number(run.trace.header.knobs['deadlineMs']);
  const states = statesOf(run, poller);
  const spans = states.map((span, at): Span => {
    if (span.tone === 'calls') return { ...span, look: 'bar' };
    const call = states[at - 1];
    if (call?.tone !== 'calls') return { ...span, says: '' };
    const what = span.tone === 'holds' ? 'answer' : 'error';
    const took = formatDuration(call.toMs - call.fromMs);
    // Consecutive successful calls need no label.
    if (span.tone === 'holds' && states[at - 2]?.tone === 'holds') return span;
    return { ...span, label: `${what} after ${took}`, short: what };
  });
  const calls = states.filter(({ tone }) => tone === 'calls');
  const overdue = calls
    .map(({ fromMs, toMs }) => ({ fromMs: fromMs + deadlineMs, toMs }))
    .filter(({ fromMs, toMs }) => fromMs < toMs);
  return {
    id: 'call',
    name: 'Ana’s worker',
    spans: during(spans, overdue, { tone: 'harm', says: 'waits past the deadline' }),
  };
};

const inTime = callsInTime(poller);

export const earlier = edition({
  knobs,
  cast: asking(withDeadline()),
  starts: { ana: startsMs },
  faults: ({ stallMs, outageMs }) => {
    const between = ['ana', 'server-1'] as const;
    const stalledMs = startsMs + stallMs;
    const downMs = stalledMs + 1500;
    return [
      { type: 'partition' as const, between, fromMs: startsMs - 10, toMs: stalledMs },
      { type: 'partition' as const, between, fromMs: downMs, toMs: downMs + outageMs },
    ].filter(({ fromMs, toMs }) => toMs > fromMs + 10);
  },
  endMs: 45_000,
  axisMs: 29_000,
  lanes: [network('ana'), timedCalls, connection('ana', { id: 'connection', name: 'Its connection' })],
  remedies: {
    tries: { title: 'More tries', summary: 'None is made.', cast: asking(withDeadline({ max_tries: 10 })) },
    session: {
      title: 'A shorter session timeout: 4 s',
      summary: 'A dead connection is noticed sooner.',
      knobs: { sessionTimeoutMs: 4000 },
    },
    each: {
      title: 'Try again after a timeout',
      summary: 'kazoo’s retry doesn’t. If yours does, three tries add up.',
      cast: asking(limitedTries),
    },
    around: {
      title: 'A timeout around the whole call',
      summary: 'No retries, and ZooKeeper still does the work.',
      cast: asking(patient),
    },
  },
  claims: {
    'late-answer': {
      statement: 'A call is answered more than 0.1 s after its deadline, and there is no error.',
      check: reached(callsInTime(poller, 'an answer')),
      of: ['as-written', 'tries', 'session'],
    },
    overdue: {
      statement: 'A call goes on for more than 0.1 s after its deadline.',
      check: reached(inTime),
      of: ['as-written', 'tries', 'session', 'each'],
    },
    'in-time': { statement: 'No call goes on for more than 0.1 s after its deadline.', check: inTime, of: ['around'] },
  },
});
