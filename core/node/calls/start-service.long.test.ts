import { execFile } from 'node:child_process';
import { Readable } from 'node:stream';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { startService, type TestService, type TestServiceOptions } from '../testing.ts';

async function started(text: string, options?: TestServiceOptions): Promise<TestService> {
  const service = await startService(`network delay 1 ms\n${text}`, options);
  onTestFinished(service.close);
  return service;
}

test('a key makes the retry of a lost reply harmless, and closing frees the port', async () => {
  const bank = await started('shop pays the bank. expect 1 charge', { lostAs: 'reset', answer: { paid: true } });
  const pay = (key: string) =>
    fetch(`${bank.url}/pay?token=secret`, { method: 'POST', headers: { 'Idempotency-Key': key } });
  await bank.fault('drop the next message from the bank to shop');
  await expect(pay('a')).rejects.toThrow('fetch failed');
  expect(await (await pay('a')).json()).toEqual({ paid: true });
  expect((await bank.verdict()).status).toBe('holds');
  await pay('b');
  await bank[Symbol.asyncDispose]();
  const { status, trace } = await bank.verdict();
  expect(status).toBe('broken');
  expect(trace).not.toContain('secret');
  expect(await bank.figure()).toContain('2 charges');
  await expect(bank.fault('kill the bank')).rejects.toThrow('closed');
  await started('shop pays the bank', { port: Number(new URL(bank.url).port) });
});

test('what a browser sends by itself is no call, and a page can read Retry-After', async () => {
  const { url, verdict } = await started('app calls api. api allows 1 call a minute. api takes 1 ms. expect 2 calls');
  const origin = 'http://localhost:3000';
  const asks = { origin, 'access-control-request-method': 'PUT', 'access-control-request-headers': 'authorization' };
  expect(Object.fromEntries((await fetch(url, { method: 'OPTIONS', headers: asks })).headers)).toMatchObject({
    'access-control-allow-origin': origin,
    'access-control-allow-methods': 'PUT',
    'access-control-allow-headers': 'authorization',
  });
  await fetch(`${url}/favicon.ico`);
  expect((await verdict()).why).toContain('Not tested. No request reached the service.');
  await fetch(url);
  const { status, headers } = await fetch(url, { headers: { origin } });
  expect([status, headers.has('retry-after'), headers.get('access-control-expose-headers')]).toEqual([
    429,
    true,
    'Retry-After',
  ]);
  expect((await verdict()).holds).toBe(true);
});

test.each([
  [413, { body: new Uint8Array(17_000_000) }, 'larger than 16 MB'],
  [400, { body: '{"stream":true}' }, 'asks for a stream'],
  [400, { headers: { 'Zootrope-Caller': 'app' } }, 'rename that header to Zootrope-Client'],
])('a request that is refused with %i leaves the run untested', async (status, init, why) => {
  const { url, verdict } = await started('app calls api. api takes 1 ms. expect 1 call');
  await fetch(url);
  expect((await fetch(url, { method: 'POST', ...init })).status).toBe(status);
  expect(await verdict()).toMatchObject({ status: 'unknown', why: expect.stringContaining(why) as string });
});

test('a caller that hangs up is not said to time out or to retry', async () => {
  const { url, fault, requests, verdict } = await started(
    'billing pays the bank. the bank takes 1 ms. expect 1 charge',
  );
  const pause = await fault('pause the bank');
  const abort = new AbortController();
  const first = fetch(url, { method: 'POST', signal: abort.signal }).catch(() => {});
  await expect.poll(() => requests().length).toBe(1);
  abort.abort();
  await first;
  await expect.poll(async () => (await verdict()).story).toContain('Billing hangs up on request 1');
  await pause.heal();
  await fetch(url, { method: 'POST' });
  const { status, story, figure } = await verdict();
  expect(status).toBe('broken');
  expect(story).toMatch(/^The bank was sent 2 requests\..*Harm: the bank charges again for request 2/s);
  expect(figure()).toContain('Hangs up after');
  expect(story + figure()).not.toMatch(/times out|s timeout|backs off|\btry \d|Billing calls the bank\./i);
});

