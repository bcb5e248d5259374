/** Classifies what a function or an HTTP client returns or throws. */

import type { Failure } from '../../machines/calls/layer.ts';
import { ArgumentError } from '../wire/argument-error.ts';
import { isErrorResponse, responseOf, statusOf } from '../wire/http-response.ts';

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
 * | the type `ReferenceError`, or the wording of a request that can't be sent, such as a malformed URL | `invalid` |
 * | anything else | `error` |
 *
 * A `TypeError`, which `fetch` throws, has the class of its `cause`.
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

export function isFailure(answer: unknown, isThrown: boolean): boolean {
  if (typeof answer !== 'object' || answer === null) return isThrown;
  try {
    if (isThrown) return statusOf(answer) !== 304;
    return isErrorResponse(answer) || (!!responseOf(answer).headers && classOfStatus(statusOf(answer)) !== 'invalid');
  } catch {
    // An answer can be anything, such as a proxy that refuses unknown fields.
    return isThrown;
  }
}

export function defaultMeaningOf(answer: unknown): ErrorMeaning {
  const { error, definite, retryAfterMs: stated } = Object(answer) as Record<string, unknown>;
  const { headers } = responseOf(answer);
  const header = typeof headers?.get === 'function' ? headers.get('retry-after') : headers?.['retry-after'];
  const retryAfterMs = typeof stated === 'number' ? stated : delayOf(String(header ?? ''));
  const isStated = typeof error === 'string' && typeof definite === 'boolean';
  const meaning = isStated ? { error, definite } : { error: classOf(answer), definite: false };
  return retryAfterMs >= 0 || typeof stated === 'number' ? { ...meaning, retryAfterMs } : meaning;
}

export function classOf(answer: unknown): string {
  const status = decisiveStatusOf(answer) ?? 0;
  if (status >= 400) return classOfStatus(status);
  const { code, name, message, cause } = Object(answer) as Error & { code?: unknown };
  if (name === 'TimeoutError' || name === 'AbortError') return 'timeout';
  if (isMistake(answer) || isMistake(cause)) return 'invalid';
  if (answer instanceof TypeError && cause) return classOf(cause);
  // A number below 300 may be a process's exit status. axios and got also attach a response whose body has broken off.
  const isAnswered = status >= 300 || (status >= 200 && responseOf(answer).headers);
  const otherwise = isAnswered && !/aborted|premature|terminated|timeout/i.test(message) ? 'invalid' : 'error';
  return systemErrors[String(code)] ?? otherwise;
}

function classOfStatus(status = 200): string {
  if (status === 408) return 'timeout';
  if (status === 429) return 'throttled';
  return status >= 500 ? 'unavailable' : 'invalid';
}

/** Google and the AWS SDK report throttling under statuses that otherwise blame the caller. */
function decisiveStatusOf(answer: unknown): number | undefined {
  const status = statusOf(answer);
  const body = (status === 403 && answer instanceof Error ? responseOf(answer).data : {}) as
    | { error?: { errors?: { reason?: string }[] } }
    | undefined;
  if (/ratelimitexceeded$/i.test(String(body?.error?.errors?.[0]?.reason))) return 429;
  const { $response, name } = Object(answer) as { $response?: object; name?: string };
  if (responseOf(answer) !== $response || classOfStatus(status) !== 'invalid') return status;
  return status === 404 || /^(Validation|Serialization)(Exception|Error)$/.test(name ?? '') ? status : undefined;
}

/** How Node and its HTTP clients report a request that can't be sent as it is. */
const mistakeCodes =
  /^(ERR_(INVALID_(URL|PROTOCOL|CHAR|HTTP_TOKEN)|UNSUPPORTED_PROTOCOL|BAD_OPTION)|UND_ERR_(INVALID_ARG|NOT_SUPPORTED|REQ_CONTENT_LENGTH))/;

/** `fetch` throws a TypeError both for a wrong argument and for a network error. Often only the wording differs. */
const mistakeMessages = [
  // The function that refused its arguments.
  /^Failed to (execute|construct) '(fetch|Request|Headers|URL)'|^(\w+\.fetch|(Request|Headers|URL)( constructor|\.\w+)|RequestInit):/,
  // The URL.
  /parse URL|(invalid|not a valid|only absolute) URL|URL (is not valid|scheme)|parsed as a URL|only HTTP\(S\)/i,
  /(includes|embedded) credentials|unescaped characters/i,
  // The method and the headers.
  /valid HTTP (method|token)|method is (unsupported|forbidden)|invalid header|header .* invalid value|for header "|to a ByteString/i,
  // The body.
  /cannot have (a )?body|body not allowed|Request object that has already been used|disturbed or locked|^unusable$/i,
];

function isMistake(error: unknown): boolean {
  if (error instanceof ReferenceError || error instanceof ArgumentError) return true;
  const { code, message, cause } = Object(error) as Error & { code?: unknown };
  if (mistakeCodes.test(String(code)) || /^(unknown scheme|bad port)$/.test(message)) return true;
  return error instanceof TypeError && !cause && mistakeMessages.some((pattern) => pattern.test(message));
}

/** @returns NaN unless it is a number of seconds or a date (RFC 9110). Dates are in GMT, even in the form that doesn't say so. */
function delayOf(retryAfter: string): number {
  // A proxy and its service may both set the header. The comma after a weekday separates no values.
  const values = retryAfter.split(/(?<![a-z]{3}(?<!GMT)), */i);
  if (values.length > 1) return Math.max(...values.map(delayOf));
  if (/^\d+(\.\d+)?$/.test(retryAfter)) return Number(retryAfter) * 1000;
  return Date.parse(retryAfter.replace(/:\d\d \d{4}$/, '$& GMT')) - Date.now();
}
