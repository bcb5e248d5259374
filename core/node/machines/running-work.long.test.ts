import { once } from 'node:events';
import { setImmediate } from 'node:timers/promises';
import fc from 'fast-check';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { sampled } from '../../../e2e/suite/sampled.ts';
import {
  adaptiveLimit,
  breakerCorrected,
  bulkhead,
  circuitBreaker,
  opossum,
  rateLimit,
  retry,
  timeout,
  withContext,
  type PolicyError,
} from './index.ts';

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] }));
afterEach(() => void vi.useRealTimers());

const after = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

type Work = (ms: number) => Promise<unknown>;
const limits: Record<string, (work: Work, places: number) => Work> = {
  bulkhead: (work, places) => bulkhead(work, { maxConcurrent: places, queueLength: 50 }),
  adaptiveLimit: (work, limit) => adaptiveLimit(work, { rule: { kind: 'fixed', limit }, queueLength: 50 }),
};
const others: Record<string, (work: Work) => Work> = {
  timeout: (work) => timeout(work, { totalMs: 50 }),
  abandoningTimeout: (work) => timeout(work, { totalMs: 70, onTimeout: 'abandons' }),
  retry: (work) => retry(work, { tryTimeoutMs: 30 }),
  breaker: (work) => circuitBreaker(work, { minimumCalls: 1000 }),
  rateLimit: (work) => rateLimit(work, { quota: { kind: 'tokenBucket', capacity: 3, intervalMs: 5 } }),
  ownFunction: (work) => async (ms) => (await Promise.resolve(), work(ms).catch(() => 'a fallback')),
};

test('whatever ends a call early, a limit never runs more work than it has places, and frees them all', async () => {
  const layers = fc.array(fc.constantFrom(...Object.keys(others)), { maxLength: 3 });
  const calls = fc.array(fc.record({ atMs: fc.nat(300), takesMs: fc.nat(400), cancelsMs: fc.option(fc.nat(100)) }), {
    minLength: 4,
  });
  const limit = fc.constantFrom(...Object.keys(limits));
  await fc.assert(
    fc.asyncProperty(
      layers,
      limit,
      layers,
      fc.integer({ min: 1, max: 3 }),
      calls,
      async (inner, name, outer, places, plans) => {
        let [running, most] = [0, 0];
        const work = async (ms: number) => ((most = Math.max(most, ++running)), await after(ms), running--);
        const around = (below: Work, names: string[]) => names.reduce((each, layer) => others[layer](each), below);
        const limited = limits[name](around(work, inner), places);
        const call = circuitBreaker(around(limited, outer), { minimumCalls: 1000 });
        for (const { atMs, takesMs, cancelsMs } of plans) {
          const stop = new AbortController();
          if (cancelsMs !== null) setTimeout(() => stop.abort(), atMs + cancelsMs);
          setTimeout(
            () =>
              void call
                .with({ signal: stop.signal })(takesMs)
                .catch(() => {}),
            atMs,
          );
        }
        await vi.advanceTimersByTimeAsync(60_000);
        expect(most).toBeLessThanOrEqual(places);
        most = 0;
        for (let place = 0; place < places; place++) limited(20).catch(() => {});
        await vi.advanceTimersByTimeAsync(1000);
        expect(most).toBe(places);
      },
    ),
    { numRuns: sampled(1000, 150) },
  );
}, 120_000);

test('the caller gets its timeout at once, and work that obeys its signal frees the place for the retry', async () => {
  const obeys = withContext(({ signal }) => once(signal, 'abort'));
  const call = retry(bulkhead(obeys, { maxConcurrent: 1 }), {
    tryTimeoutMs: 50,
    whenUnsure: 'always',
    backoff: { kind: 'none' },
  });
  const stuck = bulkhead(
    timeout(() => new Promise(() => {}), { totalMs: 50 }),
    { maxConcurrent: 1 },
  );
  const errors = Promise.all(
    [call(), stuck()].map((each) => each.catch((error: unknown) => (error as PolicyError).error)),
  );
  await vi.advanceTimersByTimeAsync(200);
  expect(await errors).toEqual(['timeout', 'timeout']);
  await expect(stuck()).rejects.toMatchObject({ error: 'full' });
});

test.for([1200, 15_000, 120_000])(
  'by default, a service that answers in %i ms closes a breaker, and keeps it closed',
  async (ms) => {
    const breaker = circuitBreaker(() => after(ms));
    const limited = circuitBreaker(() => after(ms), { slowMs: 1000 });
    breaker.trip();
    for (const count of [3, 12]) {
      await vi.advanceTimersByTimeAsync(5000);
      for (let call = 0; call < count; call++) void Promise.allSettled([breaker(), limited()]);
      await vi.advanceTimersByTimeAsync(ms);
    }
    expect([breaker.state, limited.state]).toEqual(['closed', 'open']);
  },
);

test('trial calls that never end don’t keep a breaker half-open for ever', async () => {
  const breaker = circuitBreaker((hangs: boolean) => (hangs ? new Promise(() => {}) : 'ok'));
  const threeCalls = (hangs: boolean) => Promise.allSettled([breaker(hangs), breaker(hangs), breaker(hangs)]);
  breaker.trip();
  await vi.advanceTimersByTimeAsync(5000);
  void threeCalls(true);
  for (const ms of [601_000, 10_000]) await vi.advanceTimersByTimeAsync(ms).then(() => threeCalls(false));
  expect(breaker.state).toBe('closed');
});

test('slowShare is refused without slowMs', () => {
  expect(() => breakerCorrected({ slowShare: 20 })).toThrow('unless you set slowMs');
});

test.for([{ minimumCalls: 1, ignored: [] }, { rules: opossum() }])(
  'a thrown 304 is neither retried nor counted (%#)',
  async (options) => {
    const notModified = Object.assign(new Error('not modified'), { response: { status: 304 } });
    const work = vi.fn(() => Promise.reject(notModified));
    const breaker = circuitBreaker(work, options);
    await expect(retry(breaker, { whenUnsure: 'always', retryOn: 'anything' })()).rejects.toBe(notModified);
    await setImmediate();
    expect([work.mock.calls.length, breaker.state]).toEqual([1, 'closed']);
  },
);
