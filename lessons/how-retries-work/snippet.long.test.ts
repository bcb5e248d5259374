import { expect, test } from 'vitest';
import { type BackoffWait, nextWait } from '../../core/machines/retry/backoff.ts';
import type { RetryPolicy } from '../../core/machines/retry/policy.ts';
import { retry } from '../../core/node/machines/index.ts';
import { inputOf } from '../../core/pictures/stage/read/actors.ts';
import { runSnippet, serveStatuses } from '../kit/fixtures/run-snippet.ts';
import primer from './primer.ts';

/** @returns the snippet's function, which doesn't sleep, and the policy that it has asked for. */
async function withoutSleeps(changes: Partial<RetryPolicy> = {}) {
  const asked: RetryPolicy[] = [];
  const { request } = await runSnippet<{ request: typeof fetch }>(primer, {
    retry(work: typeof fetch, policy: RetryPolicy) {
      asked.push(policy);
      retry(work, policy);
      return retry(work, { ...policy, backoff: { kind: 'none' }, ...changes });
    },
  });
  return { request, policy: asked[0]! };
}

test('the code to copy tries and sleeps as the simulated clients do', async () => {
  const { policy } = await withoutSleeps();
  const simulated = inputOf(primer.beats['limits']!.scenario({}).actors, 'retry')!;
  const [printed, real] = [policy, simulated].map(({ totalCalls, tryTimeoutMs, backoff }) => {
    let wait: BackoffWait | undefined;
    return [
      totalCalls,
      tryTimeoutMs,
      ...[0.25, 0.5, 0.75].map((draw) => (wait = nextWait(backoff, wait, draw)).delayMs),
    ];
  });
  expect(printed).toEqual(real);
});

test.each([
  ['GET', [503, 200], 200, 2],
  ['GET', [503], 503, 4],
  ['GET', [404], 404, 1],
  ['POST', [503], 503, 1],
])('a %s that is answered with %j ends in %i, after %i requests', async (method, statuses, status, requests) => {
  const service = await serveStatuses(...statuses);
  const { request } = await withoutSleeps();
  expect([(await request(service.url, { method })).status, service.requests]).toEqual([status, requests]);
});

test('a GET that hangs is tried four times, and a POST once', async () => {
  const { request } = await withoutSleeps({ tryTimeoutMs: 300 });
  for (const [method, requests] of Object.entries({ GET: 4, POST: 1 })) {
    const service = await serveStatuses('hang');
    await expect(request(service.url, { method })).rejects.toThrow('timeout');
    await expect.poll(() => service.requests).toBe(requests);
  }
});
