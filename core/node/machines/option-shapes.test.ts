import { expect, onTestFinished, test, vi } from 'vitest';
import { libraries } from '../../machines/breaker/libraries.ts';
import { breakerAsWritten } from '../../machines/breaker/rules.ts';
import { asWritten } from '../../machines/retry/policy.ts';
import * as all from './index.ts';
import type { wrapperShapes } from './option-shapes.ts';

type Wrapper = keyof typeof wrapperShapes;
const wrap = (name: Wrapper, options: unknown, work: unknown = () => 42) =>
  (all[name] as (work: unknown, options: unknown) => () => Promise<unknown>)(work, options);
const fixed = { kind: 'fixed', baseMs: 1 };

function warningsOf(create: () => unknown): unknown[] {
  const warn = vi.spyOn(console, 'warn').mockReturnValue();
  onTestFinished(() => warn.mockRestore());
  create();
  return warn.mock.calls.flat();
}

test.for<[Wrapper, unknown, string]>([
  ['retry', { totalCalls: NaN }, 'retry: options.totalCalls must be a number from 0 up, not NaN'],
  ['retry', { totalCalls: 'many' }, 'totalCalls must'],
  ['retry', { backoff: 200 }, "backoff must be an object such as { kind: 'exponential', baseMs, factor, … }, not 200"],
  ['retry', { backoff: { baseMs: 1 } }, "backoff.kind must be 'exponential' or 'fixed'"],
  ['retry', { backoff: { kind: 'linear', baseMs: 1 } }, 'backoff.incrementMs must'],
  ['retry', { backoff: { ...fixed, jitter: true } }, "jitter must be 'none' or 'full'"],
  ['retry', { backoff: { ...fixed, jitter: {} } }, 'jitter.plusMs must'],
  ['retry', { backoff: { ...fixed, jitter: { times: [1] } } }, 'times must be [from, to]'],
  ['retry', { retryOn: () => true }, 'retryOn must be a list'],
  ['retry', { meaningOf: 'http' }, 'meaningOf must be a function'],
  ['circuitBreaker', { openForMs: { firstMs: 1 } }, 'openForMs.maxMs must'],
  ['circuitBreaker', { rules: all.opossum }, 'rules must be an object'],
  ['timeout', { totalMs: '5s' }, 'totalMs must'],
  ['bulkhead', undefined, 'maxConcurrent'],
  ['rateLimit', { quota: 10 }, "quota must be { kind: 'tokenBucket'"],
  ['adaptiveLimit', { rule: { ...all.aimd, max: NaN } }, 'rule.max must'],
  ['hedge', { hedgingDelayMs: null }, 'hedgingDelayMs must'],
  ['circuitBreaker', 5, 'options must be an object'],
  ['retry', null, 'options must be { totalCalls'],
])('%s refuses %o', ([name, options, message]) => {
  expect(() => wrap(name, options)).toThrow(message);
});

