/** The exported presets. They validate their options, since a wrapper sees only their result. */

import * as v from 'valibot';
import * as breakers from '../../machines/breaker/libraries.ts';
import * as rules from '../../machines/breaker/rules.ts';
import * as budgets from '../../machines/retry/budget.ts';
import { corrected, type RetryPolicy } from '../../machines/retry/policy.ts';
import { ArgumentError } from '../wire/argument-error.ts';
import { checkOptions, oneOf, strictOptions, type EntriesOf } from '../wire/check-options.ts';
import {
  amount,
  breakerEntries,
  flag,
  fraction,
  openTime,
  optionals,
  positive,
  retryEntries,
} from './option-schemas.ts';

/** Returns Zootrope's own rules, which {@link circuitBreaker} and {@link withBreaker} use by default. */
export function breakerCorrected(options: rules.BreakerCorrectedOptions = {}): rules.BreakerRules {
  return correctedRules(checkOptions(strictOptions(breakerEntries), options, 'breakerCorrected: options'));
}

/**
 * The lessons' breaker knows how fast its service is, and tries again soon to keep their runs short. In production, a call
 * is slow only if the user says so, and a trial call may take minutes, as one to a language model does.
 */
export function correctedRules(valid: rules.BreakerCorrectedOptions): rules.BreakerRules {
  const { openForMs = { firstMs: 5000, factor: 2, maxMs: 60_000 }, slowMs } = valid;
  if (slowMs === undefined && valid.slowShare !== undefined)
    throw new ArgumentError('options.slowShare would have no effect; no call is slow unless you set slowMs');
  const chosen = rules.breakerCorrected({ deadlineMs: Math.max(10_000, slowMs ?? 0), ...valid, openForMs });
  if (slowMs === undefined) delete chosen.slowMs;
  if (!Number.isFinite(valid.deadlineMs ?? slowMs)) delete chosen.halfOpen.deadlineMs;
  return chosen;
}

/**
 * Returns a complete policy for {@link retryMachine}, with your changes. Its defaults are those of {@link retry},
 * except that `whenUnsure` is `ifIdempotent` and `retryOn` leaves out `error`. Here, unlike in a wrapper's options,
 * `undefined` removes a time limit.
 */
export function retryCorrected(changes: Partial<RetryPolicy> = {}): RetryPolicy {
  const valid = checkOptions(strictOptions(retryEntries), changes, 'retryCorrected: options');
  const set = Object.entries<unknown>(valid).filter(([name, value]) => value !== undefined || name.endsWith('Ms'));
  return { ...corrected, ...Object.fromEntries(set) };
}

function validating<Preset extends (options: never) => unknown>(
  name: string,
  preset: Preset,
  entries: EntriesOf<NonNullable<Parameters<Preset>[0]>> & v.ObjectEntries,
): Preset {
  return ((options: unknown = {}) =>
    preset(
      checkOptions(strictOptions<v.ObjectEntries>(entries), options, `${name}: options`) as never,
    )) as unknown as Preset;
}

const cockatiel = {
  halfOpenAfterMs: openTime,
  halfOpenSampling: v.optional(strictOptions({ calls: positive, threshold: fraction })),
};
/** Returns the rules of cockatiel 4's `ConsecutiveBreaker`, which opens after `threshold` failures in a row. */
export const cockatielConsecutive = validating('cockatielConsecutive', breakers.cockatielConsecutive, {
  threshold: amount,
  ...cockatiel,
});
/**
 * Returns the rules of cockatiel 4's `CountBreaker`, which opens when more than the fraction `threshold` of the last
 * `size` calls have failed. `minimumNumberOfCalls` is `size` by default.
 */
export const cockatielCount = validating('cockatielCount', breakers.cockatielCount, {
  threshold: fraction,
  size: positive,
  minimumNumberOfCalls: v.optional(amount),
  ...cockatiel,
});
/**
 * Returns the rules of cockatiel 4's `SamplingBreaker`, which opens when more than the fraction `threshold` of the
 * calls in `durationMs` have failed. It needs `minimumRps` calls a second before it can open, or by default five
 * failures a second.
 */
export const cockatielSampling = validating('cockatielSampling', breakers.cockatielSampling, {
  threshold: fraction,
  durationMs: positive,
  minimumRps: v.optional(amount),
  ...cockatiel,
});
/**
 * Returns the rules of opossum 10, whose breaker becomes half-open as soon as its open time is over. For opossum's
 * `timeout` and `capacity`, put {@link timeout} and {@link bulkhead} inside the breaker.
 */
export const opossum = validating(
  'opossum',
  breakers.opossum,
  optionals({
    resetTimeoutMs: amount,
    errorThresholdPercentage: amount,
    volumeThreshold: amount,
    rollingCountTimeoutMs: positive,
    rollingCountBuckets: positive,
  }),
);
/** Returns the rules of Resilience4j 2.3. */
export const resilience4j = validating(
  'resilience4j',
  breakers.resilience4j,
  optionals({
    slidingWindow: strictOptions({ type: oneOf('COUNT_BASED', 'TIME_BASED'), size: positive }),
    minimumNumberOfCalls: amount,
    failureRateThreshold: amount,
    slowCallRateThreshold: amount,
    slowCallDurationThresholdMs: amount,
    waitDurationInOpenStateMs: openTime,
    automaticTransitionFromOpenToHalfOpen: flag,
    permittedNumberOfCallsInHalfOpenState: positive,
    maxWaitDurationInHalfOpenStateMs: amount,
  }),
);

/**
 * Returns the retry quota of the AWS SDKs' standard mode, which has `capacity` tokens (500). A retry costs `retryCost`
 * (5), or `timeoutCost` (10) after a timeout. A retry that succeeds gets its tokens back, and any other success earns
 * `increment` (1).
 */
export const awsRetryQuota = validating(
  'awsRetryQuota',
  budgets.awsRetryQuota,
  optionals({ capacity: amount, retryCost: amount, timeoutCost: amount, increment: amount }),
);
/**
 * Returns the same quota under the SDKs' setting `AWS_NEW_RETRIES_2026`. Of the `capacity` (500), a retry costs
 * `retryCost` (14), or `throttlingCost` (5) if the service throttled the last attempt.
 */
export const awsRetryQuota2026 = validating(
  'awsRetryQuota2026',
  budgets.awsRetryQuota2026,
  optionals({ capacity: amount, retryCost: amount, throttlingCost: amount }),
);
/**
 * Returns Finagle's budget. It allows retries for the fraction `percentCanRetry` (0.2) of the calls in the last `ttlMs`
 * (10 s), and `minRetriesPerSec` (10) besides.
 */
export const finagleBudget = validating(
  'finagleBudget',
  budgets.finagleBudget,
  optionals({ ttlMs: positive, minRetriesPerSec: amount, percentCanRetry: amount }),
);
/**
 * Returns gRPC's retry throttling. A failure costs one token, and a success earns `tokenRatio` (0.1). There are no
 * retries while half of `maxTokens` (10) or fewer are left.
 */
export const grpcThrottling = validating(
  'grpcThrottling',
  budgets.grpcThrottling,
  optionals({ maxTokens: amount, tokenRatio: amount }),
);
/**
 * Returns the default budget, which allows retries for the fraction `ratio` (0.1) of the calls in the last `windowMs`
 * (120 s). It starts empty, so by default the first nine calls aren't retried.
 */
export const ratioBudget = validating(
  'ratioBudget',
  budgets.ratioBudget,
  optionals({ ratio: amount, windowMs: positive }),
);
