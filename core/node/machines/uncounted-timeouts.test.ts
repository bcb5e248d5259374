import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { createActor, toPromise } from 'xstate';
import * as z from './index.ts';

type Work = () => Promise<unknown>;
/** Wraps the work. @returns the outermost wrapper, and the breaker in it. */
type Arrangement = () => [call: Work, breaker: { state: string }];

const hang: Work = () => new Promise(() => {});
const failsAfter20: Work = () => new Promise((_, reject) => setTimeout(reject, 20, new Error('timed out')));
const once = { totalCalls: 1 };

beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

/** Starts a call every 200 ms, and waits for all of them. */
async function outcomeOf(arrange: Arrangement, calls = 40): Promise<{ hasOpened: boolean; warnings: unknown[] }> {
  const warn = vi.spyOn(console, 'warn').mockReturnValue();
  const [call, breaker] = arrange();
  let hasOpened = false;
  for (let tick = 0; tick < calls + 200; tick++) {
    if (tick < calls) call().catch(() => {});
    await vi.advanceTimersByTimeAsync(200);
    hasOpened ||= breaker.state === 'open';
  }
  return { hasOpened, warnings: warn.mock.calls.flat() };
}

function around(
  outer: (breaker: Work) => Work,
  inner: () => Work & { state: string } = () => z.circuitBreaker(hang),
): Arrangement {
  return () => {
    const breaker = inner();
    return [outer(breaker), breaker];
  };
}

// A process gives each warning once, so each test has a limit of its own.
const triesFor = (tryTimeoutMs: number) => (breaker: Work) => z.retry(breaker, { ...once, tryTimeoutMs });

test.each<[string, Arrangement, string]>([
  [
    'tryTimeoutMs',
    around(triesFor(52)),
    "retry's tryTimeoutMs (52) cancels them before they count as slow (slowMs is 1000)",
  ],
  [
    'tryTimeoutMs equal to slowMs',
    around((breaker) => z.retry(breaker, { ...once, tryTimeoutMs: 1000 })),
    'tryTimeoutMs (1000)',
  ],
  ['deadlineMs', around((breaker) => z.retry(breaker, { deadlineMs: 54 })), "retry's deadlineMs (54)"],
  ['totalMs', around((breaker) => z.timeout(breaker, { totalMs: 55 })), "timeout's totalMs (55)"],
  ['readTimeoutMs', around((breaker) => z.timeout(breaker, { readTimeoutMs: 56 })), "timeout's readTimeoutMs (56)"],
  [
    'connectTimeoutMs',
    around((breaker) => z.timeout(breaker, { connectTimeoutMs: 57 })),
    "timeout's connectTimeoutMs (57)",
  ],
  ['every caller’s leftMs', around((breaker) => z.retry(breaker).with({ leftMs: 58 })), "the caller's leftMs (58)"],
  [
    'a limit two wrappers away',
    around((breaker) => z.timeout(z.retry(z.retryBudget(breaker)), { totalMs: 59 })),
    'totalMs (59)',
  ],
  ['a limit around a hedge', around((breaker) => z.timeout(z.hedge(breaker), { totalMs: 60 })), 'totalMs (60)'],
  [
    'a limit shorter than the one inside',
    around(triesFor(61), () => z.circuitBreaker(z.timeout(hang))),
    'tryTimeoutMs (61)',
  ],
  [
    'the default limit',
    around(
      (breaker) => z.retry(breaker, once),
      () => z.circuitBreaker(hang, { slowMs: 90_000 }),
    ),
    '(10000)',
  ],
  [
    'any limit, under rules without slow calls',
    around(
      (breaker) => z.retry(breaker, once),
      () => z.circuitBreaker(hang, { rules: z.cockatielConsecutive({ threshold: 3, halfOpenAfterMs: 5000 }) }),
    ),
    "its rules don't count cancelled calls",
  ],
  [
    'a limit whose signal is passed on',
    () => {
      const breaker = z.circuitBreaker(hang);
      return [z.timeout(({ signal }: z.CallContext) => breaker.with({ signal })(), { totalMs: 49 }), breaker];
    },
    "timeout's totalMs (49)",
  ],
  [
    'the tryTimeoutMs of an actor',
    () => {
      const guarded = z.withBreaker(hang);
      const logic = z.withRetry(guarded, { tryTimeoutMs: 64 });
      return [() => toPromise(createActor(logic).start()), guarded.breaker];
    },
    'tryTimeoutMs (64)',
  ],
])('a breaker that %s keeps closed warns once', async (_, arrange, words) => {
  expect(await outcomeOf(arrange)).toEqual({ hasOpened: false, warnings: [expect.stringContaining(words)] });
});

test.each<[string, Arrangement]>([
  ['the defaults', around((breaker) => z.retry(breaker))],
  ['a lower slowMs', around(triesFor(66), () => z.circuitBreaker(hang, { slowMs: 20 }))],
  ['a shorter timeout inside', around(triesFor(67), () => z.circuitBreaker(z.timeout(hang, { totalMs: 20 })))],
  ['a function with its own timeout', around(triesFor(68), () => z.circuitBreaker(failsAfter20))],
  [
    'a deadline that cuts only the last attempt short',
    around(
      (breaker) => z.retry(breaker, { deadlineMs: 69, backoff: { kind: 'none' } }),
      () => z.circuitBreaker(failsAfter20),
    ),
  ],
  ['a timeout that abandons the call', around((breaker) => z.timeout(breaker, { totalMs: 70, onTimeout: 'abandons' }))],
  [
    'a few callers with little time',
    around((breaker) => {
      const [call, lefts] = [z.retry(breaker, { ...once, tryTimeoutMs: 1500 }), [71, 71, 71]];
      return () => call.with({ leftMs: lefts.pop() ?? 5000 })();
    }),
  ],
])('with %s, it opens and doesn’t warn', async (_, arrange) => {
  expect(await outcomeOf(arrange)).toEqual({ hasOpened: true, warnings: [] });
});

test('the first timeout is enough for a limit that every call has', async () => {
  expect((await outcomeOf(around(triesFor(72)), 1)).warnings).toHaveLength(1);
});

test('calls that their callers cancel are no timeouts', async () => {
  const cancelled = around((breaker) => () => {
    const controller = new AbortController();
    setTimeout(() => controller.abort(), 20);
    return z.retry(breaker).with({ signal: controller.signal })();
  });
  expect(await outcomeOf(cancelled)).toEqual({ hasOpened: false, warnings: [] });
});
