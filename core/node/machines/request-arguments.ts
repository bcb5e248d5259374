/**
 * Reads the arguments of an HTTP request, and adds an attempt's signal to its options. `fetch(url, options)` and
 * `post(url, data)` look alike, so an argument counts as options only if it shows that it is.
 */

import { ArgumentError } from '../wire/argument-error.ts';
import type { Evidence } from './repeats.ts';
import { isPlain, isRequest, RequestCopier } from './request-copy.ts';
import { hasKey, requestSafety, statesMethod, withKey } from './request-method.ts';

export interface RequestArguments {
  evidence: Evidence;
  /** Undefined if the function may choose it. */
  method: string | undefined;
  /** The caller's signal, from the options or the Request. */
  signal: AbortSignal | null | undefined;
  /** The arguments for one attempt, as they were when the call was made. */
  forAttempt(signal: AbortSignal): unknown[];
}

/**
 * @param isFetch whether the function is `fetch` itself, which takes options second, and sends a GET by default.
 * @param key is added to the headers, if the request has options.
 */
export function readArguments(args: readonly unknown[], isFetch: boolean, key: string | undefined): RequestArguments {
  const [input, second, third] = args;
  // As in `axios({ url, method })`.
  if (args.length === 1 && isPlain(input) && 'url' in input && isOptions(input)) return withOptions(args, 0, key);
  if (isFetch) return withOptions(args, 1, key, 'GET');
  // In `axios.post(url, data, options)`, the data may have any fields.
  if (isPlain(third)) return isOptions(third) ? withOptions(args, 2, key) : withoutOptions(args);
  const followsRequest = isRequest(input) && (second === undefined || isPlain(second));
  return followsRequest || isOptions(second) ? withOptions(args, 1, key) : withoutOptions(args);
}

/** The options of fetch, node-fetch, undici, axios, got and ky. One that is missing here costs a retry, but repeats nothing. */
const optionNames = new Set(
  `adapter agent allowAbsoluteUrls auth baseURL body bodyTimeout cache compress context cookieJar credentials data
  decompress dispatcher duplex fetch follow followRedirect form headers headersTimeout hooks http2 httpAgent https
  httpsAgent integrity json keepalive maxBodyLength maxContentLength maxRedirects method mode next onDownloadProgress
  onUploadProgress params paramsSerializer parseJson password prefixUrl priority proxy query redirect referrer
  referrerPolicy resolveBodyOnly responseEncoding responseType retry searchParams signal throwHttpErrors timeout
  transformRequest transformResponse url username validateStatus window withCredentials`.split(/\s+/),
);

/** An object with a field that no client knows is data, unless it has a signal, which can't be sent. */
function isOptions(value: unknown): boolean {
  const { headers, signal } = Object(value) as RequestInit;
  if (signal instanceof AbortSignal) return true;
  return (
    (statesMethod(value) || hasKey(headers)) && Object.keys(value as object).every((name) => optionNames.has(name))
  );
}

/** Data can have an HTTP method too, as a webhook's settings do. JSON can leave the signal out, but a form would contain it. */
const keptOutOfBodies: PropertyDescriptorMap = {
  toJSON: { value: () => undefined },
  toString: {
    value() {
      throw new ArgumentError("http took this data for a request's options; pass it in a field of them, such as body");
    },
  },
};

function withOptions(
  given: readonly unknown[],
  at: number,
  key: string | undefined,
  defaultMethod?: string,
): RequestArguments {
  const copier = new RequestCopier();
  const args = given.map((argument, index) => (index < at ? copyOf(argument, index, copier) : argument));
  const init = copier.options(given[at] as RequestInit | undefined);
  if (init.headers && !Array.isArray(init.headers) && Symbol.iterator in Object(init.headers)) {
    init.headers = new Headers(init.headers);
  }
  const request = isRequest(given[0]) ? given[0] : undefined;
  if (request) {
    init.headers ??= new Headers(request.headers);
    // Any `init` would reset these.
    init.referrer ??= request.referrer;
    init.referrerPolicy ??= request.referrerPolicy;
  }
  if (key !== undefined && !hasKey(init.headers)) init.headers = withKey(init.headers, key);
  const method = init.method ?? (Object(given[0]) as RequestInit).method ?? defaultMethod;
  const isKnown = method !== undefined || hasKey(init.headers);
  const evidence = isKnown ? requestSafety(method ?? '', init.headers) : 'unknownRequest';
  return {
    evidence: copier.hasStream ? 'singleUse' : evidence,
    method,
    signal: init.signal === undefined ? request?.signal : init.signal,
    forAttempt(signal) {
      const sent = [...args];
      if (request && request.body !== null) sent[0] = request.clone();
      sent[at] = { ...init, signal: Object.defineProperties(signal, keptOutOfBodies) };
      return sent;
    },
  };
}

function copyOf(argument: unknown, index: number, copier: RequestCopier): unknown {
  return index === 0 ? copier.input(argument) : copier.content(argument);
}

/** Any argument may be a body. A function can still read `signal` from the second, but copying or serializing leaves it out. */
function withoutOptions(given: readonly unknown[]): RequestArguments {
  const copier = new RequestCopier();
  const args = given.map((argument, index) => copyOf(argument, index, copier));
  const [input, second] = args;
  return {
    evidence: copier.hasStream ? 'singleUse' : 'unknownRequest',
    method: undefined,
    signal: undefined,
    forAttempt(signal) {
      const sent = isRequest(input) && input.body !== null ? args.with(0, input.clone()) : args;
      if (!isPlain(second) || 'signal' in second) return sent;
      return sent.with(1, Object.defineProperty({ ...second }, 'signal', { value: signal, writable: true }));
    },
  };
}
