import type { Backoff } from './backoff.ts';

/** Which failures are retried, how often, and with what delays and deadline. */
export interface RetryPolicy {
  /** Including the first, so 1 means no retry. May be Infinity. Libraries differ in what they count, hence the name. */
  totalCalls: number;
  backoff: Backoff;
  /** The timeout of each attempt, which may still have taken effect. If absent: 10 s in a wrapper, no limit in the machine. */
  tryTimeoutMs?: number;
  /** For all attempts and waits together. The caller's deadline applies if it is sooner. */
  deadlineMs?: number;
  /** Whether the caller's deadline applies and is passed on. */
  callersDeadline: 'kept' | 'ignored';
  retryOn: 'anything' | readonly string[];
  /** Whether a call that may have taken effect is always retried, or only if it is idempotent or has a key. */
  whenUnsure: 'always' | 'ifIdempotent';
  /** Whether the server's Retry-After is ignored, used `instead` of the next wait, or `added` to it. */
  retryAfter: 'ignored' | 'instead' | 'added';
  /** The error to report after the last attempt, which hides the cause. By default, the last failure is reported. */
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
