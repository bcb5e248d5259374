/** Ways to handle a failed call: no retry, the published retry, the corrected one, and related policies. */

import { service } from '../../../core/lanes/calls.ts';
import type { Backoff } from '../../../core/machines/retry/backoff.ts';
import { flakyServiceMachine } from '../../../core/machines/workload/flaky-service.ts';
import { kazoo211, kazoo28 } from '../../../core/machines/retry/kazoo-presets.ts';
import {
  endpointLayer,
  hedgeLayer,
  kazooRetryLayer,
  retryLayer,
  retryBudgetLayer,
  timeoutLayer,
} from '../../../core/machines/stack/layers.ts';
import { asWritten, corrected, transientErrors } from '../../../core/machines/retry/policy.ts';
import type { Layer } from '../../../core/machines/stack/stack.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import type { Knobs } from '../../../core/trace/record.ts';
import { choice } from '../../kit/knobs.ts';
import { serviceKnobs, unwell } from './breakers.ts';
import { networkKnobs, setOf, knobValue, callerOutcomes } from './set.ts';
import { callKnobs, callLanes, stacked } from './stacks.ts';

const retryOn = [...transientErrors, 'broken'];

function calling(knobs: Knobs, layers: (below: Layer) => Layer, { connects = false } = {}): Scenario {
  const service = { machine: flakyServiceMachine, input: { failing: knobValue(knobs, 'failing') / 1000 } };
  return stacked(knobs, () => layers(endpointLayer('service', { connects })), {
    actors: { service },
    script: unwell(knobs),
  });
}

function backoffOf(knobs: Knobs, jitter: 'full' | 'none'): Backoff {
  const exponential = {
    kind: 'exponential',
    baseMs: knobValue(knobs, 'baseMs'),
    factor: 2,
    windowCapMs: 10_000,
  } as const;
  return jitter === 'full' ? { ...exponential, jitter } : exponential;
}

/** The number of tries, the timeouts per try and in total, and whether to retry after an unknown outcome. */
function policyOf(knobs: Knobs) {
  return {
    totalCalls: knobValue(knobs, 'tries'),
    tryTimeoutMs: knobValue(knobs, 'timeoutMs'),
    retryOn,
    backoff: backoffOf(knobs, 'full'),
    deadlineMs: 3 * knobValue(knobs, 'timeoutMs'),
    whenUnsure: knobValue(knobs, 'unsure') === 1 ? ('always' as const) : ('ifIdempotent' as const),
  };
}

/** The connect timeout is a quarter of the reply timeout. A call that never connected is safe to retry. */
function connecting(knobs: Knobs): Scenario {
  const readTimeoutMs = knobValue(knobs, 'timeoutMs');
  const { tryTimeoutMs: _, ...policy } = { ...corrected, ...policyOf(knobs), whenUnsure: 'ifIdempotent' as const };
  const patience = { connectTimeoutMs: readTimeoutMs / 4, readTimeoutMs, totalMs: 2 * readTimeoutMs };
  return calling(knobs, (below) => retryLayer(timeoutLayer(below, patience), policy), { connects: true });
}

function byKazoo(knobs: Knobs, kazoo: typeof kazoo28): Scenario {
  const policy = kazoo({ max_tries: knobValue(knobs, 'tries'), delay: knobValue(knobs, 'baseMs') / 1000 });
  const deadlineMs = 3 * knobValue(knobs, 'timeoutMs');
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
  knobs: {
    ...callKnobs,
    ...serviceKnobs,
    failing: { ...serviceKnobs.failing, value: 200 },
    hangs: { ...serviceKnobs.hangs, value: 1 },
    tries: { label: 'Tries, including the first', unit: 'calls', value: 3, min: 1, max: 10 },
    baseMs: { label: 'Wait before the first retry', unit: 'ms', value: 500, min: 10, max: 10_000, step: 10 },
    timeoutMs: { label: 'Timeout per try', unit: 'ms', value: 2000, min: 50, max: 30_000, step: 50 },
    unsure: { ...choice('Retry calls that may have succeeded', ['no', 'yes']), value: 1 },
    hedgeMs: { label: 'Hedge after', unit: 'ms', value: 200, min: 10, max: 10_000, step: 10 },
    ...networkKnobs,
  },
  variants: {
    none: {
      title: 'None',
      summary: 'A call is made once.',
      scenario: (knobs) => calling(knobs, (below) => below),
    },
    'as-written': {
      title: 'As written',
      summary: 'Three tries after any error, with waits of 1 s and 2 s and no timeout.',
      scenario: (knobs) =>
        calling(knobs, (below) => retryLayer(below, { ...asWritten, totalCalls: knobValue(knobs, 'tries') })),
    },
    corrected: {
      title: 'Corrected',
      summary: 'Full jitter, a timeout per try, and an overall deadline.',
      scenario: (knobs) => calling(knobs, (below) => retryLayer(below, { ...corrected, ...policyOf(knobs) })),
    },
    budget: {
      title: 'Budget',
      summary: 'The same, with a budget of one retry per ten calls.',
      scenario: (knobs) =>
        calling(knobs, (below) => retryLayer(retryBudgetLayer(below), { ...corrected, ...policyOf(knobs) })),
    },
    timeout: {
      title: 'Timeout',
      summary: 'One try, with a timeout.',
      scenario: (knobs) => calling(knobs, (below) => timeoutLayer(below, { totalMs: knobValue(knobs, 'timeoutMs') })),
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
        const copies = { totalCalls: 2, hedgingDelayMs: knobValue(knobs, 'hedgeMs'), hedges: 'everything' } as const;
        return calling(knobs, (below) =>
          hedgeLayer(timeoutLayer(below, { totalMs: knobValue(knobs, 'timeoutMs') }), copies),
        );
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
