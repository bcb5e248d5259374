/** The snippets that the site offers show a picture, whichever of their files fails to load. */
import { basename } from 'node:path';
import { expect, test, type Page } from 'playwright/test';
import { servePage } from '../servers/serve-page.ts';
import { shareFigure } from './share-figure.ts';

test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

async function fromDialog(page: Page, lesson: string): Promise<string> {
  await page.goto(`${lesson}.html#end`);
  await page.getByRole('button', { name: 'Share or embed' }).click();
  await page.getByRole('group', { name: 'In any web page' }).getByRole('button', { name: 'Copy' }).click();
  await expect(page.getByRole('button', { name: 'Copied' })).toBeVisible();
  const copied = await page.evaluate(() => navigator.clipboard.readText());
  // A reader may also select the code.
  expect(await page.getByRole('group', { name: 'In any web page' }).locator('pre').textContent()).toBe(copied);
  return copied;
}

const offers: Record<string, (page: Page, site: string) => Promise<string> | string> = {
  'a lesson’s ending': (page) => fromDialog(page, 'idempotency'),
  'a primer': (page) => fromDialog(page, 'how-retries-work'),
  'a run': async (page) => (await shareFigure(page)).snippet,
  'sentences with a picture': (_, site) => `<script type="module" src="${site}embed/zootrope-figure.js"></script>
    <zootrope-figure><img src="${site}two-holders.png" alt="Two holders" width="600"><pre>mia takes /lock</pre></zootrope-figure>`,
};

for (const [name, offer] of Object.entries(offers))
  test(`the snippet for ${name} shows a picture if a script is refused or missing`, async ({ page, baseURL }) => {
    const blog = await servePage({ '/': `<!doctype html><meta charset="utf-8">${await offer(page, baseURL!)}` }, '');
    const files = new Set<string>();
    let failing = '';
    await page.route('**/embed/*', async (route) => {
      const file = basename(route.request().url());
      files.add(file);
      // Playwright would add a missing header, so this names another origin.
      if (failing === 'CORS')
        return route.fulfill({ response: await route.fetch(), headers: { 'access-control-allow-origin': baseURL! } });
      return file === failing ? route.abort() : route.continue();
    });
    const fallback = page.locator('zootrope-figure').locator('xpath=./*[local-name()="svg" or local-name()="img"]');
    await page.goto(blog.origin);
    await expect(page.locator('zootrope-figure .frame svg:has(text)').first()).toBeVisible();
    await expect(fallback).toBeHidden();

    // A chunk with a hash fails together with the file that imports it, so one of them stands for all.
    const isChunk = (file: string) => /^(shared|views)-/.test(file);
    for (failing of ['CORS', ...[...files].filter((file) => !isChunk(file)), ...[...files].filter(isChunk).slice(-1)]) {
      await page.reload();
      if (!['CORS', 'zootrope-figure.js'].includes(failing))
        await expect(page.getByText('could not be loaded')).toBeVisible();
      await expect(page.locator('zootrope-figure .frame')).toHaveCount(0);
      expect((await fallback.boundingBox())?.height, failing).toBeGreaterThan(200);
    }
    blog.close();
  });

test('a slider whose simulator fails to load says so, and keeps the picture', async ({ page }) => {
  const body =
    '<script src="/embed/zootrope-figure.js"></script><zootrope-figure lesson="two-holders" beat="5"></zootrope-figure>';
  await page.route('/blog.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.route('**/*-live.js', (route) => route.abort());
  await page.goto('blog.html');
  await page.getByRole('slider').press('ArrowRight');
  await expect(page.getByText('The run didn’t load.')).toBeVisible();
  await expect(page.getByRole('img')).toContainText('Ana');
});
