/** Functions such as `axios.post`, which set the method themselves, and may take the body in place of the options. */
import { once } from 'node:events';
import { Readable } from 'node:stream';
import axiosDefaults from 'axios';
import gotDefaults from 'got';
import kyDefaults from 'ky';
import { expect, test } from 'vitest';
import { createActor, toPromise } from 'xstate';
import { serve } from '../../core/node/machines/fixtures/serve.ts';
import { circuitBreaker, hedge, http, retry, withRetry } from '../../core/node/machines/index.ts';

const axios = axiosDefaults.create({ proxy: false });
const got = gotDefaults.extend({ retry: { limit: 0 } });
const ky = kyDefaults.create({ retry: 0 });
const postJson = (url: string, order: unknown) => fetch(url, { method: 'POST', body: JSON.stringify(order) });
const postForm = (url: string, order: Record<string, string>, init?: RequestInit) =>
  fetch(url, { ...init, method: 'POST', body: new URLSearchParams(order) });

const atOnce = { backoff: { kind: 'none' } } as const;
const order = { amount: 5 };
const keyed = { headers: { 'Idempotency-Key': 'k' } };
const asForm = { headers: { 'Content-Type': 'application/x-www-form-urlencoded' } };
const bodies = [order, {}, [order], 'a=5', null, Buffer.from('a'), new URLSearchParams('a=5')];
const likeOptions = [
  { method: 'GET' },
  { method: 'PUT', amount: 5 },
  { data: order },
  { body: 'hi' },
  { signal: 'buy' },
  { signal: null },
  { headers: 'x' },
];

test.for<[string, unknown[], number, (...args: never[]) => Promise<unknown>]>([
  ...[...bodies, ...likeOptions].map((body) => ['axios.post', [body], 1, axios.post]),
  ['axios.post', [], 1, axios.post],
  ['axios.post', [{ timeout: 5 }, asForm], 1, axios.post],
  ['axios.post', [order, keyed], 3, axios.post],
  ['axios.post', [undefined, keyed], 3, axios.post],
  ['axios.post with a key of its own', [order], 3, axios.create(keyed).post],
  ['axios.patch', [order], 1, axios.patch],
  ['axios.put', [order], 3, axios.put],
  ['axios.get', [], 3, axios.get],
  ['axios.delete', [{ data: order }], 3, axios.delete],
  ['got.post', [], 1, got.post],
  ['got.post', [{ body: 'a' }], 1, got.post],
  ['got.post', [{ body: 'a', method: 'POST' }], 1, got.post],
  ['got.put', [{ json: order }], 3, got.put],
  ['got', [], 3, got],
  ['axios', [], 3, axios],
  ['ky', [{ method: 'GET' }], 3, ky],
  ['ky.post', [{ json: order }], 1, ky.post],
  ['ky.post', [{ json: order, ...keyed }], 3, ky.post],
  ['postJson', [order], 1, postJson],
  ['postJson', [{ body: 'hi' }], 1, postJson],
  ['postForm', [order], 1, postForm],
  ['fetch', [{ json: true }], 3, fetch],
  ['fetch', [{ token: 'own option' }], 3, fetch],
])('%s sends %j unchanged, %i times', async ([, args, count, send]) => {
  const { url, bodies } = await serve(200, (response) => response.destroy(), 503);
  await send(url, ...args);
  await Promise.allSettled([retry(http(send), atOnce)(url, ...args)]);
  expect(bodies.slice(1)).toEqual(Array(count).fill(bodies[0]));
});

test('a POST that isn’t repeated fails with its own error, and counts once', async () => {
  const { url, bodies } = await serve(503);
  const breaker = circuitBreaker(http(axios.post), { minimumCalls: 2, slowMs: Infinity });
  for (const call of [
    () => retry(breaker, atOnce)(url, order),
    () => hedge(http(axios.post), { hedgingDelayMs: 0 })(url, order),
    () => hedge(http(axios.post), { hedgingDelayMs: Infinity })(url, order),
    () => retry(http(axios.put), atOnce)(url, Readable.from(['a'])),
    () => toPromise(createActor(withRetry(http(axios.post), atOnce), { input: url }).start()),
  ])
    await expect(call()).rejects.toMatchObject({ status: 503 });
  expect([bodies.length, breaker.state]).toEqual([5, 'closed']);
});

test('a plain function is not retried if its error shows a POST without a key', async () => {
  const { url, bodies } = await serve(503);
  await Promise.allSettled([retry(() => axios.post(url, 'bare'), atOnce)()]);
  await Promise.allSettled([retry(() => axios.post(url, 'keyed', keyed), atOnce)()]);
  expect(bodies).toEqual(['bare', 'keyed', 'keyed', 'keyed']);
});

test('a POST is not repeated because the GET that it redirects to has failed', async () => {
  const { url, bodies } = await serve((response) => response.writeHead(303, { Location: '/receipt' }).end(), 503);
  await Promise.allSettled([retry(http(got.post), atOnce)(url, { body: 'order' })]);
  expect(bodies).toEqual(['order', '']);
});

test('a POST that times out isn’t repeated', async () => {
  const { url } = await serve(() => {});
  let attempts = 0;
  const client = axios.create({ transformRequest: () => String(++attempts) });
  await expect(retry(http(client.post), { ...atOnce, tryTimeoutMs: 20 })(url, order)).rejects.toThrow('tryTimeoutMs');
  expect(attempts).toBe(1);
});

test('the caller can allow the repeats', async () => {
  const { url, bodies } = await serve(503, 200, 503, 200);
  await retry(http(axios.post), atOnce).with({ idempotent: true })(url, order);
  await retry(http(axios.post), { ...atOnce, whenUnsure: 'always' })(url, order);
  expect(bodies).toEqual(Array(4).fill('{"amount":5}'));
});

test.for([
  [axios.post, [order, keyed]],
  [axios.get, [{ method: 'GET' }]],
  [(url: string, init: RequestInit) => fetch(url, { ...init }), [{ method: 'GET' }]],
])('a cancelled call closes its connection (%#)', async ([send, args]) => {
  const stop = new AbortController();
  let closed: Promise<unknown> | undefined;
  const { url } = await serve((response) => {
    closed = once(response, 'close');
    stop.abort(new Error('enough'));
  });
  await expect(retry(http(send)).with({ signal: stop.signal })(url, ...args)).rejects.toThrow('enough');
  await closed;
});
