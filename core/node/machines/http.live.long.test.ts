import { once } from 'node:events';
import { get, type ServerResponse } from 'node:http';
import { stringify } from 'node:querystring';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { createActor, toPromise } from 'xstate';
import { expect, onTestFinished, test } from 'vitest';
import { serve } from './fixtures/serve.ts';
import { circuitBreaker, hedge, http, retry, retryBudget, timeout, withContext, withRetry } from './index.ts';

async function throwing(url: string, init?: RequestInit): Promise<Response> {
  const response = await fetch(url, init);
  if (!response.ok) throw Object.assign(new Error(`HTTP ${response.status}`), { response });
  return response;
}

const atOnce = { backoff: { kind: 'none' } } as const;
const request = retry(http(fetch), atOnce);
const reset = (response: ServerResponse) => response.destroy();
const post = { method: 'POST', body: 'order' };
const keyed = { ...post, headers: { 'Idempotency-Key': 'k' } };

test.for([408, 429, 500, 503])('%i is retried, and the last response or error reaches the caller', async (status) => {
  const { url, bodies } = await serve(reset, status);
  const response = await request(url);
  expect([response.status, await response.text()]).toEqual([status, 'reply 3']);
  await expect(retry(http(throwing), atOnce)(url, { method: 'GET' })).rejects.toThrow(`HTTP ${status}`);
  expect(bodies).toHaveLength(6);
});

test.for([fetch, throwing])('a 404 is not an outage, but a 502 is (%#)', async (send) => {
  const { url, bodies } = await serve(404, 404, 502);
  const breaker = circuitBreaker(http(send), { minimumCalls: 2, slowMs: Infinity });
  const call = () => retry(breaker, atOnce)(url, { method: 'GET' });
  await Promise.allSettled([call(), call()]);
  expect([breaker.state, bodies.length]).toEqual(['closed', 2]);
  await expect(call()).rejects.toMatchObject({ error: 'rejected' });
});

test.for([503, reset])('a POST or PATCH without a key is sent once (%#)', async (reply) => {
  const { url, bodies } = await serve(reply);
  await Promise.allSettled([
    request(url, post),
    request(new Request(url, { method: 'PATCH' })),
    request(new Request(url, keyed), { headers: {} }),
    hedge(timeout(http(fetch)), { hedgingDelayMs: 0 })(url, post),
  ]);
  expect(bodies).toHaveLength(4);
});

test('a POST is sent again after a 429, unless that follows a redirect', async () => {
  const direct = await serve(429, 200);
  const redirected = await serve((response) => response.writeHead(303, { Location: '/receipt' }).end(), 429);
  await request(direct.url, post);
  await request(redirected.url, post);
  expect([direct.bodies, redirected.bodies]).toEqual([
    ['order', 'order'],
    ['order', ''],
  ]);
});

test.for([undefined, { a: 'b' }, [['a', 'b']], new Headers({ a: 'b' })])(
  'the key of a call is sent (%#)',
  async (headers) => {
    const keys: unknown[] = [];
    const { url } = await serve((response) => (keys.push(response.req.headers['idempotency-key']), reset(response)));
    await expect(retry(fetch, atOnce).with({ key: 'order-7' })(url, { ...post, headers })).rejects.toThrow(
      'fetch failed',
    );
    expect(keys).toEqual(['order-7', 'order-7', 'order-7']);
  },
);

test('a key that can’t be added to a request allows no repeat', async () => {
  const { url, bodies } = await serve(502);
  await retry(http(postJson), atOnce).with({ key: 'order-7' })(url, { amount: 5 });
  expect(bodies).toEqual(['{"amount":5}']);
});

test.for([
  ['0', '60'],
  ['0', new Date(Date.now() + 3_600_000).toUTCString()],
  [new Date(Date.now() + 3_600_000).toUTCString(), '0'],
])('of two Retry-After lines, the longer counts (%#)', async (lines) => {
  const { url } = await serve((response) => response.writeHead(503, { 'Retry-After': lines }).end(), 200);
  expect((await request(url)).status).toBe(503);
});

