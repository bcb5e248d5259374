import { expect, test } from 'vitest';
import { libraries } from '../../machines/breaker/libraries.ts';
import { breakerAsWritten } from '../../machines/breaker/rules.ts';
import { asWritten } from '../../machines/retry/policy.ts';
import * as all from './index.ts';
import type { wrapperShapes } from './option-shapes.ts';

type Wrapper = keyof typeof wrapperShapes;
const wrap = (name: Wrapper, options: unknown, work: unknown = () => 42) =>
  (all[name] as (work: unknown, options: unknown) => () => Promise<unknown>)(work, options);
const fixed = { kind: 'fixed', baseMs: 1 };

test.for<[Wrapper, unknown, string]>([
  ['retry', { totalCalls: NaN }, 'retry: options.totalCalls must be a number from 0 up, not NaN'],
  ['retry', { totalCalls: '' }, 'totalCalls must'],
  ['retry', 3, 'options must be { totalCalls'],
  ['retry', { retries: 0 }, "retry: options can have totalCalls, but not 'retries'"],
  ['retry', { maxAttempts: 5 }, 'have totalCalls, but'],
  ['retry', { minTimeout: 5 }, 'have backoff, but'],
  ['retry', { totalMs: 5 }, 'have deadlineMs, but'],
  ['retry', { timeout: 5 }, 'have tryTimeoutMs, but'],
  ['retry', { bakcoff: fixed }, 'have backoff, but'],
  ['retry', { backoff: 200 }, "backoff must be an object such as { kind: 'exponential', baseMs, factor, … }, not 200"],
  ['retry', { backoff: { baseMs: 1 } }, "backoff.kind must be 'exponential' or 'fixed'"],
  ['retry', { backoff: { type: 'fixed' } }, 'have kind, but'],
  ['retry', { backoff: { kind: 'linear', baseMs: 1 } }, 'backoff.incrementMs must'],
  ['retry', { backoff: { ...fixed, maxDelay: 1 } }, 'have capMs, but'],
  ['retry', { backoff: { ...fixed, jitter: true } }, "jitter must be 'none' or 'full'"],
  ['retry', { backoff: { ...fixed, jitter: {} } }, 'jitter.plusMs must'],
  ['retry', { backoff: { ...fixed, jitter: { times: [1] } } }, 'times must be [from, to]'],
  ['retry', { retryOn: [503] }, 'retryOn[0] must'],
  ['retry', { retryOn: () => true }, 'retryOn must be a list'],
  ['retry', { meaningOf: 'http' }, 'meaningOf must be a function'],
  ['circuitBreaker', { resetTimeout: 1 }, 'have openForMs, but'],
  ['circuitBreaker', { errorThresholdPercentage: 1 }, 'have failureShare, but'],
  ['circuitBreaker', { openForMs: { firstMs: 1 } }, 'openForMs.maxMs must'],
  ['circuitBreaker', { jitter: 50 }, 'from 0 to 1'],
  ['circuitBreaker', { rules: all.opossum }, 'rules must be an object'],
  ['circuitBreaker', { rules: { ...all.opossum(), slowMs: NaN } }, 'rules.slowMs must'],
  ['circuitBreaker', { rules: all.opossum(), slowMs: 1 }, 'rules or slowMs, but not both'],
  ['timeout', { timeout: 1 }, 'have totalMs, but'],
  ['timeout', { totalMs: '5s' }, 'totalMs must'],
  ['bulkhead', undefined, 'maxConcurrent'],
  ['bulkhead', { concurrency: 1 }, 'have maxConcurrent, but'],
  ['bulkhead', { maxConcurrent: 1, queue: 5 }, 'have queueLength, but'],
  ['hedge', { delay: 1 }, 'have hedgingDelayMs, but'],
  ['rateLimit', { quota: 10 }, "quota must be { kind: 'tokenBucket'"],
  ['rateLimit', { quota: { kind: 'tokenBucket', capacity: 1, interval: 1 } }, 'have intervalMs, but'],
  ['adaptiveLimit', { rule: { ...all.aimd, max: NaN } }, 'rule.max must'],
  ['retryBudget', { budget: 0.1 }, 'budget must'],
])('%s refuses %o', ([name, options, message]) => {
  expect(() => wrap(name, options)).toThrow(message);
});

test.for<[Wrapper, unknown]>([
  ['retry', { totalCalls: Infinity, deadlineMs: Infinity, backoff: undefined, retries: undefined }],
  ['retry', { totalCalls: 0, retryOn: 'timeout', onRecord: false, backoff: { ...fixed, kind: 'none' } }],
  ['retry', { name: 'quotes', ...asWritten }],
  ['retry', all.retryCorrected({ deadlineMs: undefined })],
  ['circuitBreaker', { slowMs: Infinity, slowShare: 101, openForMs: 0, ignored: [], rules: undefined }],
  ['bulkhead', { maxConcurrent: 2.5, queue: 0, maxWaitMs: null }],
  ['retry', { totalCalls: 2, totalMs: 500, maxConcurrent: 5 }],
  ['hedge', { hedgingDelayMs: Infinity }],
  ['retryBudget', { budget: all.awsRetryQuota2026() }],
])('%s accepts %o', async ([name, options]) => {
  expect(await wrap(name, options)()).toBe(42);
});

test('complete rules reach the breaker unchanged', () => {
  for (const rules of [...Object.values(libraries), breakerAsWritten(), all.breakerCorrected({ ignored: ['mine'] })])
    expect(all.circuitBreaker(() => 1, { rules }).actors()['breaker']!.input).toEqual({ name: 'breaker', rules });
});

test('numbers may be text, and a backoff doubles by default', async () => {
  let calls = 0;
  const options = { totalCalls: '4', backoff: { kind: 'exponential', baseMs: '1' } };
  await expect(wrap('retry', options, () => Promise.reject(new Error(`${++calls}`)))()).rejects.toThrow('4');
});

test('presets and the function are validated too', () => {
  expect(() => all.opossum({ resetTimeout: 1 } as never)).toThrow('have resetTimeoutMs, but');
  expect(() => all.ratioBudget({ ratio: NaN })).toThrow('ratio must');
  expect(() => all.retryCorrected({ totalCalls: NaN })).toThrow('totalCalls must');
  expect(all.retryCorrected({ totalCalls: undefined }).totalCalls).toBe(3);
  expect(() => wrap('retry', {}, Promise.resolve())).toThrow('must be a function, not [Promise]');
});
