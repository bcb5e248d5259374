import { once } from 'node:events';
import { setImmediate } from 'node:timers/promises';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { createMachine, fromPromise, SimulatedClock, type AnyActorLogic } from 'xstate';
import { invoke } from './fixtures/invoke.ts';
import {
  bulkhead,
  circuitBreaker,
  hedge,
  http,
  opossum,
  retry,
  timeout,
  withBreaker,
  withContext,
  withRetry,
} from './index.ts';

const atOnce = { backoff: { kind: 'none' } } as const;
const limited = { ...atOnce, tryTimeoutMs: 2000 };
const hang = () => new Promise<never>(() => {});
const fail = (fields = {}) => Promise.reject(Object.assign(new Error('failed'), fields));
const rejectOnAbort = ({ signal }: { signal: AbortSignal }) => once(signal, 'abort').then(() => fail());

/** Invokes the logic, and lets 40 simulated seconds pass. @returns how often the work has started. */
async function startsOf(wrap: (work: never) => AnyActorLogic, work: (args: never, clock: SimulatedClock) => unknown) {
  const clock = new SimulatedClock();
  let starts = 0;
  const counted = (args: never) => (starts++, work(args, clock));
  const { result } = invoke(wrap(counted as never), undefined, undefined, clock);
  for (let step = 0; step < 80; step++) {
    await setImmediate();
    clock.increment(500);
  }
  await result;
  return starts;
}

const after = (clock: SimulatedClock, ms: number) => new Promise<void>((resolve) => clock.setTimeout(resolve, ms));

describe('work that has timed out', () => {
  test.for<[string, object, Parameters<typeof startsOf>[1], number]>([
    ['outlasts the default limit', {}, (_, clock) => after(clock, 12_500), 1],
    ['stops at the default limit', {}, rejectOnAbort, 1],
    ['never stops', limited, hang, 1],
    ['finishes although it was aborted', limited, (_, clock) => after(clock, 3000), 1],
    ['stops at a limit that the caller has set', limited, rejectOnAbort, 1],
    ['never stops, but may always be repeated', { ...limited, whenUnsure: 'always' }, hang, 3],
  ])('%s', async ([, options, work, starts]) => {
    expect(await startsOf((counted) => withRetry(counted, options), work)).toBe(starts);
    expect(await startsOf((counted) => withRetry(withBreaker(fromPromise(counted)), options), work)).toBe(starts);
  });

  test('is not started again if it is a machine', async () => {
    const inMachine = (work: never) => withRetry(createMachine({ invoke: { src: fromPromise(work) } }), limited);
    expect(await startsOf(inMachine, hang)).toBe(1);
  });

  test.for<[string, () => Promise<unknown>]>([
    ["if it is safe to repeat, set whenUnsure: 'always'", retry(hang, { tryTimeoutMs: 20 })],
    ["if it is safe to repeat, set whenUnsure: 'always'", retry(timeout(hang, { totalMs: 20 }))],
    ["if it is safe to repeat, state the request's method", retry(http(hang), { tryTimeoutMs: 20 })],
  ])('fails with the advice: %s', async ([advice, call]) => {
    await expect(call()).rejects.toThrow(advice);
  });

  type Wrap = (work: () => unknown) => () => Promise<unknown>;
  const brief = { ...atOnce, tryTimeoutMs: 20 };

  test.for<[string, Wrap, number]>([
    ['its retry', (work) => retry(work, brief), 1],
    ['an inner timeout', (work) => retry(timeout(work, { totalMs: 20 }), atOnce), 1],
    [
      'a timeout that lets it run on',
      (work) =>
        retry(timeout(withContext(work), { totalMs: 20, onTimeout: 'abandons' }), { ...atOnce, tryTimeoutMs: 5000 }),
      1,
    ],
    ['an inner retry', (work) => retry(retry(work, brief), atOnce), 1],
    ['a timeout inside the function', (work) => retry(() => timeout(work, { totalMs: 20 })(), atOnce), 1],
    ['its retry, with a key', (work) => retry(work, brief).with({ key: 'order-7' }), 3],
    [
      'an inner timeout, if idempotent',
      (work) => retry(timeout(work, { totalMs: 20 }), atOnce).with({ idempotent: true }),
      3,
    ],
  ])('a plain function that is cut off by %s', async ([, wrap, expected]) => {
    let starts = 0;
    await expect(wrap(() => (starts++, hang()))()).rejects.toMatchObject({ error: 'timeout', definite: false });
    expect(starts).toBe(expected);
  });
});