test('with a key, every attempt has the body, but a stream is sent once', async () => {
  const { url, bodies } = await serve(503);
  await request(new URL(url), keyed);
  await request(new Request(url, keyed));
  const streamed = { ...keyed, body: new Blob(['order']).stream(), duplex: 'half' } as const;
  expect((await request(url, streamed)).status).toBe(503);
  expect(bodies).toEqual(Array(7).fill('order'));
});

test.for([
  ['60', 429],
  [new Date(Date.now() + 3_600_000).toUTCString(), 429],
  ['0', 200],
  ['Sun, 06 Nov 1994 08:49:37 GMT', 200],
  ['soon', 200],
] as const)('Retry-After ends the retries only if it is past the deadline (%#)', async ([after, status]) => {
  const { url } = await serve((response) => response.writeHead(429, { 'Retry-After': after }).end(), 200);
  expect((await request(url)).status).toBe(status);
});

test('a discarded body is released before the next attempt ends', async () => {
  let closed: Promise<unknown>;
  const { url } = await serve(
    (response) => {
      closed = once(response, 'close');
      response.writeHead(503).write('endless');
    },
    (response) => closed.then(() => response.end('ok')),
  );
  expect(await (await request(url)).text()).toBe('ok');
});

test('the last response is readable when a budget refuses the retry', async () => {
  const { url } = await serve(503);
  expect(await (await retry(retryBudget(http(fetch)), atOnce)(url)).text()).toBe('reply 1');
});

test('the request’s own signal cancels the call', async () => {
  const stop = new AbortController();
  const { url, bodies } = await serve(() => stop.abort(new Error('enough')));
  const breaker = circuitBreaker(http(fetch), { minimumCalls: 1, slowMs: Infinity });
  await expect(retry(breaker, atOnce)(url, { signal: stop.signal })).rejects.toThrow('enough');
  expect([breaker.state, bodies.length]).toEqual(['closed', 1]);
});

test.for([
  [new URLSearchParams({ amount: '10' }), (body: URLSearchParams) => body.set('amount', '99')],
  [Buffer.from('amount=10'), (body: Buffer) => body.fill(0)],
  [new TextEncoder().encode('amount=10').buffer, (body) => new Uint8Array(body).fill(0)],
])('a retry sends the body as it was at the call (%#)', async ([body, change]) => {
  const { url, bodies } = await serve(503, 200);
  const sent = request(url, { ...keyed, body });
  change(body);
  await sent;
  expect(bodies).toEqual(['amount=10', 'amount=10']);
});

test('a retry sends nested JSON as it was at the call', async () => {
  const { url, bodies } = await serve(503, 200);
  const json = { items: [{ amount: 10 }] };
  const send = (to: string, init: { json: object }) => fetch(to, { ...init, body: JSON.stringify(init.json) });
  const sent = retry(http(send), atOnce)(url, { method: 'PUT', json });
  json.items[0].amount = 99;
  await sent;
  expect(bodies).toEqual(Array(2).fill('{"items":[{"amount":10}]}'));
});

test.for(['ifIdempotent', 'always'])('a stream in `data` is sent once, with whenUnsure: %s', async (whenUnsure) => {
  const { url, bodies } = await serve(503, 200);
  const send = async (to: string, { method, data }: { method: string; data: Readable }) =>
    fetch(to, { method, body: await text(data) });
  const response = await retry(http(send), { ...atOnce, whenUnsure })(url, {
    method: 'PUT',
    data: Readable.from(['hello']),
  });
  expect([response.status, await response.text(), bodies]).toEqual([503, 'reply 1', ['hello']]);
});

test('the caller’s timeout counts against the service, and ends the retries', async () => {
  const stop = new AbortController();
  const { url, bodies } = await serve(() => stop.abort(new DOMException('late', 'TimeoutError')));
  const breaker = circuitBreaker(http(fetch), { minimumCalls: 1, slowMs: Infinity });
  await expect(retry(breaker, atOnce)(url, { signal: stop.signal })).rejects.toThrow('late');
  expect([breaker.state, bodies.length]).toEqual(['open', 1]);
});

