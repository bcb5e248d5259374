import { readFileSync } from 'node:fs';
import { expect, test } from 'playwright/test';
import ts from 'typescript';

const jobs = `onJob((job, reply) => {
  if (job === 'throw') throw new Error('no such lesson');
  reply(job === 'reply with a function' ? () => {} : 1);
  while (job === 'spin');
  if (job === 'return') return Promise.resolve(3);
  reply(2);
});`;

test(
  'a worker’s errors are thrown, and aborting ends a busy worker',
  { tag: ['@ci', '@engines'] },
  async ({ page }) => {
    const code = ts.transpile(readFileSync('web/worker.ts', 'utf8'), { target: ts.ScriptTarget.ESNext });
    await page.goto('manual.html');
    const results = await page.evaluate(
      async ([library, script]) => {
        const urlOf = (text: string) => URL.createObjectURL(new Blob([text], { type: 'text/javascript' }));
        const { ask, createWorker } = (await import(urlOf(library))) as typeof import('../../web/worker.ts');
        const worker = createWorker(() => new Worker(urlOf(library + script), { type: 'module' }));
        const seen: unknown[][] = [];
        for (const job of ['count', 'return', 'throw', () => {}, 'reply with a function', 'spin', 'count']) {
          const [replies, controller] = [[] as unknown[], new AbortController()];
          try {
            for await (const reply of ask(worker, job, controller.signal)) {
              replies.push(reply);
              if (job === 'spin') setTimeout(() => controller.abort());
            }
          } catch (error) {
            replies.push(String(error));
          }
          seen.push(replies);
        }
        return seen;
      },
      [code, jobs] as const,
    );
    expect(results).toEqual([
      [1, 2],
      [1, 3],
      ['Error: no such lesson'],
      [expect.stringMatching(/^DataCloneError/)],
      [expect.stringMatching(/^Error: .*could not be cloned/)],
      [1, expect.stringMatching(/^AbortError/)],
      // A worker that still spun could not answer.
      [1, 2],
    ]);
  },
);

test('a page says when its worker fails to load, and recovers once it loads', async ({ page }) => {
  await page.route('**/*.worker-*.js', (route) => route.abort());
  for (const path of ['explore.html#/two-holders/as-written', 'two-holders-map.html', 'write.html']) {
    await page.goto(path);
    await expect(page.getByText('a script failed to load').first(), path).toBeVisible();
  }
  await page.unrouteAll();
  await page.getByRole('textbox', { name: 'Your scenario' }).fill('ana takes the lock, works 2 s');
  await expect(page.getByText('a script failed to load')).toHaveCount(0);
});
