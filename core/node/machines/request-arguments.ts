/**
 * Finds the options among a request's arguments, and adds an attempt's signal to them. `fetch(url, options)` and
 * `axios.post(url, body, options)` can look alike, and the signal must never end up in a body.
 */

import { isPlain, type RequestCopier } from './request-copy.ts';
import { warnOnce } from './valid-shape.ts';

export type Send = (...args: unknown[]) => unknown;

/** The usual options of fetch, axios, got, ky and undici. */
const optionNames = new Set(
  `adapter agent auth axios-retry baseURL body cache cancelToken credentials data decompress dispatcher form headers
  hooks httpAgent httpsAgent json keepalive maxBodyLength maxContentLength maxRedirects method mode onDownloadProgress
  onUploadProgress params prefixUrl proxy query redirect responseEncoding responseType retry searchParams signal
  socketPath throwHttpErrors timeout transformRequest transformResponse validateStatus withCredentials`.split(/\s+/),
);

/** The arguments after the URL, as they were at the call. */
export class RequestArguments {
  readonly init: RequestInit;
  /** Whether the second argument is a body. That may become known only when the function serializes it. */
  isBody: boolean;
  readonly #args: unknown[];
  /** Undefined if the function isn't known to take options. */
  readonly #initAt: number | undefined;
  readonly #isAxios: boolean;

  constructor(send: Send, args: unknown[], copier: RequestCopier) {
    this.#isAxios = isAxiosMethod(send);
    this.isBody = startsWithBody(send, args);
    this.#args = this.isBody ? [copier.content(args[0]), ...args.slice(1)] : args;
    if (!this.isBody) this.#initAt = 0;
    else if (this.#isAxios || hasOptions(args[1])) this.#initAt = 1;
    this.init = copier.options(this.#initAt === undefined ? {} : (args[this.#initAt] as RequestInit | undefined));
  }

  /** @param signal must be new, since it is changed. */
  withSignal(signal: AbortSignal): unknown[] {
    const args = [...this.#args];
    if (this.#initAt === undefined) return args;
    const init = { ...this.init, signal };
    args[this.#initAt] = this.#initAt > 0 ? init : this.#hideFromBody(init);
    return args;
  }

  /** If these options are a body after all, their JSON is what the caller gave. */
  #hideFromBody(init: RequestInit): RequestInit {
    const [given] = this.#args;
    const serialized = (value: unknown) => () => {
      // A function may also serialize real options, to log them.
      const isUnusual = (name: string) => name === 'body' || !optionNames.has(name);
      this.isBody ||= this.#isAxios || (!this.init.method && Object.keys(this.init).some(isUnusual));
      return value;
    };
    // Limitation: a field can't vanish from a form or a query string, as it can from JSON.
    const toString = () => {
      warnOnce('http: the second argument has a signal added, but was turned into text; pass data in a field of it');
      return serialized('[object AbortSignal]')();
    };
    Object.defineProperties(init.signal, {
      toJSON: { value: serialized(this.init.signal) },
      toString: { value: toString },
    });
    if (given || !this.#isAxios) return init;
    // Inherited, because axios copies only the enumerable fields of a plain object.
    return Object.assign(Object.create({ toJSON: serialized(undefined) }) as object, init);
  }
}

/** Such as `axios.get` and `axios.post`, which can't be told apart. Minified, they pass for any other function. */
function isAxiosMethod(send: Send): boolean {
  return send.name === 'wrap' && send.length === 0 && !('interceptors' in send);
}

function startsWithBody(send: Send, [second, third]: unknown[]): boolean {
  const isAxios = isAxiosMethod(send);
  if (isContent(second) || (isAxios && isPlain(third))) return true;
  if (hasOptions(second)) return false;
  if (hasOptions(third)) return true;
  // `urls.map(request)` passes an index and a list.
  const isData = typeof second === 'number' ? third === undefined : Object.keys(second ?? {}).length > 0;
  return isData && (isAxios || send.length > 2);
}

/** Whether no client could take it as options. */
function isContent(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return typeof value === 'string' && value !== '';
  const { signal, headers } = value as RequestInit;
  return (
    [Symbol.iterator, Symbol.asyncIterator, 'toJSON', 'pipe', 'getReader'].some((name) => name in value) ||
    [Blob, ArrayBuffer, DataView].some((type) => value instanceof type) ||
    (!!signal && !('aborted' in Object(signal))) ||
    (!!headers && typeof headers !== 'object')
  );
}

function hasOptions(value: unknown): boolean {
  for (const name in value as object) if (optionNames.has(name)) return true;
  return false;
}
