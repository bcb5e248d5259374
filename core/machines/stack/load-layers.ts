/** The layers that decide how many calls go down. The wrappers import them from here, so as not to load the machines of layers.ts. */

import { adaptiveLimitMachine, type AdaptiveLimitInput } from '../limit/adaptive-limit.ts';
import { aimd } from '../limit/adaptive-limit-rules.ts';
import { bulkheadMachine, type BulkheadInput } from '../limit/bulkhead.ts';
import { hedgeDefaults, hedgeMachine, type HedgeInput } from '../calls/hedge.ts';
import { limiterPolicyMachine, type LimiterPolicyInput } from '../limit/limiter-policy.ts';
import { retryBudgetMachine, type RetryBudgetInput } from '../retry/budget-layer.ts';
import { ratioBudget } from '../retry/budget.ts';
import type { LayerOptions } from './call-layers.ts';
import type { Layer } from './stack.ts';

/** Goes between a retry and the layers below, and limits retries to a share of the calls: one in ten by default. */
export function retryBudgetLayer(below: Layer, options: LayerOptions<RetryBudgetInput> = {}): Layer {
  const input = { budget: ratioBudget(), counts: 'anything', ...options };
  return { name: 'budget', machine: retryBudgetMachine, input, kind: 'shared', clocked: true, below };
}

/** Limits concurrent calls. By default no call waits outside. */
export function bulkheadLayer(below: Layer, options: LayerOptions<BulkheadInput> & { maxConcurrent: number }): Layer {
  const input = { queueLength: 0, ...options };
  return { name: 'bulkhead', machine: bulkheadMachine, input, kind: 'shared', clocked: true, below };
}

/** Limits concurrent calls to a number that it learns from their outcomes. */
export function adaptiveLimitLayer(below: Layer, options: LayerOptions<AdaptiveLimitInput> = {}): Layer {
  const input = { rule: aimd, queueLength: 0, ...options };
  return { name: 'limit', machine: adaptiveLimitMachine, input, kind: 'shared', clocked: true, below };
}

export function rateLimitLayer(
  below: Layer,
  options: LayerOptions<LimiterPolicyInput> & Pick<LimiterPolicyInput, 'quota'>,
): Layer {
  return { name: 'limiter', machine: limiterPolicyMachine, input: options, kind: 'shared', clocked: true, below };
}

/** Makes a call once more when it is slow, and takes the first answer. */
export function hedgeLayer(below: Layer, options: LayerOptions<HedgeInput> = {}): Layer {
  const input = { ...hedgeDefaults, ...options };
  const spreads = input.totalCalls;
  return { name: 'hedge', machine: hedgeMachine, input, kind: 'perCall', clocked: true, spreads, below };
}
