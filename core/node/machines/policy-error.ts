import type { Failure } from '../../machines/calls/layer.ts';

const reasons: Record<string, string> = {
  rejected: 'the circuit breaker is open',
  full: 'there are too many calls at once',
  shed: 'it could not have finished before its deadline',
  timeout: 'it took too long',
  throttled: 'the rate limit was reached',
  overBudget: 'the retry budget is used up',
  cancelled: 'the caller is no longer waiting',
};

export function openForSlowness(slowMs: number): string {
  return `${reasons['rejected']}, because too many calls were slow (slowMs is ${slowMs})`;
}

/**
 * The error of a call that a wrapper or a lock ended. Your function's own errors reach the caller unchanged.
 *
 * | `error` | cause |
 * | --- | --- |
 * | `rejected` | The breaker is open. The message names `slowMs` if slow calls opened it. |
 * | `timeout` | The call took too long. The message names the option that limited it. |
 * | `full` | There are too many calls at once. |
 * | `shed` | The call couldn't have finished before its deadline. |
 * | `throttled` | The rate limit was reached. |
 * | `overBudget` | The retry budget is used up. A `retry` around the budget reports your function's last error instead. |
 * | `cancelled` | The caller is no longer waiting. |
 * | `unavailable` | A repeated HTTP write collided with an earlier attempt. |
 */
export class PolicyError extends Error {
  override readonly name = 'PolicyError';
  /** The reason, from the table above or from that of {@link withLock}. */
  readonly error: string;
  /** True if the call certainly had no effect, and false if it may have had one. */
  readonly definite: boolean;
  /** How long to wait before retrying, if that is known. */
  readonly retryAfterMs: number | undefined;

  constructor({ error, definite, retryAfterMs }: Omit<Failure, 'type'>, reason = reasons[error] ?? 'the call failed') {
    super(`${error}: ${reason}`);
    this.error = error;
    this.definite = definite;
    this.retryAfterMs = retryAfterMs;
  }
}

/** The reason with which a function's signal is aborted. */
export function cancelled(): PolicyError {
  return new PolicyError({ error: 'cancelled', definite: false });
}
