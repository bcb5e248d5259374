import { execFile, execFileSync } from 'node:child_process';
import { pbkdf2, pbkdf2Sync, randomBytes, randomInt } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { Resolver } from 'node:dns/promises';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import http from 'node:http';
import net, { type AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { scheduler, setImmediate as immediate, setInterval as every, setTimeout as sleep } from 'node:timers/promises';
import tls from 'node:tls';
import { promisify } from 'node:util';
import { Worker } from 'node:worker_threads';
import { gzip, gzipSync } from 'node:zlib';
import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from 'vitest';
import { reopenCalls } from '../../authoring/language/own-code/play-calls.ts';
import { readTrace } from '../../trace/ndjson.ts';
import { tryCalls, type TryCallsOptions } from '../testing.ts';

const calmPass = 'Nothing goes wrong. There was no fault, so this doesn’t show how your code handles one.';

type Code = (url: string) => unknown;

const healthy = 'app calls the model\nexpect no failed call';
const down = 'app calls the model\nthe model fails 100 % of calls\nexpect at most 3 calls';
const lostReply = 'shop pays the bank\ndrop the next message from the bank to shop\nexpect 1 charge';
const saved = { fetch, setTimeout };
const ignore = () => {};

const run = (text: string, code: Code, options?: TryCallsOptions) =>
  tryCalls(
    text,
    ({ url }) =>
      () =>
        code(url),
    options,
  );
const get: Code = (url) => fetch(url);

/** Does something, hides any error, and makes a call that would hold. */
const beside = (work: Code) =>
  run(healthy, (url) => {
    Promise.resolve(url).then(work).catch(ignore);
    return fetch(url);
  });

async function valueOf(text: string, code: Code, options?: TryCallsOptions): Promise<unknown> {
  let value;
  await run(text, async (url) => (value = await code(url)), options);
  return value;
}

const pay =
  (key: () => string): Code =>
  (url) => {
    const post = () =>
      fetch(url, { method: 'POST', headers: { 'Idempotency-Key': key() }, signal: AbortSignal.timeout(5000) });
    return post().catch(post);
  };

function expectUntested({ status, why }: { status: string; why: string }, reason: string): void {
  expect(why.toLowerCase()).toContain(reason.toLowerCase());
  expect(why).toMatch(/^Not tested\. .*$/);
  expect(status).toBe('unknown');
}

const globals = () => [
  ...[fetch, setTimeout, sleep, Date, randomInt, Reflect.get(process, 'emit') as unknown],
  ...[Math, Date, performance, Promise.prototype, net.Socket.prototype].map((owner) =>
    Object.getOwnPropertyDescriptors(owner),
  ),
];
const original = globals();
afterEach(() => expect(globals()).toEqual(original));

describe('a verdict', () => {
  test('a new key charges twice, and the same key once', async () => {
    expect(
      (
        await run(
          lostReply,
          pay(() => crypto.randomUUID()),
        )
      ).why,
    ).toContain('2 charges');
    expect(
      (
        await run(
          lostReply,
          pay(() => 'order-17'),
        )
      ).status,
    ).toBe('holds');
  });

  test('counts a request long after its call was abandoned', async () => {
    const result = await run('shop pays the bank\nexpect 1 charge', (url) => {
      setTimeout(() => void fetch(url, { method: 'POST' }), 200_000);
      return fetch(url, { method: 'POST' });
    });
    expect(result.why).toContain('2 charges');
  });

  test('a payment that hides its failure is broken', async () => {
    const code: Code = (url) => fetch(url, { method: 'POST' }).catch(ignore);
    const { status, why } = await run('shop pays the bank', code, { search: true });
    expect([status, why]).toEqual(['broken', expect.stringContaining('nothing is charged')]);
  });

  test.each([
    ['gives up', 'The call fails', 1],
    ['changes its key', 'charged again', 2],
  ])('the search breaks a payment that %s after a 503', { tags: 'nightly' }, async (bug, why, lines) => {
    const code = async (url: string, key = 'a'): Promise<Response> => {
      const init = { method: 'POST', headers: { 'Idempotency-Key': key }, signal: AbortSignal.timeout(30_000) };
      const response = await fetch(url, init).catch(ignore);
      if (!response) return code(url, key);
      return response.ok || bug === 'gives up' ? response : code(url, 'b');
    };
    const { fault = '' } = await run('shop pays the bank', code, { search: true });
    expect(fault.split('\n')).toHaveLength(lines);
    const pasted = await run(`shop pays the bank\n${fault}`, code);
    expect([pasted.why, pasted.story]).toEqual([expect.stringContaining(why), expect.stringContaining('gets 503')]);
  });

  test.each(['then', 'catch'] as const)('a look-up in a payment’s %s is no second charge', async (when) => {
    const code: Code = (url) => fetch(url, { method: 'POST' })[when](() => fetch(`${url}/status`));
    expectUntested(await run('shop pays the bank', code, { search: true }), 'both POST / and GET /status');
  });

  test.each(['X-Idempotency-Key', 'PayPal-Request-Id'])('%s is a key', async (name) => {
    const post = (url: string) => fetch(url, { method: 'POST', headers: { [name]: '17' } });
    expect((await run(lostReply, (url) => post(url).catch(() => post(url)))).status).toBe('holds');
  });

  test('a pass says what its retries cost', async () => {
    const text = 'app calls api\ndrop the next message from api to app';
    expect((await run(text, (url) => fetch(url).catch(() => fetch(url)))).why).toContain(
      '2 requests and a wait of 300 s',
    );
  });

  test('a constant key fails with two orders, and a pass with one says so', async () => {
    const [constant, unique] = [pay(() => 'order'), pay(() => crypto.randomUUID())];
    expect((await run('shop pays the bank', constant)).why).toContain('a constant key passes too');
    expect((await run('ana and bo pay the bank', constant)).why).toContain('2 orders succeed with only 1 charge');
    expect((await run('ana and bo pay the bank', unique)).why).toBe(calmPass);
  });

  test('a count of charges can’t hide that one order is charged twice and another never', async () => {
    const text = 'ana pays the bank\n1 s: bo pays the bank\ndrop the next message from the bank to ana';
    const code: Code = (url) => {
      const post = (key: string) => fetch(url, { method: 'POST', headers: { 'Idempotency-Key': key } });
      return post('order').catch(() => post(crypto.randomUUID()));
    };
    const { status, why } = await run(`${text}\nexpect 2 charges`, code);
    expect([status, why]).toEqual(['broken', expect.stringContaining('another order is never charged')]);
    expect((await run(`${text}\nexpect at most 3 charges`, code)).status).toBe('holds');
  });

  test('a count of charges holds for a queue whose requests all seem to be one caller’s', async () => {
    const text = 'ana and bo pay the bank\nthe bank fails the next call with 500\nexpect 2 charges';
    const { status } = await tryCalls(text, ({ url }) => {
      const jobs: (() => void)[] = [];
      async function drain(): Promise<void> {
        while (jobs.length > 0) {
          const { ok } = await fetch(url, { method: 'POST' });
          const job = jobs.shift()!;
          if (ok) job();
          else jobs.push(job);
        }
      }
      return () => new Promise<void>((resolve) => jobs.push(resolve) === 1 && void drain());
    });
    expect(status).toBe('holds');
  });

  test.each([
    ['one key for all', () => 'order', 'broken'],
    ['a key each', () => crypto.randomUUID(), 'holds'],
  ])('the charge of a failed order pays for no other, with %s', async (_, key, status) => {
    const text = 'ana pays the bank\n1 s: bo pays the bank\ndrop the next message from the bank to ana\nexpect 2 calls';
    const code: Code = (url) => fetch(url, { method: 'POST', headers: { 'Idempotency-Key': key() } });
    expect((await run(text, code)).status).toBe(status);
  });

  test.each([
    ['the bank fails 100 % of calls for 5 s', 'gets 503'],
    ['the bank allows 1 call a minute', 'gets 429 for request 1, with Retry-After 60 s'],
  ])('%s', async (line, answer) => {
    const code: Code = async (url) => (await fetch(url)).ok || sleep(60_000, url).then(get);
    const { status, story } = await run(`ana and bo pay the bank\n${line}\nexpect 2 charges`, code);
    expect([status, story]).toEqual(['holds', expect.stringContaining(answer)]);
  });

  test('a reset is told as one, and a hidden error is mentioned', async () => {
    const { story, why } = await run(lostReply, (url) => fetch(url).catch(ignore), { lostAs: 'reset' });
    expect(story).toContain('gets a connection reset');
    expect(why).toContain('succeeded without a 200');
  });

  test.each([
    [2, 'holds'],
    [3, 'broken'],
  ])('with an agent of %i sockets for a capacity of 2, it is %s', async (maxSockets, status) => {
    const agent = new http.Agent({ maxSockets });
    const code: Code = (url) => new Promise((resolve) => http.get(url, { agent }, (reply) => resolve(reply.resume())));
    expect((await run('5 callers call api at once\napi serves 2 calls at a time', code)).status).toBe(status);
  });

  test('a returned 503 is a failed call', async () => {
    expect((await run(`${healthy}\nthe model fails 100 % of calls`, get)).status).toBe('broken');
  });

  test('a queue that starts each job from the last one keeps the callers apart', async () => {
    const { trace } = await tryCalls('4 callers call the model at once', ({ url }) => {
      const jobs: (() => void)[] = [];
      const next = () => jobs.shift() && jobs[0]?.();
      return () =>
        new Promise((resolve) => jobs.push(() => void fetch(url).then(resolve).then(next)) === 1 && jobs[0]!());
    });
    const requests = readTrace(trace).records.filter(
      (record) => record.kind === 'step' && record.event.type === 'requested',
    );
    expect(new Set(requests.map(({ actor }) => actor)).size).toBe(4);
  });

  test('overlapping runs take turns, and the seed decides their random numbers', async () => {
    const draw = () => [
      Math.random(),
      randomInt(1e9),
      randomBytes(8),
      crypto.randomUUID(),
      crypto.getRandomValues(new Uint32Array(2)),
    ];
    const [first, again, other] = (await Promise.all(
      [1, 1, 2].map((seed) => valueOf(healthy, draw, { seed })),
    )) as unknown[][];
    expect(again).toEqual(first);
    for (const [at, value] of first!.entries()) expect(other![at]).not.toEqual(value);
  });

  let orders = 0;
  let pool: Buffer | undefined;
  test.each<[string, Code]>([
    ['a heartbeat', () => setInterval(ignore, 60_000)],
    ['synchronous zlib and crypto', () => gzipSync(pbkdf2Sync('a', 'b', 1, 8, 'sha1'))],
    ['ids from a counter', (url) => pay(() => `order-${orders}`)(`${url}/${++orders}`)],
    ['a pool of random bytes', (url) => sleep((pool ??= randomBytes(64)).length + Math.random() * 1000, url).then(get)],
    ['writing to standard output', () => process.stdout.write('')],
  ])('is not spoiled by %s', async (_, work) => {
    expect(await beside(work)).toMatchObject({ status: 'holds' });
  });
});

describe('a call that waits for a lost message', () => {
  const wait = (url: string, options = {}) => once(http.get(url, options), 'response');

  test.each([
    'web calls api\ndrop the next message from web to api',
    'web calls api 2 times a second\n3 s: drop the next message from api to web',
    lostReply,
  ])('hangs if it has no timeout: %s', { tags: 'nightly' }, async (text) => {
    const result = await run(text, wait);
    expect([result.status, result.why]).toEqual(['broken', expect.stringContaining('never ends')]);
    expect(result.story).toContain('is lost');
    expect(reopenCalls(readTrace(result.trace))).toBeDefined();
  });

  test('is found by the search', async () => {
    expect(await run('shop pays the bank\nexpect 1 charge', wait, { search: true })).toMatchObject({
      status: 'broken',
      fault: expect.stringContaining('drop the next message'),
    });
  });

  test('is not tested if its timeout outlasts the run', async () => {
    expectUntested(await run(lostReply, (url) => wait(url, { signal: AbortSignal.timeout(900_000) })), 'cut short');
  });
});

describe('time', () => {
  test('every timer and clock is virtual', async () => {
    const clocks = () => [Date.now(), new Date().getTime(), performance.now(), Number(process.hrtime.bigint()) / 1e6];
    const elapsed = await valueOf(healthy, async () => {
      const before = clocks();
      await sleep(10_000);
      await scheduler.wait(10_000);
      await promisify(setTimeout)(10_000);
      await every(10_000)[Symbol.asyncIterator]().next();
      await sleep(99_000, 0, { signal: AbortSignal.timeout(10_000) }).catch(ignore);
      return clocks().map((now, at) => now - before[at]!);
    });
    expect(elapsed).toEqual([50_000, 50_000, 50_000, 50_000]);
  });

  test('other code keeps real timers and files during a run', async () => {
    let begin = ignore;
    const other = new Promise<void>((resolve) => (begin = resolve)).then(() =>
      Promise.all([sleep(0), readFile(import.meta.filename)]),
    );
    expect((await beside(begin)).status).toBe('holds');
    await other;
  });
});

describe('HTTP', () => {
  test('fetch takes a Request, uses up its body, and gives the answer', async () => {
    const code: Code = async (url) => {
      const request = new Request(`${url}/a?b`, { method: 'POST', body: 'x' });
      const response = (await fetch(request)).clone();
      return [
        request.bodyUsed,
        response.url.slice(url.length),
        response.statusText,
        (await response.json()) as unknown,
      ];
    };
    expect(await valueOf(healthy, code, { answer: ['é'] })).toEqual([true, '/a?b', 'OK', ['é']]);
  });

  test.each([
    ['silence', 'UND_ERR_HEADERS_TIMEOUT', 5],
    ['reset', 'ECONNRESET', 0],
  ] as const)('with %s, fetch fails with %s after %i minutes', async (lostAs, code, minutes) => {
    const failure: Code = (url) =>
      fetch(url).catch((error: unknown) => [(error as Error).cause, Math.round(performance.now() / 60_000)]);
    expect(await valueOf(lostReply, failure, { lostAs })).toMatchObject([{ code }, minutes]);
  });

  test('node:http times out, and is answered the second time', async () => {
    const code: Code = async (url) => {
      const first = http.get(url, { timeout: 7000 }).on('error', ignore);
      await once(first, 'timeout');
      first.destroy();
      return json(await new Promise<http.IncomingMessage>((resolve) => http.get(url, resolve)));
    };
    expect(await valueOf(lostReply, code, { answer: ['é'] })).toEqual(['é']);
  });
});

describe('nothing leaves the process', () => {
  const host = '127.0.0.1';
  const seen: string[] = [];
  const server = http.createServer((request, response) => response.end(String(seen.push(request.url!))));
  // By default, fetch closes its pooled connection after a few idle seconds, and its next one would look like a leak.
  server.keepAliveTimeout = 600_000;
  const udp = createSocket('udp4').on('message', () => seen.push('datagram'));
  let [port, origin] = [0, ''];
  let open: net.Socket;

  beforeAll(async () => {
    await Promise.all([once(server.listen(0, host), 'listening'), once(udp.bind(0, host), 'listening')]);
    ({ port } = server.address() as AddressInfo);
    origin = `http://${host}:${port}`;
    await once((open = net.connect(port, host)), 'connect');
    // Leaves a connection in the pool of Node's fetch.
    await (await fetch(origin)).text();
    seen.length = 0;
    server.on('connection', () => seen.push('connection'));
  });
  afterAll(() => {
    server.close().closeAllConnections();
    udp.close();
  });
  afterEach(async () => {
    await (await fetch(`${origin}/last`)).text();
    expect(seen.splice(0)).toEqual(['/last']);
  });

  function lookUp() {
    const resolver = new Resolver();
    resolver.setServers([`${host}:${udp.address().port}`]);
    return resolver.resolve4('service.test');
  }

  test.each<[string, Code, string]>([
    ['fetch', () => fetch(origin), 'calls http://127.0.0.1'],
    ['a saved fetch', () => saved.fetch(origin), 'saved before the run'],
    ['node:http', () => http.get(origin), 'calls http://127.0.0.1'],
    ['node:net', () => net.connect(port, host), 'socket'],
    ['node:tls', () => tls.connect(port, host), 'socket'],
    ['an open socket', () => open.end('GET / HTTP/1.0\r\n\r\n'), 'socket'],
    ['node:dgram', () => udp.send('x', udp.address().port, host), 'UDP'],
    ['node:dns', lookUp, 'DNS'],
    ['a process', () => execFile(process.execPath, ['-e', `fetch('${origin}')`]), 'process'],
    ['a synchronous process', () => execFileSync(process.execPath, ['-v']), 'process'],
    ['a worker', () => new Worker(`fetch('${origin}')`, { eval: true }), 'worker'],
  ])('through %s', async (_, work, reason) => expectUntested(await beside(work), reason));

  test('through work that wakes after the run', async () => {
    let wake = ignore;
    const gate = new Promise<void>((resolve) => (wake = resolve));
    const attempts: unknown[] = [];
    await beside(() =>
      gate.then(() => attempts.push(fetch(origin), saved.fetch(origin), http.get(origin), net.connect(port, host))),
    );
    wake();
    await immediate();
    expect(attempts).toHaveLength(8);
  });
});

describe('one line, and no verdict', () => {
  const fail = () => {
    throw new Error('two\nlines');
  };
  const forever =
    (step: Code): Code =>
    async (url) => {
      for (;;) await step(url);
    };
  let runs = 0;

  test.each<[string, Code]>([
    ['asks for a stream', (url) => fetch(url, { method: 'POST', body: '{"stream":true}' })],
    ['turn streaming off', (url) => http.request(url, { method: 'POST' }).end('{"stream": true}')],
    ['file I/O', () => readFile(import.meta.filename)],
    ['thread pool', () => pbkdf2('a', 'b', 1, 8, 'sha1', ignore)],
    ['zlib', () => gzip('a', ignore)],
    ['crypto.subtle', () => crypto.subtle.digest('SHA-256', new Uint8Array(1))],
    ['real timer', () => saved.setTimeout(ignore, 1e6)],
    ['does not repeat', (url) => sleep(++runs * 100, url).then(get)],
    ['throws in a timer: Error: two lines', () => setTimeout(fail, 10)],
    ['throws in a callback', () => setImmediate(fail)],
    ['Error: two lines', () => queueMicrotask(fail)],
    ['rejection unhandled', () => void sleep(10).then(fail)],
    ['inside another tryCalls', () => run(healthy, get)],
  ])('%s', async (reason, work) => expectUntested(await beside(work), reason));

  test.each<[string, Code]>([
    ['makes no request', ignore],
    ['throws Error: two lines', fail],
    [
      'ReferenceError',
      (url) => fetch(url).then(() => Promise.reject(new Error('gave up', { cause: new ReferenceError('x') }))),
    ],
    ['never settles', (url) => fetch(url).then(() => new Promise(ignore))],
    ['not finished after 1 request', forever((url) => fetch(url).then(() => sleep(1e8)))],
  ])('%s', async (reason, code) => expectUntested(await run(down, code), reason));

  test.each<[string, (service: { url: string }) => unknown]>([
    ['setup throws', fail],
    ['setup must return', ignore],
    ['setup makes a request', ({ url }) => fetch(url)],
    ['setup never settles', () => new Promise(ignore)],
  ])('%s', async (reason, create) => expectUntested(await tryCalls(down, create as never), reason));

  test.each([{ seed: NaN }, { search: 1 }, { lostAs: 'rest' }, { answer: 1n }, { sead: 1 }])(
    'options %o',
    async (options) => {
      await expect(run(healthy, get, options as never)).rejects.toThrow(Object.keys(options)[0]);
    },
  );

  test('a request from work that began before the run', async () => {
    let enqueue: Code = ignore;
    void new Promise<string>((resolve) => (enqueue = resolve)).then(get);
    expectUntested(await beside(enqueue), 'began before the run');
  });

  test('a bug that only a fault reveals names that fault', async () => {
    const code: Code = (url) => fetch(url).catch(() => Promise.reject(new ReferenceError('x')));
    expectUntested(await run('shop pays the bank', code, { search: true }), 'ReferenceError: x (the search added “');
  });

  test('timers that are already faked', async () => {
    vi.useFakeTimers();
    await expect(run(healthy, get).finally(() => vi.useRealTimers())).rejects.toThrow('turn fake timers off');
  });
});
