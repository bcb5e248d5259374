import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { createActor } from 'xstate';
import { breakerCorrected, breakerMachine, circuitBreaker } from './index.ts';

let blockedMs = 0;

/** Time passes, as in a long synchronous computation, and no timer fires. */
function block(ms: number): void {
  blockedMs += ms;
}

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date'], now: 0 });
  blockedMs = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => Date.now() + blockedMs);
});

afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
});

function answersAfter(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}

/** @returns the state of a breaker with a `slowMs` of 1 s, after a burst of 500 calls. */
async function stateAfterBurst(work: () => Promise<void>, onAnswer = () => {}): Promise<string> {
  const breaker = circuitBreaker(work, { slowMs: 1000 });
  const ended = Promise.allSettled(Array.from({ length: 500 }, () => breaker().then(onAnswer)));
  await vi.runAllTimersAsync();
  await ended;
  return breaker.state;
}

test('a breaker stays closed although starting a burst of calls takes two seconds', async () => {
  const work = () => {
    block(4);
    return answersAfter(300);
  };
  expect(await stateAfterBurst(work)).toBe('closed');
});

test('a breaker stays closed although handling the answers to a burst takes two seconds', async () => {
  const work = () => answersAfter(300);
  expect(await stateAfterBurst(work, () => block(4))).toBe('closed');
});

test('a breaker opens if the calls of a burst that stalled the process are slow as well', async () => {
  const work = () => {
    block(4);
    return answersAfter(1200);
  };
  expect(await stateAfterBurst(work)).toBe('open');
});

test('a single call that blocks the process is slow', async () => {
  const breaker = circuitBreaker(() => block(1100), { minimumCalls: 2, slowMs: 1000 });
  await breaker();
  await breaker();
  expect(breaker.state).toBe('open');
});

test('the breaker as an actor stays closed during a burst, and opens when its calls hang', () => {
  const breaker = createActor(breakerMachine, {
    input: { name: 'breaker', rules: breakerCorrected({ slowMs: 1000 }) },
  }).start();
  const passed: object[] = [];
  breaker.on('call', (call) => passed.push(call));
  for (let number = 0; number < 1000; number++) {
    breaker.send({ type: 'call', call: `call#${number}`, from: 'ana' });
    block(4);
  }
  expect(passed.at(-1)).toEqual({ type: 'call', call: 'call#999', from: 'breaker' });
  vi.advanceTimersByTime(1100);
  breaker.send({ type: 'call', call: 'late', from: 'ana' });
  expect(breaker.getSnapshot().matches('open')).toBe(true);
});
