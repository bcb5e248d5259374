/** Ways to protect a service from overload: a rate limit, a concurrency limit, or an adaptive limit. */

import { aimd, gradient2, vegas, type LimitRule } from '../../../../core/machines/limit/adaptive-limit-rules.ts';
import {
  adaptiveLimitLayer,
  bulkheadLayer,
  endpointLayer,
  rateLimitLayer,
} from '../../../../core/machines/stack/layers.ts';
import type { Quota } from '../../../../core/machines/limit/limiter-quota.ts';
import type { Layer } from '../../../../core/machines/stack/stack.ts';
import type { Scenario } from '../../../../core/scenario/scenario.ts';
import type { Knobs } from '../../../../core/trace/record.ts';
import { model } from '../../../../core/cast/zookeeper.ts';
import { networkKnobs, setOf, knobValue, callerOutcomes } from '../set.ts';
import { callKnobs, callLanes, stacked } from '../stacks.ts';

function before(knobs: Knobs, layers: (below: Layer) => Layer): Scenario {
  const actors = model({ limit: knobValue(knobs, 'limit'), serviceMs: knobValue(knobs, 'serviceMs') });
  return stacked(knobs, () => layers(endpointLayer('model')), { actors });
}

function atRate(knobs: Knobs, quota: (intervalMs: number, burst: number) => Quota): Scenario {
  const intervalMs = 1000 / knobValue(knobs, 'rate');
  const maxWaitMs = knobValue(knobs, 'waitMs');
  return before(knobs, (below) =>
    rateLimitLayer(below, { quota: quota(intervalMs, knobValue(knobs, 'burst')), maxWaitMs }),
  );
}

function adapted(knobs: Knobs, rule: LimitRule): Scenario {
  const start = knobValue(knobs, 'inside');
  const lowered = { ...rule, ...('min' in rule && { min: 1 }), start, max: 50 } as LimitRule;
  return before(knobs, (below) => adaptiveLimitLayer(below, { rule: lowered, queueLength: knobValue(knobs, 'queue') }));
}

export const limits = setOf({
  id: 'limits',
  title: 'Limits on the caller’s side',
  question: 'Make each call twice as slow. Which limit finds out by itself?',
  summary: 'Callers with a rate limit, a bulkhead or an adaptive limit of their own, and a model that throttles.',
  path: 'Overload',
  outcome: [callerOutcomes],
  figure: { lanes: callLanes },
  knobs: {
    ...callKnobs,
    perSecond: { ...callKnobs.perSecond, value: 12 },
    calls: { ...callKnobs.calls, value: 40 },
    atOnce: { ...callKnobs.atOnce, value: 8, max: 40 },
    limit: { label: 'The model serves at once', unit: 'calls', value: 6, min: 1, max: 100 },
    serviceMs: { label: 'One call takes', unit: 'ms', value: 500, min: 10, max: 10_000, step: 10 },
    rate: { label: 'Rate of each limiter', unit: '1/s', value: 3, min: 1, max: 100 },
    burst: { label: 'Saved up, or in one window', unit: 'calls', value: 3, min: 1, max: 100 },
    waitMs: { label: 'A call may wait for its turn', unit: 'ms', value: 2000, min: 0, max: 60_000, step: 100 },
    inside: { label: 'At once, or to begin with', unit: 'calls', value: 2, min: 1, max: 40 },
    queue: { label: 'So many may wait outside', unit: 'calls', value: 2, min: 0, max: 100 },
    ...networkKnobs,
  },
  turns: { serviceMs: (serviceMs) => [{ to: 'model', event: { type: 'slow', serviceMs } }] },
  variants: {
    none: {
      title: 'None',
      summary: 'Every call goes out at once.',
      scenario: (knobs) => before(knobs, (layer) => layer),
    },
    'fixed-window': {
      title: 'Fixed window',
      summary: 'So many in each window: up to twice that around a boundary.',
      scenario: (knobs) =>
        atRate(knobs, (intervalMs, quota) => ({ kind: 'fixedWindow', quota, windowMs: quota * intervalMs })),
    },
    'token-bucket': {
      title: 'Token bucket',
      summary: 'What is not used is saved, up to a bucket full.',
      scenario: (knobs) => atRate(knobs, (intervalMs, capacity) => ({ kind: 'tokenBucket', capacity, intervalMs })),
    },
    paced: {
      title: 'Paced',
      summary: 'The same distance between any two.',
      scenario: (knobs) => atRate(knobs, (intervalMs) => ({ kind: 'paced', intervalMs, toleranceMs: 0 })),
    },
    bulkhead: {
      title: 'Bulkhead',
      summary: 'So many at once; the next wait, or are turned away.',
      scenario: (knobs) => {
        const places = { maxConcurrent: knobValue(knobs, 'inside'), queueLength: knobValue(knobs, 'queue') };
        return before(knobs, (below) => bulkheadLayer(below, places));
      },
    },
    aimd: {
      title: 'AIMD',
      summary: 'One more for what goes well, a tenth less for what does not.',
      scenario: (knobs) => adapted(knobs, { ...aimd, timeoutMs: 2 * knobValue(knobs, 'serviceMs') } as LimitRule),
    },
    vegas: {
      title: 'Vegas',
      summary: 'By the queue that it reckons from the shortest time it has seen.',
      scenario: (knobs) => adapted(knobs, vegas),
    },
    gradient2: {
      title: 'Gradient2',
      summary: 'By the ratio of a long average of times to the latest.',
      scenario: (knobs) => adapted(knobs, gradient2),
    },
  },
});
