import { expect, test } from 'vitest';
import { createMachine, fromPromise } from 'xstate';
import { invoke, stuckWork } from './fixtures/invoke.ts';
import { http, withBreaker, withRetry, type WorkArgs } from './index.ts';

const atOnce = { backoff: { kind: 'none' } } as const;
const down = new Error('down');

function failing(times: number) {
  const work = ({ input }: { input: unknown }) =>
    ++work.calls > times ? Promise.resolve(input) : Promise.reject(down);
  work.calls = 0;
  return work;
}

type Send = (args: { input: unknown; signal: AbortSignal }) => Promise<unknown>;
const forms = Object.entries({
  function: (work: Send) => work,
  'promise actor': (work: Send) => fromPromise(work),
  breaker: (work: Send) => withBreaker(work),
  machine: (work: Send) =>
    createMachine({
      context: ({ input }) => ({ input }),
      invoke: { src: fromPromise(work), input: ({ context }) => context.input as unknown, onDone: '.done' },
      initial: 'working',
      states: { working: {}, done: { type: 'final' } },
      output: ({ context }) => context.input as unknown,
    }),
});

test.each(forms)('a retried %s gives onDone its output, or onError its last error', async (_, form) => {
  expect(await invoke(withRetry(form(failing(2)), atOnce), 7).result).toEqual({ output: 7 });
  expect(await invoke(withRetry(form(failing(3)), atOnce), 7).result).toEqual({ error: down });
});

test.each(forms)('leaving the state aborts a retried %s', async (_, form) => {
  const { work, started } = stuckWork();
  const { leave } = invoke(withRetry(form(work)));
  const { signal } = await started;
  expect(signal.aborted).toBe(false);
  leave();
  expect(signal.aborted).toBe(true);
});

test('a breaker counts failures across invocations, and a retry stops at an open one', async () => {
  const work = failing(4);
  const guarded = withBreaker(work, { minimumCalls: 4 });
  const logic = withRetry(guarded, atOnce);
  expect(await invoke(logic).result).toEqual({ error: down });
  expect(await invoke(logic).result).toMatchObject({ error: { name: 'PolicyError', error: 'rejected' } });
  expect([work.calls, guarded.breaker.state]).toEqual([4, 'open']);
  guarded.breaker.reset();
  expect(await invoke(logic, 1).result).toEqual({ output: 1 });
});

test('meaningOf stops a retry from the inner actor or the outer', async () => {
  const meaningOf = () => ({ error: 'invalid', definite: true });
  expect(await invoke(withRetry(withBreaker(failing(1), { meaningOf }))).result).toEqual({ error: down });
  expect(await invoke(withRetry(withBreaker(failing(1)), { meaningOf })).result).toEqual({ error: down });
});

test('there is no token without a lock', async () => {
  const { error } = await invoke(withBreaker(({ token }: WorkArgs) => token)).result;
  expect(String(error)).toContain('only work inside withLock');
});

test('bad arguments are refused at once', () => {
  expect(() => withRetry(undefined as never)).toThrow('the work of withRetry must be a function or actor logic');
  expect(() => withRetry(http(fetch) as never)).toThrow('inside fromPromise');
  expect(() => withRetry(failing(0), { retries: 3 } as never)).toThrow("totalCalls, but not 'retries'");
  expect(() => withBreaker(failing(0), { openForMs: -1 })).toThrow('openForMs must be');
});
