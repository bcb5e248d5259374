import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, onTestFinished, test } from 'vitest';
import { run as runText } from '../../authoring/language/index.ts';
import { reopenCalls } from '../../authoring/language/own-code/play-calls.ts';
import { readTrace } from '../../trace/ndjson.ts';
import { startService, tryCalls } from '../testing.ts';

const run = (text: string, code: (url: string) => unknown, options?: object) =>
  tryCalls(
    text,
    ({ url }) =>
      () =>
        code(url),
    options,
  );
const get = (url: string) => fetch(url);
const secondsNow = () => Math.round(performance.now() / 1000);
const codeOf = (error: unknown) =>
  ((error as Error).cause as { code: string } | undefined)?.code ?? (error as Error).name;

/** What a client sees that retries after a second, and when. Its trace must replay and draw. */
async function attempts(text: string) {
  let seen: string[] = [];
  const result = await run(text, async (url: string) => {
    for (seen = []; seen.length < 6; await sleep(1000)) {
      const ending = await fetch(url).then(({ status }) => status, codeOf);
      seen.push(`${ending} at ${secondsNow()}`);
      if (ending === 200) return;
    }
  });
  expect(result.status, result.why).toBe('holds');
  expect(reopenCalls(readTrace(result.trace))).toBeDefined();
  expect(result.figure()).toContain('<svg');
  return seen.join(', ');
}

function testFaults(opening: string) {
  test.each([
    ['kill api for 2 s', 'ECONNREFUSED at 0, ECONNREFUSED at 1, 200 at 4'],
    ['1 s: kill api for 2 s', 'ECONNRESET at 1, ECONNREFUSED at 2, 200 at 5'],
    ['pause api for 4 s\n3 s: kill api for 2 s', 'ECONNRESET at 3, ECONNREFUSED at 4, 200 at 7'],
    ['lose a reply to web\n3 s: kill api for 2 s', 'ECONNRESET at 3, ECONNREFUSED at 4, 200 at 7'],
    ['api fails 100 % of calls for 1 s', '503 at 2, 200 at 5'],
    ['api fails 100 % of calls for 3 s\nkill api for 2 s', 'ECONNREFUSED at 0, ECONNREFUSED at 1, 503 at 4, 200 at 7'],
    ['api fails 100 % of calls for 4 s\npause api for 3 s', '503 at 5, 200 at 8'],
    ['api fails the next 2 calls with 500', '500 at 2, 500 at 5, 200 at 8'],
    ['api fails the next call with 529\napi fails the next call', '529 at 2, 503 at 5, 200 at 8'],
    ['api fails the next call\n1 s: pause api for 2 s', '503 at 3, 200 at 6'],
    ['api fails the next call with 401\npause api for 3 s', '401 at 5, 200 at 8'],
  ])('with calls of 2 s, %j gives %s', async (faults, expected) => {
    const charges = opening.includes('pays')
      ? `\nexpect ${faults.includes('lose a reply') ? 'at most 2 charges' : 'at most 6 calls'}`
      : '';
    expect(await attempts(`${opening}\napi takes 2 s\n${faults}${charges}`)).toBe(expected);
  });
}

describe.each(['web calls api'])('%j', testFaults);
describe.each(['web calls api\napi serves 2 calls at a time', 'web pays api'])('%j', testFaults);

test('the figure tells a refused connection from a timeout', async () => {
  expect((await run('shop pays the bank\nkill the bank', get)).figure()).toContain('connection is refused');
});

test('counted failures work in a simulated text, and over HTTP', async () => {
  const { judged } = runText('web calls api, tries 5 times\napi fails the next 2 calls with 500\nexpect 3 calls');
  expect(judged).toMatchObject([{ holds: true }]);
  const service = await startService('web calls api\nexpect 3 calls');
  onTestFinished(service.close);
  const status = async () => (await fetch(service.url)).status;
  expect(await status()).toBe(200);
  await service.fault('api fails the next call with 418');
  expect([await status(), await status()]).toEqual([418, 200]);
  (await service.verdict()).assert();
});