test.for<[Wrapper, unknown, string]>([
  ['retry', { retries: 0 }, 'zootrope: retry: options.retries is ignored; did you mean totalCalls?'],
  ['retry', { url: '/quote', maxAttempts: 5 }, 'mean totalCalls?'],
  ['retry', { url: '/quote', totalCalls: 2, totalCals: 5 }, 'mean totalCalls?'],
  ['retry', { minTimeout: 5 }, 'mean backoff?'],
  ['retry', { timeout: 5 }, 'mean tryTimeoutMs?'],
  ['retry', { deadline: 5 }, 'mean deadlineMs?'],
  ['retry', { bakcoff: fixed }, 'mean backoff?'],
  ['retry', { backoff: { ...fixed, maxDelay: 1 } }, 'backoff.maxDelay is ignored; did you mean capMs?'],
  ['retry', 3, 'options should be { totalCalls'],
  ['retry', { retryOn: [503] }, 'retryOn[0] should'],
  ['retry', { whenUnsure: 'never' }, "should be 'always' or 'ifIdempotent', not 'never'"],
  ['circuitBreaker', { resetTimeout: 1 }, 'mean openForMs?'],
  ['circuitBreaker', { errorThresholdPercentage: 1 }, 'mean failureShare?'],
  ['circuitBreaker', { jitter: 50 }, 'from 0 to 1'],
  ['retryBudget', all.finagleBudget(), 'mean budget?'],
  ['circuitBreaker', { rules: { ...all.opossum(), slowMs: NaN } }, 'rules.slowMs should'],
  ['circuitBreaker', { rules: all.opossum(), slowMs: 1 }, 'slowMs is ignored, because options.rules'],
  ['timeout', { timeout: 1 }, 'mean totalMs?'],
  ['bulkhead', { maxConcurrent: 1, queue: 5 }, 'mean queueLength?'],
  ['hedge', { delay: 1 }, 'mean hedgingDelayMs?'],
  ['retryBudget', { budget: 0.1 }, 'budget should'],
  ['retry', { idempotent: false }, 'idempotent is ignored; for work that must not happen twice, set whenUnsure'],
  ['hedge', { url: '/quote', idempotent: true }, "hedges: 'everything'"],
  ['timeout', { signal: AbortSignal.abort() }, 'signal is ignored; it belongs to a call'],
  ['retry', { key: 'order-7' }, 'key is ignored'],
  ['retry', { jitter: 'full' }, 'inside backoff'],
  ['retry', { onRetry() {} }, 'use onRecord'],
  ['retry', { retryOn: ['timeout', 'ECONNRESET'] }, 'retryOn[1] is ignored'],
  ['retry', { tryTimeoutMs: 60_000 }, 'deadlineMs is 30000 by default'],
  ['retry', { backoff: { ...fixed, factor: 2 } }, "factor is ignored; it doesn't go with kind 'fixed'"],
  ['retry', { backoff: { kind: 'listed', delaysMs: [1], jitter: 'full' } }, 'jitter is ignored'],
  ['timeout', { readTimeoutMs: 60_000 }, 'totalMs is 10000 by default'],
  ['circuitBreaker', { rules: all.opossum(), deadlineMs: 5000 }, 'deadlineMs is ignored'],
  ['circuitBreaker', { rules: { ...all.opossum(), slowMs: 5 } }, "don't count slow calls"],
  ['bulkhead', { maxConcurrent: 1, maxWaitMs: 5 }, 'unless you set queueLength'],
  ['rateLimit', { quota: { kind: 'fixedWindow', quota: 1, windowMs: 5 }, per: 'caller' }, 'per is ignored'],
  ['retryBudget', { counts: ['timeout'] }, 'counts is ignored'],
])('%s works with %o, and warns once', async ([name, options, message]) => {
  expect(warningsOf(() => [wrap(name, options), wrap(name, options)])).toEqual([expect.stringContaining(message)]);
  expect(await wrap(name, options)()).toBe(42);
});

const answer = () => 42;

test.for<[string, () => unknown]>([
  ['innermost', () => all.retry(all.timeout(answer), { meaningOf: () => ({ error: 'busy', definite: true }) })],
  ['connectTimeoutMs is ignored', () => all.timeout(all.http(fetch), { connectTimeoutMs: 5 })],
  ['retry(retryBudget(work))', () => all.retryBudget(all.retry(answer))],
  ['http: options are ignored', () => all.http(fetch, { totalCalls: 2 })],
  ['openForMs is ignored; it takes', () => all.opossum({ openForMs: 5 })],
  ['from 0 to 1', () => all.cockatielCount({ threshold: 50, size: 10, halfOpenAfterMs: 5 })],
  ['with: options.idempotent is ignored', () => all.timeout(all.retry(answer)).with({ idempotent: false })],
  ['with: options.leftMs is ignored', () => all.circuitBreaker(answer).with({ leftMs: 5 })],
  ['with: options.totalCalls is ignored', () => all.retry(answer).with({ totalCalls: 1 })],
  ['did you mean idempotent?', () => all.retry(answer).with({ idempotant: true })],
])('an option in the wrong place gets a warning: %s', ([message, create]) => {
  expect(warningsOf(create)).toEqual([expect.stringContaining(message)]);
});

test.for([
  [{ kind: 'tokenBucket', capacity: 2, intervalMs: Infinity }, [42, 42, 'throttled']],
  [{ kind: 'fixedWindow', quota: 2, windowMs: Infinity }, [42, 42, 'throttled']],
  [{ kind: 'paced', intervalMs: Infinity, toleranceMs: 0 }, [42, 'throttled', 'throttled']],
  [{ kind: 'paced', intervalMs: Infinity, toleranceMs: Infinity }, [42, 42, 42]],
] as const)('no call waits for a quota that never refills: %o', async ([quota, outcomes]) => {
  const call = all.retry(all.rateLimit(answer, { quota }), { deadlineMs: Infinity, tryTimeoutMs: Infinity });
  const outcome = () => call().catch((thrown: unknown) => (thrown as all.PolicyError).error);
  expect(await Promise.all(outcomes.map(outcome))).toEqual(outcomes);
});

