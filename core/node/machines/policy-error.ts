import type { Failure } from '../../machines/calls/layer.ts';
import { ArgumentError } from '../wire/argument-error.ts';
import { statusOf } from '../wire/http-response.ts';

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

/**
 * What an error says about its call. `meaningOf` returns one. Without `meaningOf`, an error that has its own `error` and
 * `definite` is taken at its word. Any other error is not `definite`, and gets one of these classes:
 *
 * | the error has | class |
 * | --- | --- |
 * | `status` 429, or Google's 403 for a rate limit | `throttled` |
 * | `status` 408, `code` `ETIMEDOUT`, or `name` `TimeoutError` or `AbortError` | `timeout` |
 * | any other `status` from 300 to 499 | `invalid` |
 * | `status` 500 or above | `unavailable` |
 * | `code` `ECONNREFUSED`, `ENOTFOUND` or `EAI_AGAIN` | `refused` |
 * | `code` `ECONNRESET` or `EPIPE` | `reset` |
 * | the type `ReferenceError`, or a code such as `ERR_INVALID_URL` for a request that can't be sent | `invalid` |
 * | anything else, such as a network code only in `cause` | `error` |
 *
 * A returned response with the status 408, 429 or 5xx is a failure too, and so is `Response.error()`. A thrown 304 is no
 * failure: it reaches the caller, and the wrappers count it as a success.
 *
 * The AWS SDK reports throttling as a 400 or 403, so its 4xx errors have the class `error`. Only its 404, and its
 * validation and serialization errors, are `invalid`.
 */
export type ErrorMeaning = Pick<Failure, 'error' | 'definite' | 'retryAfterMs'>;

const systemErrors: Record<string, string> = {
  ECONNREFUSED: 'refused',
  ENOTFOUND: 'refused',
  EAI_AGAIN: 'refused',
  ECONNRESET: 'reset',
  EPIPE: 'reset',
  ETIMEDOUT: 'timeout',
};

/** How Node and its HTTP clients report a request that can't be sent as it is. */
const mistakeCodes =
  /^(ERR_(INVALID_(URL|PROTOCOL|CHAR|HTTP_TOKEN)|UNSUPPORTED_PROTOCOL|BAD_OPTION)|UND_ERR_(INVALID_ARG|NOT_SUPPORTED|REQ_CONTENT_LENGTH))/;

function isMistake(error: unknown): boolean {
  if (error instanceof ReferenceError || error instanceof ArgumentError) return true;
  return mistakeCodes.test(String((error as { code?: string } | undefined)?.code));
}

/** Classifies by Node's error codes, HTTP 429 and 503, timeouts, aborts and clear programming errors; anything else is `error`. */
export function meaningOf(thrown: unknown): ErrorMeaning {
  if (typeof thrown !== 'object' || thrown === null) return { error: 'error', definite: false };
  const { error, definite, retryAfterMs, code, name } = thrown as Record<string, unknown>;
  const status = statusOf(thrown);
  const later = typeof retryAfterMs === 'number' ? { retryAfterMs } : {};
  if (typeof error === 'string' && typeof definite === 'boolean') return { error, definite, ...later };
  if (status === 429) return { error: 'throttled', definite: false, ...later };
  if (status === 503) return { error: 'unavailable', definite: false, ...later };
  if (name === 'TimeoutError' || name === 'AbortError') return { error: 'timeout', definite: false };
  if (isMistake(thrown) || isMistake((thrown as Error).cause)) return { error: 'invalid', definite: false };
  return { error: systemErrors[String(code)] ?? 'error', definite: false };
}
