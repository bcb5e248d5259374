/** Ways to protect a service from overload: a rate limit, a concurrency limit, or an adaptive limit. */

import { count, ms } from '../../../kit/knobs.ts';
import { aimd, gradient2, vegas, type LimitRule } from '../../../../core/machines/limit/adaptive-limit-rules.ts';
import {
  adaptiveLimitLayer,
  bulkheadLayer,
  endpointLayer,
  rateLimitLayer,
} from '../../../../core/machines/stack/layers.ts';
import type { Quota } from '../../../../core/machines/limit/limiter-quota.ts';
import type { Layer } from '../../../../core/machines/stack/stack.ts';
import type { Scenario } from '../../../../core/simulator/scenario/scenario.ts';
import { model } from '../../../../core/simulator/cast/zookeeper.ts';
import { networkKnobs, setOf, callerOutcomes } from '../set.ts';
import { callKnobs, callLanes, stacked } from '../stacks.ts';

const knobs = {
  ...callKnobs,
  perSecond: { ...callKnobs.perSecond, value: 12 },
  calls: { ...callKnobs.calls, value: 40 },
  atOnce: { ...callKnobs.atOnce, value: 8, max: 40 },
  limit: count('The model serves at once', 6, { min: 1, max: 100 }, 'calls'),
  serviceMs: ms('One call takes', 500, { min: 10, max: 10_000, step: 10 }),
  rate: count('Rate of each limiter', 3, { min: 1, max: 100 }, '1/s'),
  burst: count('Saved up, or in one window', 3, { min: 1, max: 100 }, 'calls'),
  waitMs: ms('A call may wait for its turn', 2000, { min: 0, max: 60_000, step: 100 }),
  inside: count('At once, or to begin with', 2, { min: 1, max: 40 }, 'calls'),
  queue: count('So many may wait outside', 2, { min: 0, max: 100 }, 'calls'),
  ...networkKnobs,
};
type Knobs = Readonly<Record<keyof typeof knobs, number>>;

function before(knobs: Knobs, layers: (below: Layer) => Layer): Scenario {
  const { limit, serviceMs } = knobs;
  return stacked(knobs, () => layers(endpointLayer('model')), model({ limit, serviceMs }));
}

function atRate(knobs: Knobs, quota: (intervalMs: number, burst: number) => Quota): Scenario {
  const { rate, burst, waitMs } = knobs;
  return before(knobs, (below) => rateLimitLayer(below, { quota: quota(1000 / rate, burst), maxWaitMs: waitMs }));
}

function adapted(knobs: Knobs, rule: LimitRule): Scenario {
  const lowered = { ...rule, ...('min' in rule && { min: 1 }), start: knobs.inside, max: 50 } as LimitRule;
  return before(knobs, (below) => adaptiveLimitLayer(below, { rule: lowered, queueLength: knobs.queue }));
}

export const limits = setOf({
  id: 'limits',
  title: 'Limits on the caller’s side',
  question: 'Make each call twice as slow. Which limit finds out by itself?',
  summary: 'Callers with a rate limit, a bulkhead or an adaptive limit of their own, and a model that throttles.',
  path: 'Overload',
  outcome: [callerOutcomes],
  figure: { lanes: callLanes },
  knobs,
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
      scenario: (knobs) =>
        before(knobs, (below) => bulkheadLayer(below, { maxConcurrent: knobs.inside, queueLength: knobs.queue })),
    },
    aimd: {
      title: 'AIMD',
      summary: 'One more for what goes well, a tenth less for what does not.',
      scenario: (knobs) => adapted(knobs, { ...aimd, timeoutMs: 2 * knobs.serviceMs } as LimitRule),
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