test('a typo that passes through a preset and two wrappers gets one warning', () => {
  const policy = () => all.retryCorrected({ totlaCalls: 2 } as never);
  expect(warningsOf(() => wrap('retry', policy(), wrap('hedge', policy())))).toHaveLength(1);
});

test.for<[Wrapper, unknown]>([
  ['retry', { url: '/quote', timeout: 5000, retryCount: 0, totalCalls: 4 }],
  ['retry', { kind: 'http', countries: [], pollInterval: 5, backend: 'eu', baseUrl: '/' }],
  ['retry', { totalMs: 5, jitter: 0.5, maxConcurrent: 'many' }],
  ['circuitBreaker', { totalCalls: 4, rule: all.aimd, routes: [] }],
  ['circuitBreaker', { rules: all.opossum(), deadlineMs: 5000, totalCalls: 2 }],
  ['retry', { retryOn: ['ConnectionLoss'] }],
  ['retry', { retryOn: ['EBUSY'], meaningOf: () => ({ error: 'EBUSY', definite: true }) }],
  ...[all.aimd, all.vegas, all.gradient2].map((rule): [Wrapper, unknown] => ['adaptiveLimit', { rule }]),
  ...Object.values(libraries).map((rules): [Wrapper, unknown] => ['circuitBreaker', { rules }]),
  ['rateLimit', { quote: 'ACME', quota: { kind: 'tokenBucket', capacity: 1, intervalMs: 0, plan: 'free' } }],
  ['retry', { totalCalls: Infinity, deadlineMs: Infinity, backoff: undefined, retries: undefined }],
  ['retry', { totalCalls: 0, retryOn: 'timeout', onRecord: false, backoff: { ...fixed, kind: 'none' } }],
  ['retry', { name: 'quotes', ...asWritten }],
  ['retry', all.retryCorrected({ deadlineMs: undefined })],
  ['circuitBreaker', { slowMs: Infinity, slowShare: 101, openForMs: 0, ignored: [], rules: undefined }],
  ['bulkhead', { maxConcurrent: 2.5, maxWaitMs: null }],
  ['retry', { totalCalls: 2, totalMs: 500, maxConcurrent: 5 }],
  ['hedge', { hedgingDelayMs: Infinity }],
  ['retryBudget', { budget: all.awsRetryQuota2026() }],
])('%s silently accepts %o', async ([name, options]) => {
  expect(warningsOf(() => wrap(name, options))).toEqual([]);
  expect(await wrap(name, options)()).toBe(42);
});

test('complete rules reach the breaker unchanged', () => {
  const { halfOpen, ...rest } = all.breakerCorrected();
  const unlimitedTrials = { ...rest, halfOpen: { ...halfOpen, permits: undefined } };
  for (const rules of [
    unlimitedTrials,
    ...Object.values(libraries),
    breakerAsWritten(),
    all.breakerCorrected({ ignored: ['mine'] }),
  ])
    expect(all.circuitBreaker(() => 1, { rules }).actors()['breaker']!.input).toEqual({ name: 'breaker', rules });
});

test('numbers may be text, and a backoff doubles by default', async () => {
  let calls = 0;
  const options = { totalCalls: '4', backoff: { kind: 'exponential', baseMs: '1' } };
  await expect(wrap('retry', options, () => Promise.reject(new Error(`${++calls}`)))()).rejects.toThrow('4');
});

test('presets and the function are validated too', () => {
  expect(warningsOf(() => all.opossum({ resetTimeout: 1 } as never))).toEqual([
    expect.stringContaining('resetTimeoutMs?'),
  ]);
  expect(() => all.opossum({ resetTimeoutMs: NaN })).toThrow('resetTimeoutMs must');
  expect(() => all.retryCorrected({ totalCalls: NaN })).toThrow('totalCalls must');
  expect(all.retryCorrected({ totalCalls: undefined }).totalCalls).toBe(3);
  expect(() => wrap('retry', {}, Promise.resolve())).toThrow('must be a function, not [Promise]');
});
