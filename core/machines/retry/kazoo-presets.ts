/** KazooRetry with kazoo's own option names and defaults, in seconds. */

import type { Backoff } from './backoff.ts';
import type { KazooRetryPolicy } from './kazoo-retry.ts';

/** KazooRetry of kazoo 2.8.0 and 2.11.0, which differ in how they count calls and not in how they wait. Seconds. */
export function kazooRetry({ delay = 0.1, backoff = 2, max_jitter = 0.4, max_delay = 60 } = {}): Backoff {
  return {
    kind: 'compounding',
    baseMs: delay * 1000,
    factor: backoff,
    spread: Math.max(0, Math.min(max_jitter, 1)),
    capMs: max_delay * 1000,
  };
}

export interface KazooRetryOptions {
  /** -1 for no limit. */
  max_tries?: number;
  delay?: number;
  backoff?: number;
  max_jitter?: number;
  max_delay?: number;
  ignore_expire?: boolean;
  deadline?: number;
}

/** Failures of the connection. A connection that was closed, and a wait given up by its caller, are not among them. */
const connectionErrors = ['ConnectionLoss', 'OperationTimeout', 'forceRetry'];

/** kazoo 2.8.0: `max_tries` counts the calls after the first, and the deadline goes by the wall clock. */
export function kazoo28(options: KazooRetryOptions = {}): KazooRetryPolicy {
  const { max_tries = 1 } = options;
  return { ...common(options), totalCalls: max_tries === -1 ? Infinity : max_tries + 1, deadlineClock: 'wall' };
}

/** kazoo 2.11.0: `max_tries` counts all calls, and the clock is monotonic. */
export function kazoo211(options: KazooRetryOptions = {}): KazooRetryPolicy {
  const { max_tries = 1 } = options;
  return { ...common(options), totalCalls: max_tries === -1 ? Infinity : max_tries, deadlineClock: 'monotonic' };
}

function common(options: KazooRetryOptions): Omit<KazooRetryPolicy, 'totalCalls' | 'deadlineClock'> {
  const { ignore_expire = true, deadline = Infinity } = options;
  return {
    backoff: kazooRetry(options),
    retryOn: ignore_expire ? [...connectionErrors, 'SessionExpired'] : connectionErrors,
    deadlineMs: deadline * 1000,
    interrupt: 'none',
  };
}
