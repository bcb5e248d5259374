import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { replay } from '../../kernel/replay.ts';
import type { Trace, TraceRecord } from '../../trace/record.ts';
import { withContext } from './call-context.ts';
import { hedge, retry, timeout } from './policies.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const numbers = Array.from({ length: 600 }, (_, number) => number);

function echoAfter(ms: number): (number: number) => Promise<number> {
  return (number) => new Promise((resolve) => setTimeout(resolve, ms, number));
}

/** @returns each call's result, or the message of its error. */
function burst(call: (number: number) => Promise<number>): Promise<(number | string)[]> {
  return Promise.all(numbers.map((number) => call(number).catch((error: unknown) => (error as Error).message)));
}

test.each([
  ['retry', () => retry(echoAfter(10))],
  ['timeout', () => timeout(echoAfter(10))],
  ['hedge', () => hedge(echoAfter(10))],
])(
  '%s keeps only 256 machines after a burst, and gives the next burst the same addresses',
  { tags: 'nightly' },
  async (_, wrap) => {
    const policy = wrap();
    const addresses: string[][] = [];
    for (let round = 0; round < 2; round++) {
      const ended = burst(policy);
      addresses.push(Object.keys(policy.actors()));
      await vi.runAllTimersAsync();
      expect(await ended).toEqual(numbers);
      expect(Object.keys(policy.actors())).toHaveLength(256);
    }
    expect(addresses[0]).toHaveLength(600);
    expect(addresses[1]).toEqual(addresses[0]);
  },
);

test('a call that hangs keeps its own machine, and no others of its burst', async () => {
  const policy = timeout((number: number) => echoAfter(number === 599 ? 5000 : 10)(number));
  const ended = burst(policy);
  await vi.advanceTimersByTimeAsync(100);
  expect(Object.keys(policy.actors())).toHaveLength(257);
  await vi.runAllTimersAsync();
  expect(await ended).toEqual(numbers);
});

test('a late answer reaches nobody, whether its machine has ended or has another call', async () => {
  let delayMs = 150;
  const policy = timeout((number: number) => echoAfter(delayMs)(number), { totalMs: 100, onTimeout: 'abandons' });
  const abandoned = burst((number) => policy(-number));
  await vi.advanceTimersByTimeAsync(110);
  delayMs = 80;
  const later = Promise.all(numbers.slice(0, 400).map((number) => policy(number)));
  await vi.runAllTimersAsync();
  expect(new Set(await abandoned)).toEqual(new Set([expect.stringContaining("timeout's totalMs is 100")]));
  expect(await later).toEqual(numbers.slice(0, 400));
});

test('cancelling a burst aborts every attempt, and ends the surplus machines of nested wrappers', async () => {
  const signals: AbortSignal[] = [];
  const work = withContext(({ signal }, number: number) => {
    signals.push(signal);
    return echoAfter(1000)(number);
  });
  const policy = retry(timeout(work));
  const controller = new AbortController();
  const ended = burst(policy.with({ signal: controller.signal }));
  controller.abort(new Error('stop'));
  expect(await ended).toEqual(numbers.map(() => 'stop'));
  expect(signals.filter(({ aborted }) => aborted)).toHaveLength(600);
  expect(Object.keys(policy.actors())).toHaveLength(2 * 256);
});

test('the records of large bursts replay', async () => {
  const records: TraceRecord[] = [];
  const policy = retry(echoAfter(10), { onRecord: (record) => void records.push(record) });
  for (let round = 0; round < 2; round++) await Promise.all([burst(policy), vi.runAllTimersAsync()]);
  expect(records.map(({ actor }) => actor)).toContain('retry/600');
  expect(replay({ records } as Trace, policy.actors()).records).toEqual(records);
});

test('an effect in a record stays as it was emitted when the next wrapper receives it', async () => {
  const effects: unknown[] = [];
  const onRecord = (record: TraceRecord) => void effects.push(...(record.kind === 'step' ? record.effects : []));
  const ended = retry(timeout(echoAfter(10)), { onRecord })(1);
  await vi.runAllTimersAsync();
  await ended;
  expect(effects).toMatchObject([{ type: 'call' }, { type: 'call' }, { type: 'settled' }, { type: 'settled' }]);
  for (const effect of effects) expect(effect).not.toHaveProperty('nowMs');
});