test('a status that is no error is refused', async () => {
  await expect(run('web calls api\napi fails the next call with 200', get)).rejects.toThrow('from 400 to 599, not 200');
});

describe('a stream', () => {
  const chunks = ['a', 'b', 'c', 'd'];

  async function arrivals(faults: string) {
    let seen: string[] = [];
    async function read(url: string) {
      seen = [];
      for await (const chunk of (await fetch(url)).body) seen.push(`${Buffer.from(chunk).toString()}${secondsNow()}`);
    }
    const hiding = (url: string) => read(url).catch((error: unknown) => seen.push(codeOf(error)));
    const result = await run(`web calls api\napi takes 3 s\n${faults}`, hiding, { chunks });
    expect(reopenCalls(readTrace(result.trace))).toBeDefined();
    return { ...result, seen: seen.join(' ') };
  }

  test.each([
    ['', 'a0 b1 c2 d3'],
    ['api serves 1 call at a time', 'a0 b1 c2 d3'],
    ['2 s: pause api for 5 s', 'a0 b1 c7 d7'],
    ['2 s: pause api for 400 s', 'a0 b1 UND_ERR_BODY_TIMEOUT'],
    ['2 s: kill api', 'a0 b1 ECONNRESET'],
  ])('under %j arrives as %s', async (faults, expected) => expect((await arrivals(faults)).seen).toBe(expected));

  test('that is cut is no plain success, even if the code hides the error', async () => {
    const { why, story } = await arrivals('2 s: kill api');
    expect([why, story]).toEqual([
      expect.stringContaining('only part of a reply'),
      expect.stringContaining('after 2 of 4 chunks'),
    ]);
  });

  test('over HTTP is sent to those who ask for it, and cut by a kill', async () => {
    const service = await startService('web calls api', { chunks, answer: 'whole' });
    onTestFinished(service.close);
    const ask = (stream) => fetch(service.url, { method: 'POST', body: JSON.stringify({ stream }) });
    expect([await (await ask(false)).json(), await (await ask(true)).text()]).toEqual(['whole', 'abcd']);
    await service.fault('api takes 300 s');
    const reader = (await ask(true)).body.getReader();
    expect(String(Buffer.from((await reader.read()).value))).toBe('a');
    await service.fault('kill api');
    await expect(reader.read()).rejects.toThrow('terminated');
  });

  test.each([[[]], ['a'], [[{}]]])('cannot have the chunks %j', async (wrong) => {
    await expect(run('web calls api', get, { chunks: wrong })).rejects.toThrow('chunks must be an array');
  });
});

describe('no empty all-clear', () => {
  const flaky = 'shop pays the bank\nthe bank fails 50 % of calls';

  test('a random fault is tried under several seeds, and the verdict names the one that breaks the code', async () => {
    const { status, why } = await run(flaky, get);
    const again = await run(flaky, get, { seed: Number(/seed (\d+)/.exec(why)[1]) });
    expect([status, again.status]).toEqual(['broken', 'broken']);
  });

  test.each([
    [flaky, { seed: 7 }],
    ['web calls api\napi fails 1 of 100000 calls', {}],
    ['web calls api\n5 s: api fails the next call', {}],
  ])('%j with %j hits nothing', async (text, options) => {
    expect(await run(text, get, options)).toMatchObject({
      status: 'unknown',
      why: expect.stringContaining('hits nothing'),
    });
  });

  test('a returned 502 is a failed call, and so is a 4xx from the service', async () => {
    const text = 'web calls api\napi fails the next call with 404';
    expect((await run(text, get)).status).toBe('broken');
    expect((await run(text, (url: string) => get(url).then(() => ({ statusCode: 502 })))).status).toBe('broken');
  });

  test('the default body is blamed only if the code also rejects it without a fault', async () => {
    const reject = () => Promise.reject(new Error('unexpected shape'));
    expect((await run('web calls api', (url: string) => get(url).then(reject))).why).toMatch(
      /^Not tested.*option answer/,
    );
    const botchesRetry = async (url: string) => (await get(url)).ok || get(url).then(reject);
    expect((await run('web calls api\napi fails the next call', botchesRetry)).status).toBe('broken');
  });

  test('the story follows the caller that the expectation names', async () => {
    const text = '3 users call api at once\n2 s: bo calls api\nkill api\nexpect bo succeeds';
    expect((await run(text, get)).story).toContain('bo’s request 1 is refused');
  });
});

