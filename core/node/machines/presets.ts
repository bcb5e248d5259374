/** The exported presets. They validate their options, since a wrapper sees only their result. */

import * as breakers from '../../machines/breaker/libraries.ts';
import * as rules from '../../machines/breaker/rules.ts';
import * as budgets from '../../machines/retry/budget.ts';
import { corrected, type RetryPolicy } from '../../machines/retry/policy.ts';
import { warnOfIgnoredPresetOptions } from './ignored-options.ts';
import {
  amount,
  breakerChanges,
  fraction,
  numbers,
  openTime,
  positive,
  sharedNames,
  wrapperShapes,
} from './option-shapes.ts';
import type { Matching } from './shape-of.ts';
import { either, looseFields, optional, validSettings, validShape, type OptionCheck } from './valid-shape.ts';

/** Rules for `breakerMachine` or `circuitBreaker`: by default it opens when half of the calls in 10 s fail or are slow. */
export function breakerCorrected(options: rules.BreakerCorrectedOptions = {}): rules.BreakerRules {
  warnOfIgnoredPresetOptions(options, Object.keys(breakerChanges));
  return correctedRules(validSettings(options, breakerChanges, 'breakerCorrected: options', sharedNames));
}

/** Existing programs rely on a breaker that stays open for up to a minute. The lessons' breaker retries sooner. */
export function correctedRules(valid: rules.BreakerCorrectedOptions): rules.BreakerRules {
  const { openForMs = { firstMs: 5000, factor: 2, maxMs: 60_000 } } = valid;
  return rules.breakerCorrected({ ...valid, openForMs });
}

/** A policy for `retryMachine`: by default three calls with full jitter, within 30 s. `undefined` removes a time limit. */
export function retryCorrected(changes: Partial<RetryPolicy> = {}): RetryPolicy {
  const valid = validSettings(
    (changes as object | null) ?? {},
    wrapperShapes.retry,
    'retryCorrected: options',
    sharedNames,
  );
  const set = Object.entries<unknown>({ ...changes, ...valid }).filter(
    ([name, value]) => value !== undefined || name.endsWith('Ms'),
  );
  return { ...corrected, ...Object.fromEntries(set) };
}

function validating<Preset extends (options: never) => unknown, const Shape extends Record<string, unknown>>(
  preset: Preset,
  shape: Shape & Matching<Parameters<Preset>[0], Shape>,
): Preset {
  const read = (options: unknown) => {
    warnOfIgnoredPresetOptions(options, Object.keys(shape));
    return validSettings(options, shape, "a preset's options", sharedNames);
  };
  return ((options: unknown = {}) => preset(read(options) as never)) as unknown as Preset;
}

const sampling = optional({ halfOpenSampling: looseFields({ calls: either(amount, undefined), threshold: 0 }) });
const cockatiel = { threshold: 0, halfOpenAfterMs: openTime, ...sampling };
export const cockatielConsecutive = validating(breakers.cockatielConsecutive, cockatiel);
export const cockatielCount = validating(breakers.cockatielCount, {
  ...cockatiel,
  threshold: fraction,
  size: positive,
  ...numbers('minimumNumberOfCalls'),
});
export const cockatielSampling = validating(breakers.cockatielSampling, {
  ...cockatiel,
  threshold: fraction,
  durationMs: positive,
  ...numbers('minimumRps'),
});
/** Its type is a number, but a growing time works too. */
const resetTimeout: OptionCheck = (value, what) => validShape(value, openTime, what);
export const opossum = validating(breakers.opossum, {
  ...numbers('errorThresholdPercentage', 'volumeThreshold'),
  ...optional({ resetTimeoutMs: resetTimeout, rollingCountTimeoutMs: positive, rollingCountBuckets: positive }),
});
export const resilience4j = validating(breakers.resilience4j, {
  ...numbers('minimumNumberOfCalls', 'failureRateThreshold', 'slowCallRateThreshold', 'slowCallDurationThresholdMs'),
  ...optional({
    slidingWindow: looseFields({ type: either('COUNT_BASED', 'TIME_BASED'), size: positive }),
    waitDurationInOpenStateMs: openTime,
    automaticTransitionFromOpenToHalfOpen: true,
    permittedNumberOfCallsInHalfOpenState: amount,
    maxWaitDurationInHalfOpenStateMs: 0,
  }),
});

const aws = ['capacity', 'retryCost'] as const;
export const awsRetryQuota = validating(budgets.awsRetryQuota, numbers(...aws, 'timeoutCost', 'increment'));
export const awsRetryQuota2026 = validating(budgets.awsRetryQuota2026, numbers(...aws, 'throttlingCost'));
export const finagleBudget = validating(budgets.finagleBudget, numbers('ttlMs', 'minRetriesPerSec', 'percentCanRetry'));
export const grpcThrottling = validating(budgets.grpcThrottling, numbers('maxTokens', 'tokenRatio'));
export const ratioBudget = validating(budgets.ratioBudget, numbers('ratio', 'windowMs'));
