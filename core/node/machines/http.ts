/** What HTTP requests and responses mean to the wrappers. Source: RFC 9110, "Idempotent Methods" and "Retry-After". */

import { validFunction } from '../client/valid-options.ts';
import { meaningOf, type ErrorMeaning } from './policy-error.ts';
import type { CallOptions, Prepare, PreparedCall } from './work.ts';

type Send = (...args: unknown[]) => unknown;

/** The functions that `http` made, and the wrappers around them. */
export const httpCalls = new WeakMap<object, Prepare>();

/** Exists only as a type, from which `withRetry(http(fetch))` infers its input and output. */
export interface HttpWork<Input, Output> {
  readonly '~http': (input: Input) => Output;
}

/**
 * Makes the wrappers around it follow HTTP's rules: `retry(circuitBreaker(http(fetch)))`.
 *
 * @param send `fetch`, or a function with the same parameters. It may throw errors that have a `response` or a `status`.
 */
export function http<Args extends unknown[], Result>(
  send: (...args: Args) => Result,
): typeof send & HttpWork<Args[0], Awaited<Result>> {
  validFunction(send, 'the argument of http');
  const marked = (...args: Args): Result => send(...args);
  httpCalls.set(marked, (args, options) => prepareRequest(send as Send, args, options));
  return marked as never;
}

function prepareRequest(send: Send, [input, given, ...rest]: unknown[], options: CallOptions): PreparedCall {
  const request = input instanceof Request ? input : undefined;
  // Copied, because the caller may change them for its next request while this one waits.
  const url = input instanceof URL ? new URL(input) : input;
  const init: RequestInit = { ...(given as RequestInit | undefined) };
  if (init.headers) init.headers = Symbol.iterator in init.headers ? new Headers(init.headers) : { ...init.headers };
  // Any `init` would reset these.
  const referrer = request && { referrer: request.referrer, referrerPolicy: request.referrerPolicy };
  const signals = [options.signal, init.signal === undefined ? request?.signal : init.signal].filter(
    (signal) => !!signal,
  );
  const { key, idempotent = key !== undefined || isIdempotent(input, init), ...others } = options;
  const isStream = init.body instanceof ReadableStream || Symbol.asyncIterator in Object(init.body);
  return {
    options: { ...others, idempotent: idempotent && !isStream, signal: AbortSignal.any(signals) },
    attempt(context) {
      const { signal, connected } = context();
      // fetch doesn't say when it has connected, so no timeout may conclude that nothing was sent.
      connected();
      const copy = request && request.body !== null ? request.clone() : url;
      return send(copy, { ...referrer, ...init, signal: AbortSignal.any([signal, ...signals]) }, ...rest);
    },
    ...responseRules,
  };
}

export const responseRules = {
  isFailure: (result: unknown) => !!responseOf(result).headers && errorOf(responseOf(result).status) !== 'invalid',
  discard(answer: unknown): void {
    const { body } = responseOf(answer);
    // Rejects if the body has failed or is being read, and then there is nothing to free.
    if (body instanceof ReadableStream) body.cancel().catch(() => {});
  },
};

function isIdempotent(input: unknown, init: RequestInit): boolean {
  const request = typeof input === 'string' || input instanceof URL ? { method: 'GET' } : input;
  const { method, headers } = (request ?? {}) as RequestInit;
  if (/^(GET|HEAD|PUT|DELETE|OPTIONS)$/i.test(init.method ?? method ?? '')) return true;
  const sent = new Headers(init.headers ?? headers);
  // An unset variable becomes the text "undefined".
  return !['', 'undefined', 'null'].includes(sent.get('idempotency-key') ?? sent.get('x-idempotency-key') ?? '');
}

/** No failure is `definite`, not even a refused connection: it may follow a redirect from a POST that took effect. */
export function httpMeaningOf(answer: unknown): ErrorMeaning {
  const { statusCode, status = statusCode, headers } = responseOf(answer);
  if (!status) return { ...meaningOf(answer instanceof TypeError ? answer.cause : answer), definite: false };
  const header = typeof headers?.get === 'function' ? headers.get('retry-after') : headers?.['retry-after'];
  const retryAfterMs = delayOf(header ?? '');
  return { error: errorOf(status), definite: false, ...(retryAfterMs >= 0 && { retryAfterMs }) };
}

/** For work that may or may not use HTTP. A lower `status` could be a process's exit status. */
export function mixedMeaningOf(answer: unknown): ErrorMeaning {
  const { statusCode = 0, status = statusCode } = responseOf(answer);
  const plain = meaningOf(answer);
  return status >= 400 ? { ...httpMeaningOf(answer), ...(plain.error !== 'error' && plain) } : plain;
}

function errorOf(status = 200): string {
  if (status === 408) return 'timeout';
  if (status === 429) return 'throttled';
  return status >= 500 ? 'unavailable' : 'invalid';
}

/** @returns NaN unless it is a number of seconds or a date. Dates are in GMT, even in the form that doesn't say so. */
function delayOf(retryAfter: string): number {
  if (/^\d+(\.\d+)?$/.test(retryAfter)) return Number(retryAfter) * 1000;
  return Date.parse(retryAfter.replace(/:\d\d \d{4}$/, '$& GMT')) - Date.now();
}

interface AnyResponse {
  status?: number;
  statusCode?: number;
  headers?: Partial<Pick<Headers, 'get'>> & { 'retry-after'?: string };
  body?: unknown;
}

export function responseOf(answer: unknown): AnyResponse {
  return (answer as { response?: AnyResponse } | undefined)?.response ?? answer ?? {};
}
