/** What HTTP requests and responses mean to the wrappers. Source: RFC 9110, "Idempotent Methods" and "Retry-After". */

import { validFunction } from '../client/valid-options.ts';
import { responseOf, statusOf } from '../wire/http-response.ts';
import { WriteAttempts } from './duplicates.ts';
import { meaningOf, PolicyError, type ErrorMeaning } from './policy-error.ts';
import { isRequest, RequestCopier } from './request-copy.ts';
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
  const request = isRequest(input) ? input : undefined;
  const copier = new RequestCopier();
  const target = copier.input(input);
  const init = copier.options(given as RequestInit | undefined);
  if (init.headers && !Array.isArray(init.headers) && Symbol.iterator in init.headers)
    init.headers = new Headers(init.headers);
  if (request) init.headers ??= new Headers(request.headers);
  // Any `init` would reset these.
  const referrer = request && { referrer: request.referrer, referrerPolicy: request.referrerPolicy };
  const signals = [options.signal, init.signal === undefined ? request?.signal : init.signal].filter(
    (signal) => !!signal,
  );
  const { key, idempotent = key !== undefined || isIdempotent(input, init), ...others } = options;
  const writes = /^(GET|HEAD|OPTIONS)$/i.test(methodOf(input, init)) ? undefined : new WriteAttempts();
  let latest: unknown;
  return {
    options: { ...others, idempotent: idempotent && !copier.hasStream, signal: anySignal(signals, input) },
    attempt(context) {
      const { signal, connected } = context();
      // fetch doesn't say when it has connected, so no timeout may conclude that nothing was sent.
      connected();
      // A wrapper can be told to repeat every call, but a second request would have no body.
      if (copier.hasStream && latest) return latest;
      const copy = request && request.body !== null ? request.clone() : target;
      latest = send(copy, { ...referrer, ...init, signal: anySignal([signal, ...signals], input) }, ...rest);
      return writes && !copier.hasStream ? writes.follow(latest, signal) : latest;
    },
    ...(copier.hasStream ? { isFailure: responseRules.isFailure } : responseRules),
  };
}

const signalSources = new WeakMap<AbortSignal, unknown>();

/** Node 20 holds the sources weakly, so a timeout could be collected while the body is read. So could a Request, with its signal. */
function anySignal(signals: AbortSignal[], input: unknown): AbortSignal {
  const signal = AbortSignal.any(signals);
  signalSources.set(signal, [signals, input]);
  return signal;
}

interface NodeStream {
  on(event: 'error', listener: () => void): NodeStream;
  destroy(): void;
}

const isNodeStream = (value: unknown): value is NodeStream =>
  ['pipe', 'on', 'destroy'].every((name) => typeof Reflect.get(Object(value) as object, name) === 'function');

export const responseRules = {
  isFailure: (result: unknown) => !!responseOf(result).headers && errorOf(statusOf(result)) !== 'invalid',
  discard(answer: unknown): void {
    const response = responseOf(answer instanceof PolicyError ? answer.cause : answer);
    for (const body of [response.body ?? response.data, response]) {
      // Rejects if the body has failed or is being read, and then there is nothing to free.
      if (body instanceof ReadableStream) body.cancel().catch(() => {});
      else if (response.headers && isNodeStream(body)) body.on('error', () => {}).destroy();
    }
  },
};

function methodOf(input: unknown, init: RequestInit): string {
  const isUrl = typeof input === 'string' || input instanceof URL;
  return init.method ?? (isUrl ? 'GET' : (input as RequestInit | undefined)?.method) ?? '';
}

function isIdempotent(input: unknown, init: RequestInit): boolean {
  if (/^(GET|HEAD|PUT|DELETE|OPTIONS)$/i.test(methodOf(input, init))) return true;
  const { headers } = Object(input) as RequestInit;
  const sent = new Headers(inPairs(init.headers ?? headers));
  // An unset variable becomes the text "undefined".
  return !['', 'undefined', 'null'].includes(sent.get('idempotency-key') ?? sent.get('x-idempotency-key') ?? '');
}

/** undici also takes names and values in turn. */
function inPairs(headers: RequestInit['headers']): RequestInit['headers'] {
  if (!Array.isArray(headers) || Array.isArray(headers[0])) return headers;
  return headers.flatMap((name, at): [string, string][] =>
    at % 2 === 0 ? [[String(name), String(headers[at + 1])]] : [],
  );
}

/** No failure is `definite`, not even a refused connection: it may follow a redirect from a POST that took effect. */
export function httpMeaningOf(answer: unknown): ErrorMeaning {
  const status = statusOf(answer);
  if (!status || (status < 300 && hasBrokenBody(answer))) return { ...meaningWithoutStatus(answer), definite: false };
  const { headers } = responseOf(answer);
  const header = typeof headers?.get === 'function' ? headers.get('retry-after') : headers?.['retry-after'];
  const retryAfterMs = delayOf(header ?? '');
  return { error: errorOf(status), definite: false, ...(retryAfterMs >= 0 && { retryAfterMs }) };
}

/** axios and got attach the response to an error that comes while they read its body. */
function hasBrokenBody(error: unknown): boolean {
  return meaningOf(error).error !== 'error' || /aborted|premature|terminated|timeout/i.test((error as Error).message);
}

/** `fetch` throws a TypeError both for a wrong argument and for a network error. In browsers, only the wording differs. */
const networkMessage =
  /^(fetch failed|failed to fetch|load failed|terminated|error sending request)|^network|connection (was lost|appears)/i;

function meaningWithoutStatus(error: unknown): ErrorMeaning {
  if (!(error instanceof TypeError)) return meaningOf(error);
  const { message, cause } = error;
  const isMistake =
    cause instanceof Error
      ? /^(unknown scheme|bad port)$/.test(cause.message)
      : !cause && !networkMessage.test(message);
  return isMistake ? { error: 'invalid', definite: false } : meaningOf(cause);
}

/** For work that may or may not use HTTP. A lower `status` could be a process's exit status. */
export function mixedMeaningOf(answer: unknown): ErrorMeaning {
  const status = statusOf(answer) ?? 0;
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