test('no nesting of wrappers repeats a call that is marked as not idempotent', async () => {
  type Wrapped = ReturnType<typeof retry<() => unknown>>;
  const wrappers: ((work: () => unknown) => Wrapped)[] = [
    (work) => retry(work, atOnce),
    (work) => retry(work, { ...atOnce, whenUnsure: 'always' }),
    (work) => hedge(work, { hedgingDelayMs: 0 }),
    (work) => hedge(work, { hedgingDelayMs: 0, hedges: 'everything' }),
    (work) => timeout(work),
    (work) => circuitBreaker(work),
    (work) => bulkhead(work, { maxConcurrent: 5 }),
  ];
  const nesting = fc.array(fc.constantFrom(...wrappers), { minLength: 1, maxLength: 4 });
  await fc.assert(
    fc.asyncProperty(nesting, fc.nat(), async (layers, markedAt) => {
      let starts = 0;
      let call = (): unknown => (starts++, setImmediate().then(() => fail({ code: 'ECONNRESET' })));
      for (const [at, wrap] of layers.entries())
        call = at === markedAt % layers.length ? wrap(call).with({ idempotent: false }) : wrap(call);
      await expect(call()).rejects.toThrow('failed');
      expect(starts).toBe(1);
    }),
    { seed: 1, numRuns: 200 },
  );
});

test('an outer retry obeys an inner one that repeats only idempotent calls', async () => {
  let starts = 0;
  const inner = retry(() => (starts++, fail()), { ...atOnce, whenUnsure: 'ifIdempotent' });
  await Promise.allSettled([retry(inner, atOnce)(), retry(() => inner(), atOnce)(), hedge(inner)()]);
  expect(starts).toBe(3);
});

test('an error that ended a write does not keep a later call from being retried', async () => {
  const busy = new Error('busy');
  let starts = 0;
  const call = retry(() => (starts++, Promise.reject(busy)), atOnce);
  await expect(call.with({ idempotent: false })()).rejects.toBe(busy);
  await expect(call()).rejects.toBe(busy);
  expect(starts).toBe(4);
});

test.for([
  [{ error: 'refused', definite: true }, 3],
  [{ code: 'ECONNREFUSED' }, 1],
  [{ status: 429 }, 1],
])('only its own word shows that a function had no effect: %j', async ([fields, expected]) => {
  let starts = 0;
  await Promise.allSettled([retry(() => (starts++, fail(fields)), atOnce).with({ idempotent: false })()]);
  expect(starts).toBe(expected);
});

test.for<unknown>([
  new DOMException('late', 'TimeoutError'),
  new TypeError('Failed to fetch'),
  new Error('Connection terminated unexpectedly'),
  new Error('could not pay', { cause: Object.assign(new Error('write'), { code: 'EPIPE' }) }),
  new (class APIConnectionTimeoutError extends Error {})(),
  Object.assign(new Error('4 DEADLINE_EXCEEDED'), { code: 4 }),
  'Command timed out',
])('%s is an unknown outcome, and is repeated only if that is safe', async (thrown) => {
  let starts = 0;
  const call = retry(() => (starts++, Promise.reject(thrown as Error)), atOnce);
  await Promise.allSettled([call()]);
  expect(starts).toBe(1);
  await Promise.allSettled([call.with({ idempotent: true })()]);
  expect(starts).toBe(4);
});

test.for([
  [403, 'userRateLimitExceeded', 3],
  [403, 'forbidden', 1],
])('a read that Google answers with %i %s is tried %i times', async ([status, reason, expected]) => {
  let starts = 0;
  const fields = { config: { headers: {} }, response: { status, data: { error: { errors: [{ reason }] } } } };
  await Promise.allSettled([retry(() => (starts++, fail(fields)), atOnce)()]);
  expect(starts).toBe(expected);
});

test.for<[string, () => unknown, number]>([
  ['throws an error of its own', fail, 3],
  ['throws a 404', () => fail({ status: 404 }), 1],
  ['throws a response with a 400', () => fail({ response: { status: 400 } }), 1],
  ['throws a 500, perhaps for a POST', () => fail({ statusCode: 500 }), 1],
  ['throws a 429 with a distant Retry-After', () => fail({ status: 429, headers: { 'retry-after': '3600' } }), 1],
  ['returns a 503, perhaps for a POST', () => new Response(null, { status: 503 }), 1],
])('a function and an actor make as many attempts at work that %s', async ([, work, expected]) => {
  let starts = 0;
  await Promise.allSettled([retry(() => (starts++, work()), atOnce)()]);
  expect([starts, await startsOf((counted) => withRetry(counted, atOnce), work)]).toEqual([expected, expected]);
});

