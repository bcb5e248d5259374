/** A real server counts the effects of one call, under generated combinations of client, method, redirect, fault and wrapper. */
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import axios from 'axios';
import fc from 'fast-check';
import got from 'got';
import ky from 'ky';
import OpenAI from 'openai';
import Stripe from 'stripe';
import undici from 'undici';
import { afterAll, expect, test } from 'vitest';
import { createActor, toPromise } from 'xstate';
import { circuitBreaker, hedge, http, retry, timeout, withBreaker, withRetry } from '../../core/node/machines/index.ts';
import type { CallOptions, Policy } from '../../core/node/machines/index.ts';
import { sampled } from '../suite/sampled.ts';

const redirecting = new undici.Agent().compose(undici.interceptors.redirect({ maxRedirections: 3 }));
afterAll(() => redirecting.destroy());

const noWait = { 'retry-after-ms': '1' };
function stripeAt(url: string) {
  const { hostname: host, port } = new URL(url);
  const client = new Stripe('dummy', { host, port, protocol: 'http', telemetry: false, maxNetworkRetries: 1 });
  return Object.assign(client, { getInitialNetworkRetryDelay: () => 0.001, getMaxNetworkRetryDelay: () => 0.001 });
}

type Send = (
  url: string,
  init: { method: 'GET'; headers: Record<string, string>; signal?: AbortSignal },
) => Promise<unknown>;
type Wrap = <Work extends Send | (() => Promise<unknown>)>(work: Work) => Policy<Work>;

/** Only the SDKs retry by themselves. */
const clients: Record<string, Send> = {
  fetch,
  undici: (url, init) => undici.request(url, { ...init, dispatcher: redirecting }),
  axios: (url, init) => axios(url, { ...init, proxy: false }),
  got: (url, init) => got(url, { ...init, retry: { limit: 0 } }),
  ky: (url, init) => ky(url, { ...init, retry: 0 }),
  // A POST gets a key of the SDK's own, which differs for each call.
  stripe: (url, { method, headers }) =>
    stripeAt(url).rawRequest(method, '/', undefined, { additionalHeaders: headers }),
  openai: (baseURL, { method, headers, signal }) =>
    new OpenAI({ baseURL, apiKey: 'dummy', maxRetries: 1 })[method.toLowerCase() as 'get']('/', {
      signal,
      headers: { 'Idempotency-Key': crypto.randomUUID(), ...headers },
    }),
};

const atOnce = { backoff: { kind: 'none' }, tryTimeoutMs: Infinity, deadlineMs: Infinity };
const wrappers: Record<string, Wrap> = {
  retry: (work) => retry(work, atOnce),
  strict: (work) => retry(work, { ...atOnce, whenUnsure: 'ifIdempotent' }),
  nested: (work) => retry(circuitBreaker(timeout(work, { totalMs: Infinity })), atOnce),
  hedge: (work) => hedge(work, { hedgingDelayMs: Infinity, totalCalls: 3 }),
  twice(work) {
    const inner = retry(work, atOnce);
    return retry((...args: Parameters<typeof inner>) => inner(...args), atOnce);
  },
};

/** How the wrapper gets the request: through `http`, in a function's arguments, or not at all. */
const styles: Record<string, (wrap: Wrap, send: Send, permission: CallOptions) => Send> = {
  http: (wrap, send, permission) => wrap<Send>(http(send)).with(permission),
  arguments: (wrap, send, permission) => wrap<Send>((url, init) => send(url, init)).with(permission),
  hidden: (wrap, send, permission) => (url, init) => wrap(() => send(url, init)).with(permission)(),
  wrappedError: (wrap, send, permission) => (url, init) =>
    wrap(() => send(url, init).catch((cause: unknown) => Promise.reject(new Error('could not pay', { cause })))).with(
      permission,
    )(),
  actor: (_, send) => (url, init) =>
    toPromise(
      createActor(
        withRetry(
          withBreaker(() => send(url, init)),
          atOnce,
        ),
      ).start(),
    ),
};

const permissions: Record<string, CallOptions> = {
  none: {},
  forbidden: { idempotent: false },
  declared: { idempotent: true },
  key: { key: 'k' },
  header: {},
};

type Combination = Record<'client' | 'method' | 'wrapper' | 'style' | 'permission', string> & {
  redirect: number;
  fault: string | number;
};

const faults = ['refused', 'reset', 'closed', 'late', 'lost, then 429', 408, 429, 500, 502, 503];

