import { join } from 'node:path';
import { expect, test } from 'playwright/test';
import { build, createLogger, type Rollup } from 'vite';
import type * as Machines from '../../core/node/machines/index.ts';
import { servePage } from '../servers/serve-page.ts';

test('Vite bundles zootrope/machines without a warning, and every wrapper runs in a browser', async ({ page }) => {
  const customLogger = createLogger('warn');
  const input = join(import.meta.dirname, '../../dist/core/node/machines/index.js');
  const { output } = (await build({
    configFile: false,
    logLevel: 'warn',
    customLogger,
    build: { write: false, rollupOptions: { input, preserveEntrySignatures: 'strict' } },
  })) as Rollup.RollupOutput;
  expect(customLogger.hasWarned).toBe(false);

  const site = await servePage({ '/': '', '/machines.js': output[0].code }, "default-src 'self'");
  const bodies: unknown[] = [];
  await page.route('**/orders', (route) =>
    route.fulfill({ status: 503, body: `reply ${bodies.push(route.request().postData())}` }),
  );
  await page.goto(site.origin);
  const seen = await page.evaluate(async (path) => {
    const all = (await import(path)) as typeof Machines;
    const quota = { kind: 'paced', intervalMs: 20, toleranceMs: 0 } as const;
    const limited = all.rateLimit(all.adaptiveLimit(all.timeout(all.http(fetch))), { quota });
    const guarded = all.circuitBreaker(all.bulkhead(limited, { maxConcurrent: 2 }));
    const budgeted = all.retryBudget(guarded, { budget: all.finagleBudget() });
    const request = all.retry(budgeted, { backoff: { kind: 'fixed', baseMs: 5 } });
    const never = () => new Promise(() => {});
    let copies = 0;
    const strict = all.circuitBreaker(all.http(fetch), { minimumCalls: 1, slowMs: Infinity });
    const mistakes = [{ body: 'in a GET' }, { method: 'a b' }, { headers: { 'a b': 'c' } }];
    await Promise.allSettled([strict('http://['), ...mistakes.map((init) => strict('/missing', init))]);
    return {
      afterMistakes: strict.state,
      put: await (await request(new Request('/orders', { method: 'PUT', body: 'put' }))).text(),
      post: (await request('/orders', { method: 'POST', body: 'post' })).status,
      missing: (await request('/missing')).status,
      hedged: await all.hedge(() => (++copies === 1 ? never() : copies), { hedgingDelayMs: 5 })(),
      late: await all
        .timeout(never, { totalMs: 5 })()
        .catch((error: unknown) => (error as Machines.PolicyError).error),
    };
  }, '/machines.js');
  site.close();
  expect(seen).toEqual({
    afterMistakes: 'closed',
    put: 'reply 3',
    post: 503,
    missing: 404,
    hedged: 2,
    late: 'timeout',
  });
  expect(bodies).toEqual(['put', 'put', 'put', 'post']);
});
