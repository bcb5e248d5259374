import { createMachine, fromPromise } from 'xstate';
import { expect, test } from 'vitest';
import { retryMachine, withBreaker, withRetry } from './index.ts';

const work = () => Promise.resolve('done');

test.each([withRetry(work), withBreaker(work), retryMachine.provide({})])(
  'the method with which XState 6 starts an actor names the version that is needed: %#',
  (logic) => {
    expect(() => (logic as unknown as { initialTransition(): void }).initialTransition()).toThrow(
      /^XState 6 .* use XState 5/,
    );
  },
);

test('work with the methods of XState 6 is refused, and that of version 5 and our own are not', () => {
  const newer = { config: { run: work }, getInitialSnapshot() {}, initialTransition() {}, transition() {} };
  expect(() => withRetry(newer)).toThrow(/^the work of withRetry comes from XState 6/);
  for (const logic of [fromPromise(work), createMachine({}), withBreaker(work), retryMachine])
    expect(() => withRetry(logic)).not.toThrow();
});
