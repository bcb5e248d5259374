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

const oneOf = (pattern: RegExp) => (value: unknown) => typeof value === 'string' && pattern.test(value);
const isNumber = (value: unknown) => typeof value === 'number';
const isBoolean = (value: unknown) => typeof value === 'boolean';

/** Their rarer options, and those that Next.js adds. Data can have such a name too, so the value has to fit. */
const rareOptions = new Map<string, (value: unknown) => boolean>([
  ['integrity', oneOf(/^(sha\d+-|$)/)],
  ['priority', oneOf(/^(high|low|auto)$/)],
  ['referrer', oneOf(/^(https?:|about:client$|\/|$)/)],
  ['referrerPolicy', oneOf(/referrer|origin|^unsafe-url$|^$/)],
  ['duplex', oneOf(/^half$/)],
  ['window', (value) => value === null],
  ['next', (value) => isPlain(value) && ('revalidate' in value || 'tags' in value)],
  ['bodyTimeout', isNumber],
  ['headersTimeout', isNumber],
  ['maxRedirections', isNumber],
  ['followRedirect', isBoolean],
  ['resolveBodyOnly', isBoolean],
]);

const inspect = Symbol.for('nodejs.util.inspect.custom');

/** The arguments after the URL, as they were at the call. */
export class RequestArguments {
  readonly init: RequestInit;
  readonly #send: Send;
  readonly #args: unknown[];
  readonly #startsWithBody: boolean;
  /** Undefined if the function isn't known to take options. */
  readonly #initAt: number | undefined;
  readonly #isAxios: boolean;
  /** What the function has done with its second argument, and with the signal in it. */
  #isSerialized = false;
  #isSignalUsed = false;

  constructor(send: Send, args: unknown[], copier: RequestCopier) {
    this.#send = send;
    this.#isAxios = isAxiosMethod(send);
    this.#startsWithBody = startsWithBody(send, args);
    this.#args = this.#startsWithBody ? [copier.content(args[0]), ...args.slice(1)] : args;
    if (!this.#startsWithBody) this.#initAt = 0;
    else if (this.#isAxios || hasOptions(args[1])) this.#initAt = 1;
    this.init = copier.options(this.#initAt === undefined ? {} : (args[this.#initAt] as RequestInit | undefined));
  }

  /**
   * Whether the second argument is a body. That may become known only when the function serializes it. But a function may
   * also serialize real options, to log them, so that alone isn't enough.
   *
   * @param answers the function's results and errors so far.
   */
  isBody(answers: readonly unknown[] = []): boolean {
    if (this.#startsWithBody || (this.#isSerialized && this.#isAxios)) return true;
    if (!this.#isSerialized || this.#isSignalUsed || this.init.method) return false;
    const names = Object.keys(this.init);
    const others = names.filter((name) => name === 'body' || !optionNames.has(name));
    if (others.length === 0) return false;
    if (setsWriteMethod(this.#send)) return true;
    if (others.length < names.length || hasOnlyRareOptions(this.init)) return false;
    // Without a sign of either, the request is taken for a write, unless the function answered without sending one.
    return !answers.some(isConstructedResponse);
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
      this.#isSerialized = true;
      return value;
    };
    // Every client looks at this before it sends a request.
    const readAborted = (): unknown => {
      this.#isSignalUsed = true;
      return Reflect.get(AbortSignal.prototype, 'aborted', init.signal);
    };
    // So does Node's `console.log`, which sends nothing.
    const print = (...args: unknown[]): unknown => {
      const wasUsed = this.#isSignalUsed;
      const text: unknown = Reflect.apply(Reflect.get(AbortSignal.prototype, inspect) as Send, init.signal, args);
      this.#isSignalUsed = wasUsed;
      return text;
    };
    // Limitation: a field can't vanish from a form or a query string, as it can from JSON.
    const toString = () => {
      warnOnce('http: the second argument has a signal added, but was turned into text; pass data in a field of it');
      return serialized('[object AbortSignal]')();
    };
    Object.defineProperties(init.signal, {
      toJSON: { value: serialized(this.init.signal) },
      toString: { value: toString },
      aborted: { get: readAborted, configurable: true },
      ...(inspect in AbortSignal.prototype && { [inspect]: { value: print } }),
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

/** Whether its own code says that it writes, as `method: 'POST'` and `client.post(…)` do. */
function setsWriteMethod(send: Send): boolean {
  return /\bmethod["']?\s*:\s*["'`](POST|PUT|PATCH)|\.(post|put|patch)\(/i.test(String(send));
}

/** As opposed to one that `fetch` has received. */
function isConstructedResponse(answer: unknown): boolean {
  return answer instanceof Response && answer.url === '';
}

function startsWithBody(send: Send, [second, third]: unknown[]): boolean {
  const isAxios = isAxiosMethod(send);
  if (isContent(second) || (isAxios && isPlain(third))) return true;
  if (hasOptions(second)) return false;
  if (hasOptions(third)) return true;
  // `urls.map(request)` passes an index and a list.
  const isData = typeof second === 'number' ? third === undefined : Object.keys(second ?? {}).length > 0;
  return isData && (isAxios || (send.length > 2 && setsWriteMethod(send)));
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

/** `{ priority: 'high' }` is just as likely to be a body, which must not be sent twice. */
function hasOnlyRareOptions(init: object): boolean {
  if (Object.keys(init).every((name) => name === 'priority' || name === 'referrer')) return false;
  return Object.entries(init).every(([name, value]) => rareOptions.get(name)?.(value));
}

function hasOptions(value: unknown): boolean {
  for (const name in value as object) if (optionNames.has(name)) return true;
  return false;
}
