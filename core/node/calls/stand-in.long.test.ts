import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import http from 'node:http';
import { uptime } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { tryCalls } from '../testing.ts';

const calmPass = 'Nothing goes wrong. There was no fault, so this doesn’t show how your code handles one.';

const saved = { now: Date.now, uptimeMs: performance.now.bind(performance), hrtime: process.hrtime };
const run = (code: (url: string) => unknown, text = 'web calls api') =>
  tryCalls(
    text,
    ({ url }) =>
      () =>
        code(url),
  );
const send = (url: string, options: object, body?: string) => once(http.request(url, options).end(body), 'response');
const untested = (what: string) => ({ status: 'unknown', why: expect.stringContaining(what) });

describe('what the stand-in does not reproduce is not tested', () => {
  const dispatcher = { dispatch() {} };
  const tooShort = { method: 'POST', headers: { 'Content-Length': '1' }, body: 'abc' };

  test.each([
    ['option dispatcher', (url: string) => fetch(url, { dispatcher })],
    ['option dispatcher', (url: string) => fetch(new Request(url, { dispatcher }))],
    ['option integrity', (url: string) => fetch(url, { integrity: 'sha256-x' })],
    ['header expect', (url: string) => fetch(url, { headers: { Expect: '100-continue' } })],
    ['Content-Length of 1 for 3 bytes', (url: string) => fetch(url, tooShort)],
    ['Content-Length of 1 for 3 bytes', (url: string) => send(url, tooShort, 'abc')],
    ['option socketPath', (url: string) => send(url, { socketPath: 'none' })],
    ['a proxy', (url: string) => send('http://127.0.0.1:6', { path: url })],
    ['Event.timeStamp', (url: string) => fetch(`${url}/${new Event('a').timeStamp}`)],
  ])('%s (%#)', async (what, code) => expect(await run(code)).toMatchObject(untested(what)));

  test('a replaced global fetch', async () => {
    const real = fetch;
    vi.stubGlobal('fetch', (url: string) => real(url).catch(() => real(url)));
    onTestFinished(() => void vi.unstubAllGlobals());
    expect(await run((url: string) => fetch(url))).toMatchObject(untested('a replacement for the global fetch'));
  });
});

let configuration: Promise<unknown> | undefined;
test.each([
  ['an option that Node ignores', (url: string) => fetch(url, { retry: 3, agent: {}, dispatcher: undefined })],
  ['a timer that is disposed', (url: string) => fetch(url).then(setTimeout(expect.unreachable, 1)[Symbol.dispose]())],
  [
    'a file that is read only once',
    (url: string) => (configuration ??= readFile(import.meta.filename)).then(() => fetch(url)),
  ],
  [
    'Expect: 100-continue',
    async (url: string) => {
      const request = http.request(url, { method: 'PUT', headers: { Expect: '100-continue' } });
      await once(request, 'continue');
      return once(request.end('a'), 'response');
    },
  ],
])('code with %s gets its verdict', async (_, code) => expect((await run(code)).why).toBe(calmPass));

test('an abort fails a body that is still unread', async () => {
  const { status, story } = await run(async (url: string) => {
    const controller = new AbortController();
    return (await fetch(url, { signal: controller.signal }).finally(() => controller.abort())).json();
  });
  expect([status, story]).toEqual(['broken', expect.stringContaining('AbortError')]);
});

test('a response that nobody reads holds its socket', async () => {
  const twice = (drains: boolean) => async (url: string) => {
    const options = { agent: new http.Agent({ maxSockets: 1 }) };
    const [response] = (await send(url, options)) as [http.IncomingMessage];
    if (drains) response.resume();
    return send(url, options);
  };
  const text = 'web calls api\nexpect nobody waits longer than 1 s';
  expect([(await run(twice(true), text)).status, (await run(twice(false), text)).status]).toEqual(['holds', 'broken']);
});

test('a shared agent keeps nothing from a run that ends with open requests', async () => {
  const agent = new http.Agent({ maxSockets: 1 });
  await run((url: string) => send(url, { agent }), 'ana and bo call api\nlose a reply to ana');
  expect(Object.keys({ ...agent.sockets, ...agent.requests })).toEqual([]);
});