/** The fault meets the first request, or the one that its redirect leads to. Later attempts succeed. */
async function play({ client, method, redirect, fault, wrapper, style, permission }: Combination) {
  const effects = new Set();
  const seen = { attempts: 0, requests: 0, keys: new Set() };
  const late = new AbortController();
  const server = createServer((request, response) => request.resume().on('end', () => answer(request, response)));
  function answer(request: IncomingMessage, response: ServerResponse): unknown {
    const reply = (status: number, headers = {}) =>
      response
        .writeHead(status, { 'content-type': 'application/json', connection: 'close', ...noWait, ...headers })
        .end(status < 400 ? '{}' : '{"error":{}}');
    const isFollowUp = request.url === '/next';
    if (!isFollowUp) seen.requests++;
    const isFirst = seen.requests === 1;
    const isThrottled = isFirst
      ? fault === 429 && (isFollowUp || !redirect)
      : fault === 'lost, then 429' && seen.requests === 2;
    const key = request.headers['idempotency-key'];
    if (!isFollowUp) seen.keys.add(key);
    if (!isFollowUp && !isThrottled && method !== 'GET') effects.add(key ?? seen.requests);
    if (isThrottled) return reply(429);
    if (!isFirst || (fault === 'refused' && !redirect)) return reply(200);
    if (redirect && !isFollowUp) {
      // The redirect leads to the same address, so the refusal itself doesn't show that there was one.
      if (fault === 'refused') server.close();
      return reply(redirect, { location: '/next' });
    }
    if (fault === 'reset') return request.socket.resetAndDestroy();
    if (fault === 'late' && client !== 'stripe') return late.abort(new DOMException('too late', 'TimeoutError'));
    return typeof fault === 'number' ? reply(fault) : request.socket.destroy();
  }
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  if (fault === 'refused' && !redirect) await once(server.close(), 'close');

  const real = clients[client];
  const send: Send = async (url, init) => {
    if (++seen.attempts > 1 && !server.listening) await once(server.listen(port, '127.0.0.1'), 'listening');
    return real(url, seen.attempts === 1 && fault === 'late' ? { ...init, signal: late.signal } : init);
  };
  // The wrappers send a request themselves only with the global `fetch`.
  if (client === 'fetch') globalThis.fetch = send;
  try {
    const call = styles[style](wrappers[wrapper], send, permissions[permission]);
    const init = { method, headers: permission === 'header' ? { 'Idempotency-Key': 'k' } : {} };
    await call(`http://127.0.0.1:${port}/`, init).catch(() => {});
    return { ...seen, effects: effects.size };
  } finally {
    globalThis.fetch = clients.fetch;
    server.close().closeAllConnections();
  }
}

const oneOf = fc.constantFrom;
const combinations = fc
  .record<Combination>({
    client: oneOf('fetch', 'fetch', ...Object.keys(clients)),
    method: oneOf('GET', 'POST', 'POST', 'PATCH'),
    redirect: oneOf(0, 0, 0, 302, 303, 307),
    fault: oneOf('refused', 429, ...faults),
    wrapper: oneOf(...Object.keys(wrappers)),
    style: oneOf('http', 'http', ...Object.keys(styles)),
    permission: oneOf('none', 'none', 'none', 'forbidden', 'declared', 'key', 'header'),
  })
  // Stripe's API has neither, and its SDK neither follows a redirect nor gives a PATCH a key.
  .filter(({ client, method, redirect }) => client !== 'stripe' || (method !== 'PATCH' && !redirect));

test('no write has two effects unless its caller allowed that, and every known read is retried', async () => {
  const wrong: object[] = [];
  const tally = { writes: 0, reads: 0, unharmed: 0, keyed: 0 };
  for (const each of fc.sample(fc.noBias(combinations), { numRuns: sampled(2000, 300) })) {
    const { client, method, redirect, fault, wrapper, style, permission } = each;
    const { attempts, requests, effects, keys } = await play(each);
    const demand = (kind: keyof typeof tally, isMet: boolean) => (
      tally[kind]++,
      isMet || wrong.push({ kind, attempts, effects, ...each })
    );
    const isSeen = style === 'http';
    // A function whose request we can't see has promised to send the key itself.
    const isAllowed = permission === 'declared' || (permission === 'key' && /hidden|wrappedError/.test(style));
    const isReported =
      /axios|got/.test(client) && !(client === 'got' && redirect) && wrapper !== 'strict' && fault !== 'late';
    const isRepeated = attempts > 1 || (/stripe|openai/.test(client) && requests > 1);
    if (method !== 'GET' && !isAllowed) demand('writes', effects <= 1);
    if (method === 'GET' && permission !== 'forbidden' && (isSeen || isReported)) demand('reads', isRepeated);
    if (client === 'fetch' && isSeen && !redirect && [429, 'refused'].includes(fault))
      if (wrapper !== 'hedge') demand('unharmed', attempts === 2);
    if (isSeen && permission === 'key' && wrapper !== 'twice' && requests > 0)
      demand('keyed', keys.size === 1 && keys.has('k'));
  }
  expect(wrong).toEqual([]);
  expect(Math.min(...Object.values(tally))).toBeGreaterThan(0);
}, 900_000);