describe.each(['web calls api', 'web pays api'])('the search in %j', (text) => {
  const retryingAllBut = (fatal) => async (url: string) => {
    for (; ; await sleep(5000)) {
      const init = { headers: { 'Idempotency-Key': 'k' }, signal: AbortSignal.timeout(5000) };
      const ending = await fetch(url, init).then(({ status }) => status, codeOf);
      if (ending === fatal) throw new Error(String(ending));
      if (ending === 200) return;
    }
  };

  test.each([
    ['ECONNREFUSED', 'broken'],
    ['ECONNRESET', 'broken'],
    [503, 'broken'],
    ['nothing', 'holds'],
  ])('finds that code which gives up on %s is %s', { tags: 'nightly' }, async (fatal, status) => {
    expect((await run(text, retryingAllBut(fatal), { search: true })).status).toBe(status);
  });
});

test('the search leaves the recovery time that the text allows', { tags: 'nightly' }, async () => {
  const text = 'web calls api 2 times a second\n5 s: kill api for 10 s\nexpect no failed call after 25 s';
  function withBreaker({ url }: { url: string }) {
    let openUntilMs = 0;
    return async () => {
      if (Date.now() < openUntilMs) throw new Error('open');
      if (
        await fetch(url, { signal: AbortSignal.timeout(1000) }).then(
          ({ ok }) => ok,
          () => false,
        )
      )
        return;
      openUntilMs = Date.now() + 3000;
      throw new Error('failed');
    };
  }
  const { status, why } = await tryCalls(text, withBreaker, { search: true });
  expect([status, why]).toEqual(['holds', expect.stringContaining('That run had no added faults. The search tried')]);
});

describe('an error without Retry-After', () => {
  const retrying = (waitMsAfter: (response: Response) => number) => async (url: string) => {
    await sleep(waitMsAfter(await fetch(url)));
    return fetch(url);
  };
  const obeys = retrying(({ headers }) => 1000 * Number(headers.get('Retry-After') ?? 1));
  const ignores = retrying(() => 1000);
  const failing = (status: number, claim: string) => `web calls api. api fails the next call with ${status}. ${claim}`;

  test.each([
    [failing(503, 'expect no failed call'), obeys, 'holds', true],
    [failing(429, 'expect at most 1 call'), obeys, 'broken', true],
    [failing(429, 'expect at most 1 call before 500 ms'), ignores, 'holds', true],
    [failing(503, 'expect no failed call'), ignores, 'holds', false],
    [failing(500, 'expect at most 1 call before 500 ms'), obeys, 'holds', false],
    ['2 callers call api at once. api serves 1 call at a time. expect at most 4 calls', obeys, 'holds', false],
  ])('is named only if the verdict may depend on it: %s (%#)', async (text, code, status, isNamed) => {
    const result = await run(text, code);
    expect([result.status, result.why.includes('Retry-After')]).toEqual([status, isNamed]);
  });

  test('is named if only the search sends it', async () => {
    const patient = async (url: string) =>
      void (await fetch(url, { signal: AbortSignal.timeout(1000) })).headers.get('retry-after');
    const { why } = await run('web calls api. expect at most 1 call', patient, { search: true });
    expect(why).toMatch(/none breaks it\. Your code looks for Retry-After, and the 503 has none/);
  });
});

test('the search names the kinds of fault that it has not tried', async () => {
  const text = 'web calls api. expect at most 1 call after 300 ms';
  const once = (url: string) => fetch(url, { signal: AbortSignal.timeout(1000) }).then((response) => response.text());
  const { why } = await run(text, once, { search: true });
  expect(why).toMatch(/Not tried: .*HTTP 503 errors/);
});
