import { once } from 'node:events';
import http from 'node:http';
import { Readable } from 'node:stream';
import { text as readText } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, onTestFinished, test } from 'vitest';
import { reopenCalls } from '../../authoring/language/own-code/play-calls.ts';
import { readTrace } from '../../trace/ndjson.ts';
import { startService, tryCalls, type TryCallsOptions } from '../testing.ts';

type Code = (url: string) => Promise<unknown>;
type Write = (request: http.ClientRequest) => unknown;

const drop = 'drop the next message from api to web';
const bounded = 'expect nobody waits longer than 30 s';
const failsOnce = 'api fails the next call';
const outage = 'kill api for 1 s';

async function run(lines: string, code: Code, options?: TryCallsOptions) {
  const result = await tryCalls(
    `web calls api\n${lines}`,
    ({ url }) =>
      () =>
        code(url),
    options,
  );
  if (result.trace) expect(reopenCalls(readTrace(result.trace), false)).toBeDefined();
  return result;
}

const verdict = (status: string, why = '') => ({ status, why: expect.stringContaining(why) });
const twice = (call: () => Promise<unknown>) => call().catch(() => sleep(2000).then(call));
const getJson: Code = async (url) => (await fetch(url, { signal: AbortSignal.timeout(2000) })).json();
const onConnect: Write = (request) => request.on('socket', (socket) => socket.on('connect', () => request.end('a')));

function post(url: string, write: Write = (request) => request.end(), options = {}): Promise<http.IncomingMessage> {
  return new Promise((resolve, reject) => {
    const request = http.request(url, { method: 'POST', ...options }, (reply) =>
      reply.statusCode === 200 ? resolve(reply) : reject(new Error('bad status')),
    );
    write(request.on('error', reject));
  });
}

async function upload(url: string, body?: unknown, headers = {}): Promise<void> {
  if (!(await fetch(url, { method: 'PUT', body, headers, duplex: 'half' })).ok) throw new Error('bad status');
}

async function* pieces(delayMs = 0): AsyncGenerator<Buffer> {
  if (delayMs > 0) await sleep(delayMs);
  yield Buffer.from('a');
}

function timingHeaders(url: string): Promise<Response> {
  const controller = new AbortController();
  const timer = setTimeout(() => controller.abort(), 2000);
  return fetch(url, { signal: controller.signal }).finally(() => clearTimeout(timer));
}

const untimedBody: Code = async (url) => (await timingHeaders(url)).text();

describe('a kill acts on the connection', () => {
  const slow: [string, Code][] = [
    ['node:http', (url) => post(url, (request) => setTimeout(() => request.end('a'), 5000))],
    ['fetch', (url) => upload(url, pieces(5000))],
  ];

  test.each<[string, Code]>([...slow, ['a client that waits to be connected', (url) => post(url, onConnect)]])(
    '%s is refused before it has written',
    async (_, code) => {
      expect(await run(outage, (url) => twice(() => code(url)))).toMatchObject({
        status: 'holds',
        story: expect.stringMatching(/0\.2\d s .*request 1 is refused/),
      });
    },
  );

  test.each(slow)('%s is reset during its upload', async (_, code) => {
    const result = await run(`1 s: ${outage}`, (url) => twice(() => code(url)));
    expect(result).toMatchObject({ status: 'holds', story: expect.stringMatching(/1\.00 s .*connection reset/) });
    expect(result.figure()).toContain('reset');
  });

  test('over HTTP, a refusal counts although nothing was written', async () => {
    const service = await startService('web calls api\nkill api\nexpect 1 call');
    onTestFinished(service.close);
    await expect(post(service.url, onConnect)).rejects.toThrow('ECONNREFUSED');
    (await service.verdict()).assert();
  });
});

