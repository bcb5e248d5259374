/** Classifies what an HTTP client returns or throws. What it doesn't recognise is an `error`, which is retried and counted. */

import { isErrorResponse, responseOf, statusOf } from '../wire/http-response.ts';
import { meaningOf, type ErrorMeaning } from './policy-error.ts';

export function isFailedResponse(result: unknown): boolean {
  return isFailure(result, false);
}

/** Some clients throw for a 304, although it is the normal answer to a conditional read. */
export function isFailure(result: unknown, isThrown: boolean): boolean {
  if (typeof result !== 'object' || result === null) return isThrown;
  try {
    if (isThrown) return statusOf(result) !== 304;
    return isErrorResponse(result) || (!!responseOf(result).headers && errorOf(statusOf(result)) !== 'invalid');
  } catch {
    // A result can be anything, such as a proxy that refuses unknown fields.
    return isThrown;
  }
}

export function httpMeaningOf(answer: unknown): ErrorMeaning {
  const status = decisiveStatusOf(answer);
  if (!status || (status < 400 && hasBrokenBody(answer))) return { ...meaningWithoutStatus(answer), definite: false };
  const { headers } = responseOf(answer);
  const header = typeof headers?.get === 'function' ? headers.get('retry-after') : headers?.['retry-after'];
  const retryAfterMs = delayOf(String(header ?? ''));
  return { error: errorOf(status), definite: false, ...(retryAfterMs >= 0 && { retryAfterMs }) };
}

/**
 * The AWS SDK also reports throttling, timeouts and conflicts as 400, 403 or 409, under names that vary by service. So
 * its status blames the caller only if the request is known to be wrong.
 */
function decisiveStatusOf(answer: unknown): number | undefined {
  const status = statusOf(answer);
  const { $response, name } = Object(answer) as { $response?: object; name?: string };
  if (status === 403 && isGoogleRateLimit(answer)) return 429;
  if (responseOf(answer) !== $response || errorOf(status) !== 'invalid') return status;
  return status === 404 || /^(Validation|Serialization)(Exception|Error)$/.test(name ?? '') ? status : undefined;
}

function isGoogleRateLimit(answer: unknown): boolean {
  const body = responseOf(answer).data as { error?: { errors?: { reason?: string }[] } } | undefined;
  return /ratelimitexceeded$/i.test(String(body?.error?.errors?.[0]?.reason));
}

/** axios and got attach the response to an error that comes while they read its body, or follow its redirect. */
function hasBrokenBody(error: unknown): boolean {
  return meaningOf(error).error !== 'error' || /aborted|premature|terminated|timeout/i.test((error as Error).message);
}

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

function meaningWithoutStatus(error: unknown): ErrorMeaning {
  const own = meaningOf(error);
  if (!(error instanceof TypeError) || own.error === 'invalid') return own;
  const { message, cause } = error;
  const isMistake =
    cause instanceof Error
      ? /^(unknown scheme|bad port)$/.test(cause.message)
      : !cause && mistakeMessages.some((pattern) => pattern.test(message));
  return isMistake ? { error: 'invalid', definite: false } : meaningOf(cause);
}

/** For work that may or may not use HTTP, in wrappers and actors alike. A lower `status` could be a process's exit status. */
export function defaultMeaningOf(answer: unknown): ErrorMeaning {
  if (!(answer instanceof Error) && isFailedResponse(answer)) return httpMeaningOf(answer);
  const status = decisiveStatusOf(answer) ?? 0;
  const plain = meaningOf(answer);
  return status >= 300 ? { ...httpMeaningOf(answer), ...(plain.error !== 'error' && plain) } : plain;
}

function errorOf(status = 200): string {
  if (status === 408) return 'timeout';
  if (status === 429) return 'throttled';
  return status >= 500 ? 'unavailable' : 'invalid';
}

/** @returns NaN unless it is a number of seconds or a date (RFC 9110). Dates are in GMT, even in the form that doesn't say so. */
function delayOf(retryAfter: string): number {
  // A proxy and its service may both set the header. The comma after a weekday separates no values.
  const values = retryAfter.split(/(?<![a-z]{3}(?<!GMT)), */i);
  if (values.length > 1) return Math.max(...values.map(delayOf));
  if (/^\d+(\.\d+)?$/.test(retryAfter)) return Number(retryAfter) * 1000;
  return Date.parse(retryAfter.replace(/:\d\d \d{4}$/, '$& GMT')) - Date.now();
}
