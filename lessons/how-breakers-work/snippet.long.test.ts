import { expect, test } from 'vitest';
import { circuitBreaker } from '../../core/node/machines/index.ts';
import { runSnippet, serveStatuses } from '../kit/fixtures/run-snippet.ts';
import { timeoutMs } from './cast.ts';
import primer from './primer.ts';

/** The snippet, with another pause. The test decides when its calls time out. */
async function reviewsWith(openForMs: number) {
  const timeouts: { ms: number; expire: () => void }[] = [];
  const { getReviews } = await runSnippet<{ getReviews: (url: string) => Promise<string[]> }>(primer, {
    circuitBreaker: (work: typeof fetch, options: object) => circuitBreaker(work, { ...options, openForMs }),
    console: { warn() {} },
    AbortSignal: {
      timeout(ms: number) {
        const controller = new AbortController();
        timeouts.push({ ms, expire: () => controller.abort(new DOMException('It took too long.', 'TimeoutError')) });
        return controller.signal;
      },
    },
  });
  const tenTimes = (url: string) => Promise.all(Array.from({ length: 10 }, () => getReviews(url)));
  return { getReviews, tenTimes, timeouts };
}

test('ten hung calls open the breaker in the code to copy, and the page gets no reviews instead of an error', async () => {
  const service = await serveStatuses('hang');
  const { getReviews, tenTimes, timeouts } = await reviewsWith(3_600_000);
  const hung = tenTimes(service.url);
  await expect.poll(() => service.requests).toBe(10);
  for (const { expire } of timeouts) expire();
  expect([(await hung).flat(), await getReviews(service.url), service.requests]).toEqual([[], [], 10]);
  expect(timeouts[0]!.ms).toBe(timeoutMs);
});

test('after an outage, one trial closes it', async () => {
  const service = await serveStatuses(...Array<number>(10).fill(503), 200);
  const { getReviews, tenTimes } = await reviewsWith(50);
  expect((await tenTimes(service.url)).flat()).toEqual([]);
  await expect.poll(() => getReviews(service.url)).toEqual(['answer']);
  expect((await tenTimes(service.url)).flat()).toHaveLength(10);
});

test('missing pages don’t open it', async () => {
  const service = await serveStatuses(...Array<number>(10).fill(404), 200);
  const { getReviews, tenTimes } = await reviewsWith(3_600_000);
  await tenTimes(service.url);
  expect(await getReviews(service.url)).toEqual(['answer']);
});
