/** The exported presets. They validate their options, since a wrapper sees only their result. */

import * as breakers from '../../machines/breaker/libraries.ts';
import * as rules from '../../machines/breaker/rules.ts';
import * as budgets from '../../machines/retry/budget.ts';
import { corrected, type RetryPolicy } from '../../machines/retry/policy.ts';
import { breakerChanges, numbers, openTime, positive, stackShape, wrapperShapes } from './option-shapes.ts';
import { either, optional, validShape } from './valid-shape.ts';

/** Existing programs rely on a breaker that stays open for up to a minute. The lessons' breaker retries sooner. */
export function breakerCorrected(options: rules.BreakerCorrectedOptions = {}): rules.BreakerRules {
  const valid = validShape(options, { ...breakerChanges, ...stackShape }, 'breakerCorrected: options');
  const { openForMs = { firstMs: 5000, factor: 2, maxMs: 60_000 } } = valid;
  return rules.breakerCorrected({ ...valid, openForMs });
}

/** A policy for `retryMachine`: by default three calls with full jitter, within 30 s. `undefined` removes a time limit. */
export function retryCorrected(changes: Partial<RetryPolicy> = {}): RetryPolicy {
  const valid = validShape(changes, { ...wrapperShapes.retry, ...stackShape }, 'retryCorrected: options');
  const set = Object.entries<unknown>(valid).filter(([name, value]) => value !== undefined || name.endsWith('Ms'));
  return { ...corrected, ...Object.fromEntries(set) };
}

function validating<Preset extends (options: never) => unknown>(preset: Preset, shape: object): Preset {
  return ((options: unknown = {}) => preset(validShape(options, shape, 'options') as never)) as unknown as Preset;
}

const sampling = optional({ halfOpenSampling: { calls: positive, threshold: 0 } });
const cockatiel = { threshold: 0, halfOpenAfterMs: openTime, ...sampling };
export const cockatielConsecutive = validating(breakers.cockatielConsecutive, cockatiel);
export const cockatielCount = validating(breakers.cockatielCount, {
  ...cockatiel,
  size: positive,
  ...numbers('minimumNumberOfCalls'),
});
export const cockatielSampling = validating(breakers.cockatielSampling, {
  ...cockatiel,
  durationMs: positive,
  ...numbers('minimumRps'),
});
export const opossum = validating(breakers.opossum, {
  ...numbers('errorThresholdPercentage', 'volumeThreshold'),
  ...optional({ resetTimeoutMs: openTime, rollingCountTimeoutMs: positive, rollingCountBuckets: positive }),
});
export const resilience4j = validating(breakers.resilience4j, {
  ...numbers('minimumNumberOfCalls', 'failureRateThreshold', 'slowCallRateThreshold', 'slowCallDurationThresholdMs'),
  ...optional({
    slidingWindow: { type: either('COUNT_BASED', 'TIME_BASED'), size: positive },
    waitDurationInOpenStateMs: openTime,
    automaticTransitionFromOpenToHalfOpen: true,
    permittedNumberOfCallsInHalfOpenState: positive,
    maxWaitDurationInHalfOpenStateMs: 0,
  }),
});

const aws = ['capacity', 'retryCost'];
export const awsRetryQuota = validating(budgets.awsRetryQuota, numbers(...aws, 'timeoutCost', 'increment'));
export const awsRetryQuota2026 = validating(budgets.awsRetryQuota2026, numbers(...aws, 'throttlingCost'));
export const finagleBudget = validating(budgets.finagleBudget, numbers('ttlMs', 'minRetriesPerSec', 'percentCanRetry'));
export const grpcThrottling = validating(budgets.grpcThrottling, numbers('maxTokens', 'tokenRatio'));
export const ratioBudget = validating(budgets.ratioBudget, numbers('ratio', 'windowMs'));