test('a hedge leaves a response readable that both of its copies have returned', async () => {
  let release: () => void;
  const cached = new Promise<void>((resolve) => (release = resolve)).then(() => new Response('quote'));
  let starts = 0;
  const response = await hedge(() => (++starts === 2 && release(), cached), { hedgingDelayMs: 0 })();
  await setImmediate();
  expect(await response.text()).toBe('quote');
});

describe('a function gets the context only on request', () => {
  test('a parameter that is left out stays undefined', async () => {
    expect(await retry((id: string, force?: boolean) => [id, force])('a')).toEqual(['a', undefined]);
    const remove = withContext(({ call }, id: string, force?: boolean) => [call, id, force]);
    expect(await retry(remove)('a')).toEqual(['call#1.1', 'a', undefined]);
  });
});

describe('a breaker', () => {
  test.for([{ minimumCalls: 2 }, { rules: opossum() }])(
    'counts attempts that a retry times out (%#)',
    async (options) => {
      const breaker = circuitBreaker(hang, options);
      const call = retry(breaker, { ...atOnce, tryTimeoutMs: 20 });
      await Promise.allSettled([call(), call()]);
      expect(breaker.state).toBe('open');
    },
  );

  test('counts a timeout that reaches it through a signal', async () => {
    const breaker = circuitBreaker(hang, { minimumCalls: 1 });
    const passOn = withContext(({ signal }) => breaker.with({ signal })());
    await Promise.allSettled([timeout(passOn, { totalMs: 20 })()]);
    expect(breaker.state).toBe('open');
  });

  test('does not count calls that their caller cancels, however many share the signal', async () => {
    const breaker = circuitBreaker(hang, { minimumCalls: 1, slowMs: Infinity });
    const stop = new AbortController();
    const calls = Array.from({ length: 20 }, retry(breaker).with({ signal: stop.signal }));
    stop.abort(new Error('enough'));
    for (const call of await Promise.allSettled(calls)) expect(call).toMatchObject({ reason: { message: 'enough' } });
    expect(breaker.state).toBe('closed');
  });
});

describe('a write that other code stands between', () => {
  const post = { method: 'POST' };

  /** @returns how often a function that always fails is called. */
  async function callsOf(call: (send: (...args: unknown[]) => Promise<never>) => unknown): Promise<number> {
    let calls = 0;
    await Promise.allSettled([call(() => (calls++, fail()))]);
    return calls;
  }

  test.for<[string, (cause: unknown) => Error]>([
    ['cause', (cause) => new Error('could not pay', { cause })],
    ['AggregateError', (cause) => new AggregateError([new Error('could not pay', { cause })])],
  ])('is not repeated if its error is wrapped with %s', async ([, wrap]) => {
    const payWith = (init: object) =>
      callsOf((send) => {
        const guarded = circuitBreaker(send);
        return retry(() => guarded('/charges', init).catch((error: unknown) => Promise.reject(wrap(error))), atOnce)();
      });
    expect([await payWith(post), await payWith({ method: 'GET' })]).toEqual([1, 3]);
  });

  test('is not repeated if its options are a field of the input', async () => {
    const sendWith = (init: object) => callsOf((send) => retry(send, atOnce)({ url: '/charges', init }));
    expect([await sendWith(post), await sendWith({ method: 'GET' })]).toEqual([1, 3]);
  });

  test('is not repeated because the body of a remote procedure call has a method', async () => {
    const sendWith = (second: object) => callsOf((send) => retry(http(send), atOnce)('/rpc', second));
    expect(await sendWith({ jsonrpc: '2.0', method: 'delete' })).toBe(1);
    expect(await sendWith({ id: 1, method: 'get', params: [] })).toBe(1);
    expect(await sendWith({ method: 'get', params: {} })).toBe(3);
  });
});

test('a breaker around a function counts the timeouts of an actor around it', async () => {
  const breaker = circuitBreaker(hang, { minimumCalls: 1, slowMs: Infinity });
  await startsOf(() => withRetry(breaker, limited), hang);
  expect(breaker.state).not.toBe('closed');
});