const timeOfDay = new Intl.DateTimeFormat('en', { timeStyle: 'medium', hourCycle: 'h23' });
test.each([
  ['a saved Date.now', saved.now],
  ['a saved performance.now', saved.uptimeMs],
  ['a saved hrtime', () => 1000 * saved.hrtime()[0]],
  ['Date()', () => Date.parse(Date())],
  ['a date’s constructor', () => Number(Reflect.construct(new Date(0).constructor, []))],
  ['Intl’s format', () => 1000 * timeOfDay.format().slice(-2)],
  ['Intl’s formatToParts', () => 1000 * timeOfDay.formatToParts().at(-1).value],
  ['performance.mark', () => performance.mark('a').startTime],
  ['performance.measure', () => performance.measure('a').duration],
  ['os.uptime', () => 1000 * uptime()],
  ['a new File', () => new File([], 'a').lastModified],
])('%s sees the virtual clock', async (_, readMs) => {
  let elapsedMs;
  await run(async () => {
    const before = readMs();
    await sleep(10_000);
    elapsedMs = readMs() - before;
  });
  expect(elapsedMs).toBeCloseTo(10_000);
});

test.each([() => Date.now(), () => performance.now()])(
  'a time from before the run spoils it only if it matters (%#)',
  async (now) => {
    const before = (deadlineMs) => (url: string) => sleep(10_000).then(() => now() < deadlineMs && fetch(url));
    // The fixed run starts at an uptime of 0, so in a young process both runs would be past a shorter deadline.
    expect(await run(before(now() + 10_000))).toMatchObject(untested('a time from before the run'));
    expect((await run(before(now() + 3_600_000))).status).toBe('holds');
  },
);

test.each([
  ['a copy of timers/promises’ setTimeout', sleep],
  ['a promisified setTimeout', promisify(setTimeout)],
])('%s that was saved before the run waits in virtual time', async (_, savedSleep) => {
  const { why } = await run((url: string) => savedSleep(60_000).then(() => fetch(url)));
  expect(why).toBe(calmPass);
});

describe('a Date constructor that was saved before the run', () => {
  const SavedDate = Date;

  test.each([() => new SavedDate().getTime(), () => Number(new SavedDate())])(
    'is not tested if it reads the real time (%#)',
    async (now) => {
      const result = await run((url: string) => fetch(url).then(now));
      expect(result).toMatchObject(untested('a Date constructor saved before the run'));
    },
  );

  test('is harmless for other dates', async () => {
    const createdAt = new SavedDate();
    const dates = () => [createdAt, new SavedDate(Date.now()), new SavedDate(0)];
    expect((await run((url: string) => fetch(url).then(() => dates().map(Number)))).status).toBe('holds');
  });
});

describe('a timer that was set before the run', () => {
  const lostReply = 'web calls api\ndrop the next message from api to web\nexpect at most 1 call';

  test.each([
    (url: string, signal: AbortSignal) => fetch(url, { signal }),
    (url: string, signal: AbortSignal) => fetch(url, { signal: AbortSignal.any([signal]) }),
    (url: string, signal: AbortSignal) => send(url, { signal }),
  ])('spoils it only if its signal could have mattered (%#)', async (code) => {
    const using = (signal: AbortSignal, text?: string) => run((url) => code(url, signal), text);
    const timeout = AbortSignal.timeout(100_000);
    const { signal } = new AbortController();
    expect(await using(timeout, lostReply)).toMatchObject(untested('from before the run'));
    expect(await using(AbortSignal.any([signal, timeout]), lostReply)).toMatchObject(untested('from before the run'));
    expect(await using(timeout, 'web calls api\napi takes 120 s')).toMatchObject(untested('from before the run'));
    expect((await using(timeout)).why).toBe(calmPass);
    expect(await using(signal)).toMatchObject({ holds: true, why: expect.stringContaining('assumes') });
  });

  test('may be behind a controller, while a bare signal only qualifies the verdict', async () => {
    const controller = new AbortController();
    const { signal } = new AbortController();
    expect(await run((url) => send(url, { signal: controller.signal }), lostReply)).toMatchObject(
      untested('from before the run'),
    );
    expect(await run((url) => send(url, { signal }), lostReply)).toMatchObject({
      status: 'broken',
      why: expect.stringContaining('assumes'),
    });
  });

  test('is noticed in a race', async () => {
    const deadline = sleep(100_000, undefined, { ref: false });
    const result = await run((url) => Promise.race([send(url, {}), deadline]), lostReply);
    expect(result).toMatchObject(untested('from before the run'));
  });
});

test('a pass says when it rests on the built-in timeout of fetch', async () => {
  const text = 'web calls api\ndrop the next message from api to web\nexpect at most 1 call';
  expect(await run((url) => fetch(url), text)).toMatchObject({
    holds: true,
    why: expect.stringContaining('after 300 s'),
  });
  expect((await run((url) => fetch(url, { signal: AbortSignal.timeout(5000) }), text)).why).not.toContain('300 s');
});