test('a bad text or option is refused', async () => {
  await expect(startService('shop pays the bank, tries 3 times')).rejects.toThrow('Your code decides');
  await expect(startService('shop pays the bank', { port: -1 })).rejects.toThrow('port must be');
});

test.each([
  ['a request for a stream', ['{"str', 'eam":', ' '.repeat(200_000), 'true}'], 400],
  ['a body that is too large', Array<string>(17).fill('x'.repeat(2 ** 20)), 413],
])('%s is refused even if it comes in pieces', async (_what, pieces, status) => {
  const { url } = await started('app calls api');
  const body = Readable.from(pieces.map((piece) => Buffer.from(piece)));
  expect((await fetch(url, { method: 'POST', body, duplex: 'half' })).status).toBe(status);
});

test('the bodies of waiting requests are not kept', { tags: 'nightly' }, async () => {
  const program = `
    import { request } from 'node:http';
    import { startService } from 'zootrope/testing';
    const api = await startService('app calls api. api takes 200 s. expect 8 calls');
    const body = Buffer.alloc(5e6);
    for (let sent = 0; sent < 8; sent++)
      await new Promise((next) => request(api.url, { method: 'POST' }).on('error', next).end(body, next));
    while (api.requests().length < 8) await api.verdict();
    gc();
    gc();
    console.log(process.memoryUsage().arrayBuffers);
    await api.close();`;
  const { stdout } = await promisify(execFile)(
    process.execPath,
    ['--expose-gc', '--input-type=module', '-e', program],
    { timeout: 20_000 },
  );
  expect(Number.parseInt(stdout)).toBeLessThan(20e6);
});

test('takes a fault when an expectation names a time', async () => {
  const api = await started('web calls api. api takes 1 ms. expect at most 5 calls before 20 s');
  await fetch(api.url);
  await api.fault('api fails the next 1 call');
  expect((await fetch(api.url)).status).toBe(503);
});

test('a test chooses a Retry-After, and requests() has the times and statuses', async () => {
  const api = await started('app calls api. api takes 30 ms');
  await api.fault('api fails the next 2 calls with 429 and Retry-After 7 s. api fails the next call with 503');
  const waits: (string | null)[] = [];
  for (let sent = 0; sent < 4; sent++) waits.push((await fetch(api.url)).headers.get('retry-after'));
  expect(waits).toEqual(['7', '7', null, null]);
  const requests = api.requests();
  expect(requests.map(({ status }) => status)).toEqual([429, 429, 503, 200]);
  expect(requests[0]!.sentMs).toBe(0);
  for (const [at, { sentMs, endedMs }] of requests.entries()) {
    expect(endedMs! - sentMs).toBeGreaterThanOrEqual(30);
    expect(sentMs).toBeGreaterThanOrEqual(requests[at - 1]?.endedMs ?? 0);
  }
  expect((await api.verdict()).story).toContain('gets 429 for request 1, with Retry-After 7 s');
  await expect(api.fault('api fails the next call with 429 and Retry-After 500 ms')).rejects.toThrow('whole number');
});

test.each(['api serves 2 calls at a time', 'api allows 2 calls a minute'])('fault() takes “%s”', async (limit) => {
  const api = await started('app calls api. api takes 1 min');
  await expect(api.fault(`2 s: ${limit}`)).rejects.toThrow('can’t have a time');
  const fault = await api.fault(limit);
  await expect(api.fault(limit.replace('2', '3'))).rejects.toThrow('has such a limit already');
  const first = await Promise.any([1, 2, 3].map(() => fetch(api.url)));
  expect([first.status, first.headers.has('retry-after')]).toEqual([429, true]);
  expect(api.requests().map(({ status }) => status)).toEqual([undefined, undefined, 429]);
  await expect(fault.heal()).rejects.toThrow('can’t be healed');
  await expect(api.fault(limit)).rejects.toThrow('or put it in the scenario');
});
