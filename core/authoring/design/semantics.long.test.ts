/** A design means what the same JavaScript and the same Redis commands mean, or its author is told. */

import { describe, expect, test } from 'vitest';
import { codeEffects } from './code-effects.ts';
import { designOf } from './fixtures/design-of.ts';
import { openTrace, simulatedTrace } from './fixtures/simulated-trace.ts';
import { diagramOf, transcriptOf } from './fixtures/transcript.ts';
import { drawsRandom } from './random-numbers.ts';

const inA = (code: string) => `const a = participant('A'); const r = store('R');
const b = participant('B', { ok: () => 'ok', busy() { throw { retryAfter: 5000 }; }, hang: () => sleep(Infinity) });
at(0, a, async (me) => { ${code} });`;

const runOf = async (code: string) => (await designOf(inA(code))).cases[0].asWritten;

async function logsOf(code: string): Promise<string[]> {
  const { records } = await runOf(code);
  return records.flatMap(codeEffects).flatMap((effect) => (effect.type === 'logged' ? effect.text : []));
}

const timed = (call: string) => `() => { console.log(Date.now()); return ${call}; }`;

describe('a wait function', () => {
  test.each([
    [
      'gets the error',
      `await retry({ tries: 2, wait: (n, e) => e.retryAfter }, ${timed('b.busy()')}).catch(() => {});`,
      ['0', '5002'],
    ],
    [
      'sees what the try has changed',
      `let ms = 0; await retry({ wait: () => ms }, ${timed('(ms += 10, b.busy())')}).catch(() => {});`,
      ['0', '12', '34'],
    ],
    [
      'follows a timeout, but not the last try',
      'await retry({ tries: 2, timeout: 50, wait: (n, e) => (console.log(n, e.name), 7) }, () => b.hang()).catch(() => console.log(Date.now()));',
      ['1 TimeoutError', '107'],
    ],
    [
      'is not called after a success',
      'console.log(await retry({ wait: () => console.log(0) }, () => b.ok()));',
      ['ok'],
    ],
    [
      'keeps within the deadline',
      "await retry({ deadline: '8s', wait: (n, e) => e.retryAfter }, () => b.busy()).catch((e) => console.log(Date.now(), e.retryAfter));",
      ['5004 5000'],
    ],
    [
      'ends the retry by throwing',
      "for (const n of [1, 2]) await retry({ wait() { throw 'stop'; } }, () => b.busy()).catch((e) => console.log(Date.now(), e));",
      ['2 stop', '4 stop'],
    ],
    [
      'belongs to its own retry',
      'await Promise.all([30, 10].map((ms) => retry({ tries: 2, wait: () => ms }, () => b.busy()).catch(() => console.log(ms, Date.now()))));',
      ['10 14', '30 34'],
    ],
  ])('%s', async (_, code, logs) => expect(await logsOf(code)).toEqual(logs));

  test('replays from its trace', async () => {
    const source = inA('await retry({ wait: (n) => n * 100 }, () => b.busy()).catch(() => {});');
    expect(await openTrace(await simulatedTrace(source))).toMatchObject({ real: { findings: [] } });
  });

  test.each([
    ['(n, baseMs = 200) => baseMs * n', 200],
    ['(n, isUrgent = false) => (isUrgent ? 1 : 200)', 200],
    ['(n, options = { baseMs: 200 }) => options.baseMs', 200],
    ['function (n, unit = "ms") { return 200 + unit; }', 200],
    ['(n, { baseMs = 200 } = {}) => baseMs', 200],
    ['(n, error, factor = 2) => error.retryAfter * factor', 10_000],
    ['(n, error = {}) => error.retryAfter ?? 1', 5000],
    ['(n, error = null) => error?.retryAfter ?? 1', 5000],
    ['(n, { retryAfter = 1 } = {}) => retryAfter', 5000],
    ['(n = 1, error) => error.retryAfter', 5000],
    ['(...all) => all[1].retryAfter', 5000],
    ['function () { return arguments[1].retryAfter; }', 5000],
  ])('gets the error only if it has a parameter for it: %s', async (wait, ms) => {
    const code = `await retry({ tries: 2, wait: ${wait} }, ${timed('b.busy()')}).catch(() => {});`;
    expect(await logsOf(code)).toEqual(['0', String(ms + 2)]);
  });

  test('is drawn, and is no random number', async () => {
    const code = 'await retry({ tries: 2, wait: (n, e) => e.retryAfter }, () => b.busy()).catch(() => {});';
    expect(transcriptOf(await diagramOf(inA(code))).join('\n')).toMatch(/\[wait\].*5\ss/);
    expect((await runOf(code)).records.some(drawsRandom)).toBe(false);
    expect(
      (await runOf("await retry({ jitter: '1s' }, () => b.busy()).catch(() => {});")).records.some(drawsRandom),
    ).toBe(true);
  });
});