test('the caller’s timeout ends a stalled body after a garbage collection', async () => {
  setFlagsFromString('--expose-gc');
  const collecting = setInterval(runInNewContext('gc') as () => void, 200);
  onTestFinished(() => clearInterval(collecting));
  const { url } = await serve((response) => response.write('x'));
  const body = request(url, { signal: AbortSignal.timeout(1500) }).then((response) => response.text());
  await expect(body).rejects.toMatchObject({ name: 'TimeoutError' });
});

test.for([['/relative'], ['htp://127.0.0.1'], ['http://127.0.0.1:4', { body: 'in a GET' }]])(
  'a request that cannot be sent is no outage (%#)',
  async (args) => {
    const breaker = circuitBreaker(http(fetch), { minimumCalls: 1, slowMs: Infinity });
    await expect(retry(breaker, atOnce)(...args)).rejects.toBeInstanceOf(TypeError);
    expect(breaker.state).toBe('closed');
  },
);

test.for([
  [409, keyed],
  [404, { method: 'DELETE' }],
])('a hedge waits for the other copy after a %i', async ([status, init]) => {
  let first: ServerResponse;
  const { url } = await serve((response) => (first = response), status);
  const send = (...args: Parameters<typeof fetch>) => fetch(...args).finally(() => first.end());
  expect((await hedge(http(send), { hedgingDelayMs: 0 })(url, init)).status).toBe(200);
});

test('a 409 is the answer, unless an earlier attempt may have caused it', async () => {
  const statusAfter = async (...replies: Parameters<typeof serve>) =>
    (await request((await serve(...replies)).url, keyed)).status;
  expect(await statusAfter(409, 200)).toBe(409);
  expect(await statusAfter(503, 409, 200)).toBe(409);
  expect(await statusAfter(reset, 409, 200)).toBe(200);
  await expect(statusAfter(reset, 409)).rejects.toMatchObject({ definite: false, cause: { status: 409 } });
  const input = new Request((await serve(reset, 409, 200)).url, keyed);
  expect((await toPromise(createActor(withRetry(http(fetch), atOnce), { input }).start())).status).toBe(200);
});

test('a response of node:http is read by its statusCode, and released if it is discarded', async () => {
  let closed: Promise<unknown>;
  const { url } = await serve(
    (response) => {
      closed = once(response, 'close');
      response.writeHead(503).write('endless');
    },
    (response) => closed.then(() => response.end('ok')),
  );
  const send = (to: string) => new Promise((resolve) => get(to, resolve));
  expect(await text(await retry(http(send), atOnce)(url, { method: 'GET' }))).toBe('ok');
});

test('a Request can serve as the options of another', async () => {
  const { url, bodies } = await serve(200);
  await request(url, new Request(url, post));
  expect(bodies).toEqual(['order']);
});

test('the caller’s own data gets no signal, even if it has a url and a method', async () => {
  const { url, bodies } = await serve(200);
  const send = (hook: { url: string }) => fetch(hook.url, { method: 'POST', body: JSON.stringify(hook) });
  const hook = { url, method: 'card' };
  await retry(http(send))(hook);
  expect(bodies).toEqual([JSON.stringify(hook)]);
});

const postTo = (to: string, init?: RequestInit) => fetch(to, { ...init, method: 'POST' });
const postJson = (to: string, data?: unknown) => fetch(to, { method: 'POST', body: JSON.stringify(data) });
const postQuery = (to: string, data: Record<string, string>) => fetch(to, { method: 'POST', body: stringify(data) });
const postForm = (to: string, data: Record<string, string>) =>
  fetch(to, { method: 'POST', body: new URLSearchParams(data) });

