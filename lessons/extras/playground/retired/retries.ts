/** Ways to handle a failed call: no retry, the published retry, the corrected one, and related policies. */

import { flakyService } from '../../../../core/simulator/cast/breaker.ts';
import { service } from '../../../../core/pictures/timeline/lanes/calls.ts';
import { kazoo211, kazoo28 } from '../../../../core/machines/retry/kazoo-presets.ts';
import {
  endpointLayer,
  hedgeLayer,
  kazooRetryLayer,
  retryLayer,
  retryBudgetLayer,
  timeoutLayer,
} from '../../../../core/machines/stack/layers.ts';
import { asWritten, corrected, transientErrors, type RetryPolicy } from '../../../../core/machines/retry/policy.ts';
import type { Layer } from '../../../../core/machines/stack/stack.ts';
import type { Scenario } from '../../../../core/simulator/scenario/scenario.ts';
import { choice, count, ms } from '../../../kit/knobs.ts';
import { serviceKnobs, unwell } from '../outage.ts';
import { networkKnobs, setOf, callerOutcomes } from '../set.ts';
import { callKnobs, callLanes, stacked } from '../stacks.ts';

const knobs = {
  ...callKnobs,
  ...serviceKnobs,
  failing: { ...serviceKnobs.failing, value: 200 },
  hangs: { ...serviceKnobs.hangs, value: 1 },
  tries: count('Tries, including the first', 3, { min: 1, max: 10 }, 'calls'),
  baseMs: ms('Wait before the first retry', 500, { min: 10, max: 10_000, step: 10 }),
  timeoutMs: ms('Timeout per try', 2000, { min: 50, max: 30_000, step: 50 }),
  unsure: { ...choice('Retry calls that may have succeeded', ['no', 'yes']), value: 1 },
  hedgeMs: ms('Hedge after', 200, { min: 10, max: 10_000, step: 10 }),
  ...networkKnobs,
};
type Knobs = Readonly<Record<keyof typeof knobs, number>>;

const retryOn = [...transientErrors, 'broken'];

function calling(knobs: Knobs, layers: (below: Layer) => Layer, { connects = false } = {}): Scenario {
  return stacked(
    knobs,
    () => layers(endpointLayer('service', { connects })),
    flakyService(knobs.failing),
    unwell(knobs),
  );
}

/** The number of tries, the timeouts per try and in total, and whether to retry after an unknown outcome. */
function policyOf({ tries, timeoutMs, baseMs, unsure }: Knobs): RetryPolicy {
  return {
    ...corrected,
    totalCalls: tries,
    tryTimeoutMs: timeoutMs,
    retryOn,
    backoff: { kind: 'exponential', baseMs, factor: 2, windowCapMs: 10_000, jitter: 'full' },
    deadlineMs: 3 * timeoutMs,
    whenUnsure: unsure === 1 ? 'always' : 'ifIdempotent',
  };
}

/** The connect timeout is a quarter of the reply timeout. A call that never connected is safe to retry. */
function connecting(knobs: Knobs): Scenario {
  const readTimeoutMs = knobs.timeoutMs;
  const { tryTimeoutMs: _, ...policy } = policyOf({ ...knobs, unsure: 0 });
  const patience = { connectTimeoutMs: readTimeoutMs / 4, readTimeoutMs, totalMs: 2 * readTimeoutMs };
  return calling(knobs, (below) => retryLayer(timeoutLayer(below, patience), policy), { connects: true });
}

function byKazoo(knobs: Knobs, kazoo: typeof kazoo28): Scenario {
  const policy = kazoo({ max_tries: knobs.tries, delay: knobs.baseMs / 1000 });
  const deadlineMs = 3 * knobs.timeoutMs;
  return calling(knobs, (below) => kazooRetryLayer(below, { ...policy, retryOn, deadlineMs }));
}

export const retries = setOf({
  id: 'retries',
  title: 'Retries',
  question: 'The service hangs. Who waits for it, and who asks it again and again?',
  summary: 'Callers with a retry, a budget, a timeout or a hedge, and a service that fails or hangs at times.',
  path: 'Overload',
  outcome: [callerOutcomes],
  figure: { lanes: [service('The service'), ...callLanes] },
  knobs,
  variants: {
    none: {
      title: 'None',
      summary: 'A call is made once.',
      scenario: (knobs) => calling(knobs, (below) => below),
    },
    'as-written': {
      title: 'As written',
      summary: 'Three tries after any error, with waits of 1 s and 2 s and no timeout.',
      scenario: (knobs) => calling(knobs, (below) => retryLayer(below, { ...asWritten, totalCalls: knobs.tries })),
    },
    corrected: {
      title: 'Corrected',
      summary: 'Full jitter, a timeout per try, and an overall deadline.',
      scenario: (knobs) => calling(knobs, (below) => retryLayer(below, policyOf(knobs))),
    },
    budget: {
      title: 'Budget',
      summary: 'The same, with a budget of one retry per ten calls.',
      scenario: (knobs) => calling(knobs, (below) => retryLayer(retryBudgetLayer(below), policyOf(knobs))),
    },
    timeout: {
      title: 'Timeout',
      summary: 'One try, with a timeout.',
      scenario: (knobs) => calling(knobs, (below) => timeoutLayer(below, { totalMs: knobs.timeoutMs })),
    },
    connect: {
      title: 'Connect',
      summary: 'Retries only calls that never connected, not those that may have succeeded.',
      scenario: connecting,
    },
    hedge: {
      title: 'Hedge',
      summary: 'A slow call is sent a second time, and the first answer wins.',
      scenario: (knobs) => {
        const copies = { totalCalls: 2, hedgingDelayMs: knobs.hedgeMs, hedges: 'everything' } as const;
        return calling(knobs, (below) => hedgeLayer(timeoutLayer(below, { totalMs: knobs.timeoutMs }), copies));
      },
    },
    'kazoo-2.8': {
      title: 'kazoo 2.8',
      summary: 'KazooRetry as written: the deadline is checked only between calls.',
      scenario: (knobs) => byKazoo(knobs, kazoo28),
    },
    'kazoo-2.11': {
      title: 'kazoo 2.11',
      summary: 'The same in kazoo 2.11, which counts all calls.',
      scenario: (knobs) => byKazoo(knobs, kazoo211),
    },
  },
});
