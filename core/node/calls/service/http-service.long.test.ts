import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { get } from 'node:http';
import { connect as connectHttp2 } from 'node:http2';
import { connect } from 'node:net';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { startService, type TestServiceOptions } from '../../testing.ts';

async function started(text: string, options?: TestServiceOptions) {
  const service = await startService(`network delay 1 ms\n${text}`, options);
  onTestFinished(service.close);
  return { ...service, port: Number(new URL(service.url).port) };
}

const headers = { 'Zootrope-Call': 'order-1' };

const viaFetch = (url: string): Promise<unknown> =>
  fetch(url, { headers }).then(
    ({ status }) => status,
    (error: unknown) => (error as { cause: { code: string } }).cause.code,
  );

const viaHttp = (url: string): Promise<unknown> =>
  new Promise((resolve) => {
    const request = get(url, { headers }, (response) => resolve(response.resume().statusCode));
    request.on('error', ({ code }: NodeJS.ErrnoException) => resolve(code));
  });

async function viaProcess(url: string): Promise<string> {
  const program = `http.get('${url}', (r) => console.log('' + r.resume().statusCode)).on('error', (e) => console.log(e.code))`;
  return (await promisify(execFile)(process.execPath, ['-e', program])).stdout.trim();
}

test.each([viaFetch, viaHttp])('a kill resets and refuses, and each attempt %o counts once', async (call) => {
  const api = await started('app calls api. api takes 1 ms. expect 3 calls. expect no failed call');
  const slowness = await api.fault('api takes 60 s');
  const idle = once(connect(api.port, '127.0.0.1'), 'error');
  const waiting = call(api.url);
  await expect.poll(async () => (await api.verdict()).story).toContain('request 1');
  await slowness.heal();
  const kill = await api.fault('kill api');
  expect(await idle).toMatchObject([{ code: 'ECONNRESET' }]);
  expect([await waiting, await call(api.url)]).toEqual(['ECONNRESET', 'ECONNREFUSED']);
  await kill.heal();
  expect(await call(api.url)).toBe(200);
  const { holds, why } = await api.verdict();
  expect(holds, why).toBe(true);
});

test.each([
  [viaFetch, 'ECONNREFUSED'],
  [viaProcess, 'ECONNRESET'],
])('a timed kill at the start waits for the first attempt %o, and then ends', async (call, code) => {
  const bank = await started('shop pays the bank. kill the bank for 300 ms. expect 1 charge');
  expect(await call(bank.url)).toBe(code);
  await expect.poll(() => viaFetch(bank.url), { timeout: 5000 }).toBe(200);
  expect(await bank.verdict()).toMatchObject({ status: 'holds' });
});

test.each([
  ['1 charge', 'holds', 'ECONNREFUSED'],
  ['at most 1 call', 'unknown', 'ECONNRESET'],
  ['1 charge before 60 s', 'unknown', 'ECONNRESET'],
])('after refusing another process, “%s” is %s, and says what was not seen', async (claim, status, first) => {
  const bank = await started(`shop pays the bank. expect ${claim}`);
  const kill = await bank.fault('kill the bank');
  expect([await viaProcess(bank.url), await viaProcess(bank.url)]).toEqual([first, 'ECONNREFUSED']);
  await kill.heal();
  expect(await viaProcess(bank.url)).toBe('200');
  expect(await bank.verdict()).toMatchObject({ status, why: expect.stringContaining('can’t see') as string });
});

test.each(['expect 2 calls', ''])('a process that calls only during a kill keeps “%s” from passing', async (line) => {
  const api = await started(`app calls api. ${line}`);
  const kill = await api.fault('kill api');
  await viaProcess(api.url);
  await viaFetch(api.url);
  await kill.heal();
  expect(await viaFetch(api.url)).toBe(200);
  expect(await api.verdict()).toMatchObject({ status: 'unknown', why: expect.stringContaining('can’t see') as string });
});

test('a port that watches for other processes refuses this one just as a closed port does', async () => {
  const errors: object[] = [];
  for (const claim of ['1 call', '1 charge']) {
    const bank = await started(`shop pays the bank. expect ${claim}`);
    await bank.fault('kill the bank');
    const socket = connect(bank.port, '127.0.0.1').on('connect', () => errors.push(new Error('connected')));
    const [error] = (await once(socket, 'error')) as [{ port: number; message: string }];
    errors.push({ ...error, port: error.port === bank.port, message: error.message.replace(`:${bank.port}`, '') });
  }
  expect(errors).toEqual([errors[1], errors[1]]);
});

test('if the port is taken during a kill, healing fails and nothing is judged', async () => {
  const bank = await started('shop pays the bank. expect 1 charge');
  const kill = await bank.fault('kill the bank');
  await started('app calls api', { port: bank.port });
  await expect(kill.heal()).rejects.toThrow('something else took the port');
  expect((await bank.verdict()).why).toContain('Not tested. The service could not restart');
});

test('an HTTP/2 client is told to use HTTP/1.1', async () => {
  const api = await started('app calls api');
  const session = connectHttp2(api.url).on('error', () => {});
  expect(String((await once(session, 'goaway'))[2])).toContain('set your client to HTTP/1.1');
  expect((await api.verdict()).why).toContain('it uses HTTP/2');
});
