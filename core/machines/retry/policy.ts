import type { Backoff } from './backoff.ts';

/**
 * Says which failures are retried, how often, and within what time. The defaults are those of {@link retry} and
 * {@link withRetry}. The bare machine has no defaults, and treats a missing time limit as no limit.
 */
export interface RetryPolicy {
  /**
   * The number of attempts including the first, so 1 means no retry.
   * @default 3
   */
  totalCalls: number;
  /**
   * Sets the waits between attempts. The default is
   * `{ kind: 'exponential', baseMs: 1000, factor: 2, windowCapMs: 10_000, jitter: 'full' }`, which waits up to 1 s,
   * then up to 2 s, and never more than 10 s.
   *
   * | `kind` | fields | the wait |
   * | --- | --- | --- |
   * | `none` | | is 0 |
   * | `fixed` | `baseMs` | is constant |
   * | `linear` | `baseMs`, `incrementMs` | grows by the increment |
   * | `exponential` | `baseMs`, `factor` | grows by the factor |
   * | `listed` | `delaysMs` | is each in turn, and the last repeats |
   * | `decorrelated` | `baseMs`, `factor`, `capMs` | is random, from the base to `factor` times the last wait |
   * | `smooth` | `medianMs`, `factor`, `capMs` | is random and grows, as in the .NET library Polly |
   * | `compounding` | `baseMs`, `factor`, `spread`, `capMs` | is `factor` times the last, up to `capMs`, then varied by the fraction `spread` |
   *
   * `fixed`, `linear` and `exponential` take further fields, which apply in this order:
   *
   * - `windowCapMs` and `floorMs` set the wait's maximum and minimum.
   * - `jitter` makes the wait random, so that clients that failed together don't retry together. `'full'` picks a time
   *   between `floorMs` (or 0) and the wait, and `'equal'` between half and all of it. `{ plusMs }` adds up to that
   *   much, `{ times: [from, to] }` multiplies by a number in that range, and `{ stepMs }` picks a multiple of the step
   *   below the wait. The default is `'none'`.
   * - `round` is `'down'` or `'nearest'`, for whole milliseconds.
   * - `capMs` sets the final maximum.
   */
  backoff: Backoff;
  /**
   * The time limit for each attempt.
   * @default 10 s
   */
  tryTimeoutMs?: number;
  /**
   * The time limit for all attempts and waits together.
   * @default 30 s, or `tryTimeoutMs` if that is longer
   */
  deadlineMs?: number;
  /**
   * Whether a call's `leftMs` applies, and is passed on.
   * @default `kept`
   */
  callersDeadline: 'kept' | 'ignored';
  /**
   * The classes of error to retry, as {@link ErrorMeaning} names them.
   * @default `timeout`, `throttled`, `refused`, `reset`, `full`, `shed`, `unavailable` and `error`
   */
  retryOn: 'anything' | readonly string[];
  /**
   * Whether an attempt that may have taken effect is always repeated, or only if the call is idempotent or has a key.
   * Without this option, an ordinary error that the work throws is retried too, but not a timeout, a network error or
   * an HTTP status, because those may follow a write.
   */
  whenUnsure: 'always' | 'ifIdempotent';
  /**
   * Whether the delay that a server asks for is ignored, used instead of the next wait, or added to it.
   * @default `added`
   */
  retryAfter: 'ignored' | 'instead' | 'added';
  /** A class of error to report after the last attempt, in place of that attempt's own error. */
  exhaustedAs?: string;
}

/** Failures that aren't the request's fault. `overBudget` and `rejected` are left out, because they mean stop. */
export const transientErrors: readonly string[] = [
  'timeout',
  'throttled',
  'refused',
  'reset',
  'full',
  'shed',
  'unavailable',
];

/**
 * tenacity as the source configures it: three calls, waits of one second and two, whatever the failure, whatever the call.
 *
 * Source: "Distributed Systems: Hard Lessons from Production"; tenacity 9.1.4, `stop_after_attempt`, `wait_exponential`.
 */
export const asWritten: RetryPolicy = {
  totalCalls: 3,
  backoff: { kind: 'exponential', baseMs: 1000, factor: 2, floorMs: 1000, windowCapMs: 10_000 },
  callersDeadline: 'ignored',
  retryOn: 'anything',
  whenUnsure: 'always',
  retryAfter: 'ignored',
  exhaustedAs: 'retryError',
};

/** The same three calls, spread by full jitter and bounded in all; to be stacked on a retry budget. */
export const corrected: RetryPolicy = {
  totalCalls: 3,
  backoff: { kind: 'exponential', baseMs: 1000, factor: 2, windowCapMs: 10_000, jitter: 'full' },
  tryTimeoutMs: 10_000,
  deadlineMs: 30_000,
  callersDeadline: 'kept',
  retryOn: transientErrors,
  whenUnsure: 'ifIdempotent',
  retryAfter: 'added',
};
