import { request as httpRequest } from 'node:http';
import { json } from 'node:stream/consumers';
import { describe, expect, onTestFinished, test } from 'vitest';
import { startService, tryCalls, type ServiceRequest } from '../testing.ts';
import type { TryCallsOptions } from './virtual/options.ts';

const fast = (text: string) => `network delay 1 ms\n${text}`;

async function inVirtualTime(text: string, code: (url: string) => unknown, options?: TryCallsOptions) {
  let value: unknown;
  const result = await tryCalls(
    fast(text),
    ({ url }) =>
      async () =>
        (value = await code(url)),
    options,
  );
  return { value, result, requests: result.requests() };
}

async function overHttp(text: string, code: (url: string) => unknown, options?: TryCallsOptions) {
  const service = await startService(fast(text), options);
  onTestFinished(service.close);
  const value = await code(service.url);
  await service.close();
  return { value, result: await service.verdict(), requests: service.requests() };
}

const api = 'app calls api. api takes 5 ms';
const echo = ({ body }: ServiceRequest): unknown => JSON.parse(body);
const events = ['a', 'b', 'c'].map((data, index) => `id: ${index + 1}\ndata: ${data}\n\n`);
const resuming = ({ headers }: ServiceRequest) => events.slice(Number(headers['last-event-id'] ?? 0));

async function readStream(url: string, resumes: boolean) {
  let text = '';
  for (let tries = 0; tries < 3; tries++) {
    const last = [...text.matchAll(/id: (\d)/g)].at(-1)?.[1];
    try {
      const { body } = await fetch(url, { headers: resumes && last ? { 'Last-Event-ID': last } : {} });
      for await (const piece of body) text += String(Buffer.from(piece));
      break;
    } catch {
      continue;
    }
  }
  return text;
}

describe.each([inVirtualTime, overHttp])('%o', (run) => {
  test.each([true, false])('a cut stream is whole only if the client resumes: %s', async (resumes) => {
    const text = 'app calls api. api takes 100 ms. drop the next message from api to app';
    const { value, requests } = await run(text, (url) => readStream(url, resumes), { chunks: resuming, lostAs: 'cut' });
    expect(value === events.join('')).toBe(resumes);
    expect(requests.map(({ headers }) => 'last-event-id' in headers)).toEqual([false, resumes]);
  });

  test('a stream that is resumed after its last event is empty', async () => {
    const code = async (url: string): Promise<unknown> =>
      (await fetch(url, { headers: { 'Last-Event-ID': '3' } })).text();
    expect(await run(api, code, { chunks: resuming })).toMatchObject({ value: '', result: { holds: true } });
  });

  const init = { method: 'PUT', headers: { Authorization: 'secret' } };
  const viaFetch = async (url: string): Promise<unknown> =>
    (await fetch(url, { ...init, body: 'secret é\r\n0\r\n' })).json();
  const viaHttp = (url: string) =>
    new Promise((resolve) => {
      const request = httpRequest(url, init, (response) => resolve(json(response)));
      request.write('secret é');
      request.end('\r\n0\r\n');
    });

  test.each([viaFetch, viaHttp])('a request %o reaches the function and the list, but not the trace', async (send) => {
    const { value, requests, result } = await run(api, (url) => send(`${url}/a?b=secret`), { answer: (seen) => seen });
    const headers = { authorization: 'secret' };
    expect(value).toMatchObject({ method: 'PUT', url: '/a?b=secret', headers, body: 'secret é\r\n0\r\n' });
    expect(requests).toEqual([{ ...value, sentMs: 0, endedMs: expect.any(Number), status: 200 }]);
    expect(result.trace + JSON.stringify(result)).not.toContain('secret');
  });

  test('the list has a request that fails, but not one that is dropped', async () => {
    const text = `${api}. drop the next message from app to api. api fails the next call with 500`;
    async function code(url: string) {
      for (const path of ['/dropped', '/failed', '/ok']) await fetch(url + path).catch(() => {});
    }
    expect((await run(text, code, { lostAs: 'reset' })).requests.map(({ url }) => url)).toEqual(['/failed', '/ok']);
  });

  test.each([api, 'app pays the bank', 'app calls the model'])(
    'a killed service gets no request: %s',
    async (text: string) => {
      const name = /api|the \w+/.exec(text)[0];
      const { requests } = await run(`${text}. kill ${name} for 60 s`, (url) => fetch(url).catch(() => {}));
      expect(requests).toEqual([]);
    },
  );

  test.each([
    ['app pays the bank. the bank takes 1 ms', ['/0', '/0', '/2']],
    [api, ['/0', '/1', '/2']],
    ['app calls the model. the model takes 1 ms', ['/0', '/1', '/2']],
  ])('only a bank repeats its answer for a key: %s', async (text, expected) => {
    async function code(url: string) {
      const answers: unknown[] = [];
      for (const [index, key] of ['a', 'a', 'b'].entries())
        answers.push(await (await fetch(`${url}/${index}`, { headers: { 'Idempotency-Key': key } })).json());
      return answers;
    }
    expect((await run(text, code, { answer: ({ url }) => url })).value).toEqual(expected);
  });

  test.each([
    [{ answer: echo }, 'GET /, your answer function throws SyntaxError'],
    [{ answer: () => Promise.reject(new Error('late')) }, 'not a promise'],
    [{ answer: () => new Response('') }, 'not a Response'],
    [{ answer: () => 1n }, 'must return a JSON value'],
    [{ chunks: () => 'data' }, 'must return an array'],
  ])('a faulty function leaves the run untested: %#', async (options, why) => {
    const { result } = await run(api, (url) => fetch(url), options);
    expect(result).toMatchObject({ status: 'unknown', why: expect.stringContaining(why) as string });
  });
});

const getJson = async (url: string): Promise<unknown> => (await fetch(url)).json();

test('a status in a computed answer is data, and the function reads the virtual clock', async () => {
  const { result, value } = await inVirtualTime(api, getJson, { answer: () => ({ status: 503, at: new Date() }) });
  expect([result.status, value]).toEqual(['holds', { status: 503, at: '2026-01-01T00:00:00.200Z' }]);
});

test('after a search, the list is of the run that is reported', async () => {
  const pay = (url: string) => fetch(url, { method: 'POST', body: '{}', signal: AbortSignal.timeout(1000) });
  const options = { search: true, answer: echo };
  const { result, requests } = await inVirtualTime(
    'app pays the bank',
    (url) => pay(url).catch(() => pay(url)),
    options,
  );
  expect([result.status, requests.length]).toEqual(['broken', 2]);
});

test('a function gets a body that the list has no room for', async () => {
  const upload = async (url: string): Promise<unknown> =>
    (await fetch(url, { method: 'POST', body: Buffer.alloc(9e6) })).json();
  const code = async (url: string): Promise<unknown> => [await upload(url), await upload(url)];
  const { value, requests } = await overHttp(api, code, { answer: ({ body }) => body.length });
  expect([...value, requests[0].body.length]).toEqual([9e6, 9e6, 9e6]);
  expect(() => requests[1].body).toThrow('keeps only 16 MB');
});
