/** What a program gets when its bundler takes one export from the built package. */
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { bundleOf } from './bundle-of.ts';
import { downloadLimits } from './download-limits.ts';

/** The machines that each export runs. An export that isn't listed must bring none. */
const machinesOf: Record<string, string[]> = {
  adaptiveLimit: ['adaptiveLimit'],
  adaptiveLimitMachine: ['adaptiveLimit'],
  breakerMachine: ['breaker'],
  bulkhead: ['bulkhead'],
  bulkheadMachine: ['bulkhead'],
  callTimeoutMachine: ['callTimeout'],
  circuitBreaker: ['breaker'],
  connect: ['election', 'lock', 'registrar', 'session'],
  hedge: ['hedge'],
  hedgeMachine: ['hedge'],
  limiterPolicyMachine: ['limiterPolicy'],
  lockMachine: ['lock'],
  lockOn: ['lock'],
  rateLimit: ['limiterPolicy'],
  retry: ['retry'],
  retryBudget: ['retryBudget'],
  retryBudgetMachine: ['retryBudget'],
  retryMachine: ['retry'],
  sessionMachine: ['session'],
  // It hands a closing session over to the client's driver, which can run every recipe.
  sessionOn: ['election', 'lock', 'registrar', 'session'],
  timeout: ['callTimeout'],
  withBreaker: ['breaker'],
  withLock: ['lock'],
  withRetry: ['retry'],
};

const entries = ['machines/index.js', 'machines/zookeeper.js', 'client.js'].map((file) => `dist/core/node/${file}`);

describe.each(entries)('%s', async (entry) => {
  const names = Object.keys((await import(pathToFileURL(entry).href)) as object);

  test.each(names)('a bundle of %s has only the machines that it runs', async (name) => {
    const code = await bundleOf(resolve(entry), name, { external: ['xstate', 'valibot'] });
    const ids = [...code.matchAll(/createMachine\(\{id:.(\w+)/g)].map(([, id]) => id);
    expect(ids.sort()).toEqual(machinesOf[name] ?? []);
  });
});

test('a bundle of retry is within its limit, and retries', async () => {
  const code = await bundleOf(resolve(entries[0]!), 'retry', { platform: 'browser' });
  expect(gzipSync(code).length).toBeLessThanOrEqual(downloadLimits.retryAlone);
  const url = `data:text/javascript;base64,${Buffer.from(code).toString('base64')}`;
  const { retry } = (await import(url)) as typeof import('../../core/node/machines/index.ts');
  let attempts = 0;
  const work = async () => (++attempts < 3 ? Promise.reject(new Error('not yet')) : attempts);
  expect(await retry(work, { backoff: { kind: 'none' } })()).toBe(3);
});
