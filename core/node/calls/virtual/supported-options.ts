/** The options of `fetch` and node:http that the stand-in reproduces. Anything else that can change a request's fate ends the test. */
import type { ClientRequest } from 'node:http';
import { types } from 'node:util';

export const unsupported = (what: string): string =>
  `your code uses ${what}, which tryCalls doesn't reproduce; use startService`;

/** Those of the second line have no effect in Node, given a service that never redirects. */
const fetchOptions = new Set([
  ...['method', 'headers', 'body', 'duplex', 'signal'],
  ...['cache', 'credentials', 'keepalive', 'mode', 'priority', 'redirect', 'referrer', 'referrerPolicy', 'window'],
]);

/** Asks this version of Node what else it reads, since libraries also pass options of their own, which it ignores. */
function findOtherFetchOptions(): string[] {
  const names = new Set(['dispatcher']);
  const spy = new Proxy({}, { get: (_, name) => void names.add(String(name)) });
  Reflect.construct(Request, ['data:,', spy]);
  return [...names].filter((name) => !fetchOptions.has(name));
}

const otherFetchOptions = findOtherFetchOptions();

export function unsupportedInInit(init: object | undefined): string | undefined {
  const name = init && otherFetchOptions.find((option) => Reflect.get(init, option));
  return name && `the fetch option ${name}`;
}

/** Real `fetch` refuses these, in ways that depend on its version. */
const connectionHeaders = ['expect', 'keep-alive', 'transfer-encoding', 'upgrade'];

export function unsupportedInRequest(request: Request, bodyBytes: number): string | undefined {
  const { headers, integrity, cache } = request;
  const header = connectionHeaders.find((name) => headers.has(name));
  if (header) return `the header ${header}`;
  if (!/^(close|keep-alive)$/i.test(headers.get('connection') ?? 'close')) return 'the header connection';
  if (cache === 'only-if-cached') return 'the fetch option cache';
  const dispatcher = hiddenField(request, 'dispatcher');
  return (
    unsupportedInInit({ integrity, dispatcher }) ?? wrongLength(headers.get('content-length') ?? undefined, bodyBytes)
  );
}

export function wrongLength(declared: string | undefined, bodyBytes: number): string | undefined {
  return Number(declared ?? bodyBytes) === bodyBytes
    ? undefined
    : `a Content-Length of ${declared} for ${bodyBytes} bytes`;
}

/** Node's own `fetch` sends everything through one of these. Each version of undici's interface has its own. */
export function globalDispatchers(): object[] {
  return [1, 2].flatMap(
    (version) =>
      (Reflect.get(globalThis, Symbol.for(`undici.globalDispatcher.${version}`)) as object | undefined) ?? [],
  );
}

export function unsupportedGlobal(realFetch: unknown): string | undefined {
  if (!/internal\/deps\/undici|lazyUndici|\[native code]/.test(String(realFetch)))
    return 'a replacement for the global fetch';
  return globalDispatchers().every(isDefaultDispatcher) ? undefined : 'a global dispatcher';
}

/** Nothing public tells the default agent from a configured one. If these fields change, every run says “Not tested”. */
function isDefaultDispatcher(dispatcher: object): boolean {
  const { name } = dispatcher.constructor;
  // It only passes requests on to the newer dispatcher.
  if (name === 'Dispatcher1Wrapper') return true;
  const options = hiddenField(dispatcher, 'options') as object | undefined;
  const factory = hiddenField(dispatcher, 'factory') as { name: string } | undefined;
  // `compose` returns a proxy.
  if (name !== 'Agent' || types.isProxy(dispatcher) || !options || factory?.name !== 'defaultFactory') return false;
  return Object.values(options).every((value) => value === undefined || value === Infinity);
}

function hiddenField(owner: object, name: string): unknown {
  const key = Object.getOwnPropertySymbols(owner).find(({ description }) => description === name);
  return key && Reflect.get(owner, key);
}

/** Node's own request and agent run as usual, so only the options of the socket below them can be missed. */
const otherSocketOptions = ['blockList', 'fd', 'localAddress', 'localPort', 'onread', 'proxyEnv', 'socketPath'];

/** @param options those of the request and its agent. */
export function unsupportedInHttp({ method }: ClientRequest, options: object): string | undefined {
  if (method === 'CONNECT') return 'the method CONNECT';
  const name = otherSocketOptions.find((option) => Reflect.get(options, option));
  return name && `the node:http option ${name}`;
}