describe('a reply that stops in its body', () => {
  const ignoringErrors: Code = (url) =>
    post(url, undefined, { signal: AbortSignal.timeout(5000) }).then(
      (reply) => new Promise((resolve) => reply.resume().on('end', resolve)),
    );

  describe.each([
    ['fetch', async (url: string) => (await fetch(url, { signal: AbortSignal.timeout(2000) })).body],
    ['node:http', (url: string) => post(url, undefined, { signal: AbortSignal.timeout(2000) })],
  ])('through %s', (_, open) => {
    test.each<[TryCallsOptions, string, string]>([
      [{ lostAs: 'stall', answer: 'abcd' }, '"ab', 'stops waiting'],
      [{ lostAs: 'cut', answer: 'abcd' }, '"ab', 'reset'],
      [{ chunks: ['a', 'b', 'c'] }, 'ab', 'after 2 of 3 chunks'],
      [{ lostAs: 'reset', chunks: ['a', 'b'] }, 'a', 'reset'],
    ])('with %j gives %s', async (options, expected, ending) => {
      let seen = '';
      const read: Code = async (url) => {
        seen = '';
        for await (const piece of await open(url)) seen += Buffer.from(piece).toString();
      };
      const { status, story } = await run(drop, read, options);
      expect([status, seen, story]).toEqual(['broken', expected, expect.stringContaining(ending)]);
    });
  });

  test.each<[string, Code]>([
    ['the first reply', untimedBody],
    ['a later reply', (url) => getJson(url).then(() => untimedBody(url))],
    ['an error', (url) => timingHeaders(url).then(async (reply) => reply.ok || reply.text())],
    ['a reader that ignores errors', ignoringErrors],
  ])('is found by the search in %s, and can be repeated', { tags: 'nightly' }, async (_, code) => {
    const found = await run(bounded, code, { search: true });
    expect(found).toMatchObject(verdict('broken', "lostAs: 'stall'"));
    expect((await run(`${bounded}\n${found.fault}`, code, { lostAs: 'stall' })).trace).toBe(found.trace);
  });

  test.each<[string, Code]>([
    ['times the body too', getJson],
    ['needs only the headers', timingHeaders],
  ])('leaves code alone that %s', { tags: 'nightly' }, async (_, code) => {
    expect(await run(bounded, code, { search: true })).toMatchObject(verdict('holds', '2 stalled answers, 2 cut'));
  });

  test('is mentioned if only the timeout of fetch ends the wait for it', { tags: 'nightly' }, async () => {
    const search = async (code: Code) => (await run('expect at most 1 call', code, { search: true })).why;
    expect(await search(untimedBody)).toContain('after 300 s');
    expect(await search(timingHeaders)).not.toContain('after 300 s');
  });

  test('may stay open after its call', async () => {
    expect(await run(drop, post, { lostAs: 'stall' })).toMatchObject(verdict('holds', 'part of a reply'));
  });

  test('hangs a reader that ignores the reset of a kill', async () => {
    const result = await run(`api takes 4 s\n1 s: ${outage}`, ignoringErrors, { chunks: ['a', 'b'] });
    expect(result).toMatchObject(verdict('broken', 'never ends'));
  });

  test('fails a call that parses the half', async () => {
    const parse: Code = async (url) => JSON.parse(String(await once(await post(url), 'data'))) as unknown;
    expect(await run(drop, parse, { lostAs: 'cut' })).toMatchObject(verdict('broken', 'fails'));
  });

  test('over HTTP', async () => {
    const service = await startService(`web calls api\n${drop}`, { lostAs: 'cut' });
    onTestFinished(service.close);
    await expect(readText(await post(service.url))).rejects.toThrow('aborted');
  });
});

describe('a retry’s body', () => {
  const piping = (url: string, body = Readable.from(['a'])) => twice(() => post(url, (request) => body.pipe(request)));
  const iterating = (url: string, body = pieces()) => twice(() => upload(url, body));

  test.each<[string, Code]>([
    [failsOnce, piping],
    [outage, piping],
    [failsOnce, iterating],
  ])('is lost if a stream is used again after “%s” (%#)', async (fault, code) => {
    expect(await run(`${fault}\nexpect 2 calls`, code)).toMatchObject(verdict('broken', 'has lost its body'));
  });

  test.each<[string, string, Code]>([
    ['a new stream', failsOnce, (url) => twice(() => upload(url, pieces()))],
    ['a stream that a refusal left unread', outage, iterating],
    ['another query', failsOnce, (url) => upload(url, 'a').catch(() => upload(`${url}?cancel`))],
    [
      'a resumed upload',
      failsOnce,
      (url) => upload(url, 'a').catch(() => upload(url, '', { 'Content-Range': 'bytes */1' })),
    ],
    ['an empty request after a success', '', (url) => upload(url, 'a').then(() => upload(url))],
    ['parallel requests', '', (url) => Promise.all([upload(url, 'a'), upload(url)])],
  ])('is not missed in %s', async (_, fault, code) => expect(await run(fault, code)).toMatchObject(verdict('holds')));

  test.each([
    [{ 'Zootrope-Call': '1' }, 'broken'],
    [{}, 'holds'],
  ])('over HTTP, an empty second request with %j is %s', async (headers, status) => {
    const service = await startService(`web calls api\n${failsOnce}\nexpect 2 calls`);
    onTestFinished(service.close);
    await upload(service.url, 'a', headers).catch(() => upload(service.url, '', headers));
    expect(await service.verdict()).toMatchObject(verdict(status));
  });
});

test.each<[string, string, string, Code]>([
  ['the body', 'holds', '', getJson],
  ['a field of the body', 'holds', '', (url) => getJson(url).then(({ status }) => ({ statusCode: status }))],
  ['the body after a real 500', 'holds', `${failsOnce} with 500`, (url) => fetch(url).then(() => getJson(url))],
  ['a real 500', 'broken', `${failsOnce} with 500`, (url) => fetch(url).then(({ status }) => ({ status }))],
  ['its own 500 in an outage', 'broken', outage, (url) => fetch(url).catch(() => ({ status: 500 }))],
  ['its own 502', 'broken', '', (url) => fetch(url).then(() => ({ status: 502 }))],
  ['Response.error()', 'broken', outage, (url) => fetch(url).catch(() => Response.error())],
])('with status: 500 in the body of a 200, returning %s: %s', async (_, status, fault, code) => {
  expect(await run(fault, code, { answer: { status: 500 } })).toMatchObject(verdict(status));
});
