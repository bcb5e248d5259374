import { createRequire } from 'node:module';
import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import {
  createActor,
  createMachine,
  fromCallback,
  fromObservable,
  fromPromise,
  fromTransition,
  sendParent,
  SimulatedClock,
  toPromise,
} from 'xstate';
import { isPromiseLogic } from '../../kernel/xstate-internals.ts';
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

test.each([
  [503, 3, 'error'],
  [429, 3, 'error'],
  [404, 1, 'output'],
])('a %i that idempotent work returns takes %i calls, and only the last body is kept', async (status, calls, end) => {
  const responses: Response[] = [];
  const work = () => responses[responses.push(new Response('body', { status })) - 1];
  const result = await invoke(withRetry(withBreaker(work), { ...atOnce, whenUnsure: 'always' })).result;
  expect(result).toHaveProperty(end === 'error' ? 'error.response.status' : 'output.status', status);
  expect([responses.length, responses.findIndex(({ bodyUsed }) => !bodyUsed)]).toEqual([calls, calls - 1]);
});

test.each([
  [{ status: 402 }, 1],
  [{ statusCode: 402 }, 1],
  [{ response: { status: 402 } }, 1],
  [{ status: 409, error: 'full', definite: true }, 3],
  [{ status: 500 }, 1],
  [{ status: 1 }, 3],
])('an error with %j takes %i calls', async (fields, expected) => {
  let calls = 0;
  await invoke(withRetry(() => Promise.reject(Object.assign(new Error(`${++calls}`), fields)), atOnce)).result;
  expect(calls).toBe(expected);
});

test.each([undefined, () => ({ error: 'error', definite: false })])(
  'http() repeats a POST only with a key (%#)',
  async (meaningOf) => {
    const bodies: string[] = [];
    const send = http(async (request: Request) => {
      bodies.push(await request.text());
      return new Response(null, { status: 503 });
    });
    const logic = withRetry(withBreaker(send), { ...atOnce, meaningOf });
    for (const [body, headers] of Object.entries({ bare: {}, keyed: { 'Idempotency-Key': '7' } }))
      await invoke(logic, new Request('http://localhost/', { method: 'POST', body, headers })).result;
    expect(bodies).toEqual(['bare', 'keyed', 'keyed', 'keyed']);
  },
);

test('the backoff, Retry-After and an open breaker follow each new SimulatedClock', async () => {
  let calls = 0;
  const work = () => (++calls === 1 ? new Response(null, { status: 503, headers: { 'Retry-After': '3' } }) : 'sent');
  const guarded = withBreaker(work, { openForMs: 60_000, jitter: 0 });
  const logic = withRetry(guarded, { backoff: { kind: 'fixed', baseMs: 2000 }, whenUnsure: 'always' });
  for (const clock of [new SimulatedClock(), new SimulatedClock()]) {
    const run = () => invoke(logic, undefined, undefined, clock).result;
    calls = 0;
    guarded.breaker.reset();
    const first = run();
    await setImmediate();
    clock.increment(4999);
    expect(calls).toBe(1);
    clock.increment(1);
    expect([calls, await first]).toEqual([2, { output: 'sent' }]);
    guarded.breaker.trip();
    expect(await run()).toMatchObject({ error: { error: 'rejected' } });
    clock.increment(60_000);
    expect(await run()).toEqual({ output: 'sent' });
  }
});

test('the invoking machine hears sendParent, but not the failure of an attempt', async () => {
  const child = createMachine({
    entry: sendParent({ type: 'began' }),
    invoke: { src: fromPromise(failing(1)), onDone: '.done' },
    initial: 'working',
    states: { working: {}, done: { type: 'final' } },
  });
  const heard: string[] = [];
  const parent = createMachine({
    invoke: { src: withRetry(withBreaker(child), atOnce), onDone: '.done' },
    on: { '*': { actions: ({ event }) => heard.push(event.type) } },
    initial: 'working',
    states: { working: {}, done: { type: 'final' } },
  });
  await toPromise(createActor(parent).start());
  expect(heard).toEqual(['began', 'began']);
});

test('the work gets the number of its attempt, also through a breaker on another stack', async () => {
  const attempts: number[] = [];
  const work = withBreaker(({ attempt }) => Promise.reject(new Error(`${attempts.push(attempt)}`)));
  const meaningOf = () => ({ error: 'error', definite: false });
  for (const logic of [work, withRetry(work, atOnce), withRetry(work, { ...atOnce, meaningOf })])
    await invoke(logic).result;
  expect(attempts).toEqual([1, 1, 2, 3, 1, 2, 3]);
});

test('a promise actor from another build of XState gets the number of its attempt', async () => {
  const minified = createRequire(import.meta.url)('../../../node_modules/xstate/dist/xstate.umd.min.js') as {
    fromPromise: typeof fromPromise;
  };
  const attempts: unknown[] = [];
  const work = minified.fromPromise((args) => {
    attempts.push(Reflect.get(args, 'attempt'));
    return Promise.reject(down);
  });
  await invoke(withRetry(work, atOnce)).result;
  expect(attempts).toEqual([1, 2, 3]);
});

test.each(Object.entries({ fromPromise, fromCallback, fromObservable, fromTransition }))(
  'logic made by %s is classified without running the user’s function',
  (name, from) => {
    let calls = 0;
    const logic = (from as typeof fromCallback)(() => {
      calls++;
    });
    expect([isPromiseLogic(logic), calls]).toEqual([name === 'fromPromise', 0]);
  },
);

test('a Request that a snapshot has lost is explained, and does not count against the service', async () => {
  const send = withBreaker(
    http((request: Request) => new Response(new Request(request).url)),
    { minimumCalls: 1 },
  );
  const restored: unknown = JSON.parse(JSON.stringify(new Request('http://localhost/')));
  const { error } = await invoke(withRetry(send, atOnce), restored).result;
  expect(String(error)).toContain("a snapshot can't store a Request");
  expect(send.breaker.state).toBe('closed');
});

test('there is no token without a lock', async () => {
  const { error } = await invoke(withBreaker(({ token }: WorkArgs) => token)).result;
  expect(String(error)).toContain('only work inside withLock');
});

test('bad arguments are refused at once', () => {
  expect(() => withRetry(undefined as never)).toThrow('the work of withRetry must be a function or actor logic');
  expect(() => withRetry(failing(0), { totalCalls: NaN })).toThrow('totalCalls must be');
  expect(() => withBreaker(failing(0), { openForMs: NaN })).toThrow('openForMs must be');
});