test.for<[string, (to: string, second: never) => Promise<Response>, unknown[], string]>([
  ['a body in the options', postTo, [{ body: '20 EUR' }], '20 EUR'],
  ['no options', postTo, [], ''],
  ['no data', postJson, [], ''],
  ['empty data', postJson, [{}], '{}'],
  ['data with the name of an option', postJson, [{ query: 'mutation' }], '{"query":"mutation"}'],
  ['data with a signal of its own', postJson, [{ signal: 'weak' }], '{"signal":"weak"}'],
  ['data with the method POST', postJson, [{ method: 'POST' }], '{"method":"POST"}'],
  ['data with the method GET, before options', postJson, [{ method: 'GET' }, {}], '{"method":"GET"}'],
  ['a query string with the method PUT, before options', postQuery, [{ method: 'PUT' }, {}], 'method=PUT'],
  [
    'data with the method PUT and a field of its own',
    postJson,
    [{ method: 'PUT', amount: 5 }],
    '{"method":"PUT","amount":5}',
  ],
  ['a list', postJson, [[1, 2]], '[1,2]'],
  ['a form', postForm, [{ amount: '5' }], 'amount=5'],
  ['a form with a method of payment', postForm, [{ method: 'card' }], 'method=card'],
])('a function that sets POST itself sends %s once, and unchanged', async ([, send, args, body]) => {
  const { url, bodies } = await serve(502);
  await retry(http(send), atOnce)(url, ...args);
  await hedge(http(send), { hedgingDelayMs: 0 })(url, ...args);
  expect(bodies).toEqual([body, body]);
});

test('a form that looks like options is refused, rather than sent with a signal in it', async () => {
  const { url, bodies } = await serve(200);
  await expect(retry(http(postForm))(url, { method: 'post' })).rejects.toThrow(
    "took this data for a request's options",
  );
  expect(bodies).toEqual([]);
});

test('a function that sets POST itself is retried with a key', async () => {
  const { url, bodies } = await serve(502, 200);
  await retry(http(postTo), atOnce)(url, { body: 'order', headers: keyed.headers });
  expect(bodies).toEqual(['order', 'order']);
});

test.for<[string, typeof fetch, RequestInit | undefined]>([
  ['fetch', fetch, undefined],
  ['http(fetch)', http(fetch), undefined],
  [
    'a function that copies its options',
    http((to: string, init?: RequestInit) => fetch(to, { ...init })),
    { method: 'GET' },
  ],
])('a GET that hangs is aborted and retried through %s', async ([, send, init]) => {
  let closed: Promise<unknown>;
  const { url } = await serve(
    (response) => (closed = once(response, 'close')),
    (response) => closed.then(() => response.end('ok')),
  );
  const response = await retry(send, { ...atOnce, totalCalls: 20, tryTimeoutMs: 300 })(url, init);
  expect(await response.text()).toBe('ok');
});

test('a function can read the signal even if no method is stated', async () => {
  const signals: unknown[] = [];
  const hang = (signal: unknown) => new Promise(() => signals.push(signal));
  const limit = { totalMs: 20 };
  await Promise.allSettled([
    timeout(
      http((_to: string, { signal }: RequestInit) => hang(signal)),
      limit,
    )('/quote', {}),
    timeout(http(withContext(({ signal }, _to: string) => hang(signal))), limit)('/quote'),
  ]);
  expect(signals).toMatchObject([{ aborted: true }, { aborted: true }]);
});

test.for<[string, (url: string) => Promise<unknown>]>([
  ['fetch', (url) => retry(fetch, atOnce)(url, post)],
  ['fetch, as a Request', (url) => retry(circuitBreaker(fetch), atOnce)(new Request(url, post))],
  ['fetch, in a hedge', (url) => hedge(fetch, { hedgingDelayMs: 0 })(url, post)],
  ['the arguments of a plain function', (url) => retry(throwing, atOnce)(url, post)],
  ['a wrapper inside a plain function', (url) => retry(() => request(url, post), atOnce)()],
  ['a wrapper inside http', (url) => retry(http(request), atOnce)(url, post)],
  [
    'the input of an actor',
    (url) => {
      const logic = withRetry(({ input }) => fetch((input as Request).clone()), atOnce);
      return toPromise(createActor(logic, { input: new Request(url, post) }).start());
    },
  ],
])('a POST that shows in %s is not repeated after a reset', async ([, call]) => {
  const { url, bodies } = await serve(reset);
  await expect(call(url)).rejects.toThrow('fetch failed');
  expect(bodies).toEqual(['order']);
});