test.each([
  ['a sleep that has run out takes no time', "await sleep(-2); await sleep('-2ms'); console.log(Date.now());", ['0']],
  [
    'a timeout that has run out throws',
    'await timeout(-2, () => b.ok()).catch((e) => console.log(e.name));',
    ['TimeoutError'],
  ],
  [
    'so does a deadline',
    'await retry({ deadline: -2 }, () => b.ok()).catch((e) => console.log(e.name));',
    ['TimeoutError'],
  ],
  [
    'a breaker allows a trial as soon as its time is up',
    `const guard = breaker({ failures: 1, openFor: 30 });
    for (const ms of [29, 30]) { await guard(() => b.busy()).catch(() => {}); await sleep(ms);
      console.log(await guard(() => b.ok()).catch((e) => e.message)); await sleep(99); }`,
    ['breaker is open', 'ok'],
  ],
  [
    'ifValue compares text',
    `await r.set('n', '5'); await r.incr('n'); await r.set('lock', me);
    console.log(await r.del('n', { ifValue: '06' }), await r.del('n', { ifValue: '6' }), await r.del('lock', { ifValue: 'A' }));`,
    ['false true true'],
  ],
])('%s', async (_, code, logs) => expect(await logsOf(code)).toEqual(logs));

test.each([
  ["await r.set('k', 1, { ttl: '9s' }, 'NX');", 'nothing after its options'],
  ["await r.incr('k', undefined, 5);", 'nothing after its options'],
  ["await r.set('k', 1, { ttl: -1 });", 'above 0'],
  ['await retry({ wait: (n, e) => e.after }, () => b.busy()).catch(() => {});', 'is not a time'],
  ["await zk.delete('/'); }); const zk = zookeeper(); at(0, () => {", /^ZooKeeper’s root/],
])('this is refused: %s', (code, message) => expect(designOf(inA(code))).rejects.toThrow(message));

test('an endless run names the unref() that did not end it', { tags: 'nightly' }, () =>
  expect(designOf(inA('setInterval(() => {}, 1000).unref();'))).rejects.toThrow('unref() has no effect'),
);

test.each([
  ['await retry({ factor: 2 }, () => b.ok());', 'factor has no effect'],
  ["await retry({ jitter: 'full' }, () => b.ok());", "jitter: 'full' has no effect"],
  ['await breaker({ percent: 50, window: 10 })(() => b.ok());', '10 ms, not 10 calls'],
  ['await breaker({ percent: 0.5 })(() => b.ok());', 'percent: 50'],
  ["await r.set('k', null);", 'counts as absent'],
  ["await timeout(9, () => b.ok(), 'fallback');", 'takes 2 arguments'],
  ["const guard = breaker(); await guard(() => b.ok(), () => 'fallback');", 'takes 1 argument,'],
  ['setTimeout(() => {}, 9).unref();', 'unref() has no effect'],
])('this gets a warning: %s', async (code, message) => {
  expect((await designOf(inA(code))).warnings).toEqual([{ line: 3, message: expect.stringContaining(message) }]);
});

test.each([
  "await retry({ wait: 5, factor: 2 }, () => b.ok()); await retry({ jitter: '1s' }, () => b.ok());",
  'await breaker({ percent: 50, window: 10, minCalls: 1 })(() => b.busy()).catch(() => {});',
  'const retry = (x, y, z) => z; retry(1, 2, 3); (({ sleep }) => sleep(1, 2, 3))({ sleep: retry });',
])('this gets none: %s', async (code) => expect((await designOf(inA(code))).warnings).toEqual([]));
