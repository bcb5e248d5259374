import { readFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { expect, type Route, test } from 'playwright/test';
import { serveSite } from '../../core/node/cli/command-site.ts';
import { figureAt, verdictIn } from './column-page.ts';
import { caption, watchForTrouble } from './page.ts';
import { serveFolder } from '../servers/serve-folder.ts';
import { violations } from './violations.ts';

const run = '#/two-holders/as-written?v=1&seed=7&at=26000';

test('the share menu is worked by keyboard, and each way says what it did', { tag: '@engines' }, async ({ page }) => {
  await page.addInitScript(() => {
    Object.defineProperty(navigator, 'clipboard', {
      value: { writeText: (text: string) => Promise.resolve(void (document.documentElement.dataset['copied'] = text)) },
    });
  });
  const trouble = watchForTrouble(page);
  const copied = () => page.evaluate(() => document.documentElement.dataset['copied'] ?? '');
  await page.clock.install();
  await page.goto(run);
  await expect(caption(page)).not.toBeEmpty();
  const share = page.getByRole('button', { name: 'Share', exact: true });
  await share.focus();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('menuitem', { name: 'Copy the link' })).toBeFocused();
  expect(await violations(page)).toEqual([]);
  await page.keyboard.press('ArrowDown');
  await expect(page.getByRole('menuitem', { name: 'Copy the figure as SVG' })).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(share).toBeFocused();
  await expect(page.getByRole('menu')).toBeHidden();

  await page.keyboard.press('Enter');
  await expect(page.getByRole('menuitem', { name: 'Copy the link' })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('button', { name: 'Link copied' })).toBeVisible();
  expect(await copied()).toContain('/two-holders/as-written?v=1&seed=7');
  // The timer that clears this message would clear the next one too.
  await page.clock.fastForward(3000);
  await share.click();
  await page.getByRole('menuitem', { name: 'Copy the figure as SVG' }).click();
  await expect(page.getByRole('button', { name: 'SVG copied' })).toBeVisible();
  const svg = await copied();
  expect(svg).toContain('<title>Two holders: The code as it is</title>');
  expect(
    await page.evaluate((text) => new DOMParser().parseFromString(text, 'image/svg+xml').documentElement.nodeName, svg),
  ).toBe('svg');
  expect(trouble).toEqual([]);
});

for (const [way, ending, begins] of [
  ['Save the figure as PNG', /\.png$/, '\x89PNG'],
  ['Save the trace (NDJSON)', /\.ndjson$/, '{"schema":"zootrope-trace"'],
] as const)
  test(`${way} gives a file`, async ({ page }) => {
    await page.goto(run);
    await expect(caption(page)).not.toBeEmpty();
    await page.getByRole('button', { name: 'Share', exact: true }).click();
    const downloading = page.waitForEvent('download');
    await page.getByRole('menuitem', { name: way }).click();
    const download = await downloading;
    expect(download.suggestedFilename()).toMatch(ending);
    expect(readFileSync(await download.path(), 'latin1').slice(0, begins.length)).toBe(begins);
  });

test('a link to a run from before runs had a page of their own still opens it', async ({ page }) => {
  await page.goto(run);
  await expect(page).toHaveURL(/explore\.html#\/two-holders\/as-written/);
  await expect(caption(page)).not.toBeEmpty();
});

test('every page has a title, a description, and a picture of the size that it states, for those who are sent its link', async ({
  page,
  request,
}) => {
  for (const path of ['', 'lease.html', 'write.html']) {
    await page.goto(path);
    const said = (name: string) => page.locator(`meta[property="og:${name}"]`).getAttribute('content');
    expect(await said('title')).toMatch(/broke\.$|\?$|sentences$/);
    expect((await said('description'))?.length).toBeGreaterThan(40);
    const picture = await request.get(new URL((await said('image')) ?? '', page.url()).href);
    const png = await picture.body();
    const size = [png.readUInt32BE(16), png.readUInt32BE(20)];
    expect(size).toEqual([Number(await said('image:width')), Number(await said('image:height'))]);
    expect(size).toEqual(process.env['SITE_URL'] ? [1200, 630] : [600, 315]);
  }
});

test.describe('with its service worker', () => {
  test.use({ serviceWorkers: 'allow', reducedMotion: 'reduce' });

  test('once the home page says so, it opens and runs your code without its host', async ({ page }) => {
    const server = await serveSite('dist', '127.0.0.1', 0);
    const site = `http://127.0.0.1:${(server.address() as AddressInfo).port}/site/`;
    const footer = page.getByRole('contentinfo');
    try {
      await page.goto(site);
      const { height } = (await footer.boundingBox())!;
      await expect(footer).toContainText('Ready for offline use.', { timeout: 150_000 });
      expect((await footer.boundingBox())!.height).toBeCloseTo(height, 1);
    } finally {
      server.close();
      server.closeAllConnections();
    }
    await page.goto(site + run);
    await expect(caption(page)).not.toBeEmpty();
    await page.goto(`${site}two-holders.html#14`);
    await page.getByRole('textbox', { name: 'What Ana and Bo run' }).fill('await work();\nnothing();');
    await page.keyboard.press('Control+Enter');
    await expect(verdictIn(figureAt(page, 'two-holders.html#14'))).toContainText('Error. Line 2');
    await page.goto(`${site}manual-embed-element.html`);
    await page.locator('zootrope-figure').first().scrollIntoViewIfNeeded();
    await expect(page.locator('zootrope-figure svg').first()).toBeVisible();
  });

  test('it starts only when the page has its simulator', async ({ page }) => {
    const calls = () => page.evaluate(() => performance.getEntriesByName('register').length);
    await page.addInitScript(() => {
      const register = navigator.serviceWorker.register.bind(navigator.serviceWorker);
      navigator.serviceWorker.register = (...args) => (performance.mark('register'), register(...args));
    });
    const simulator = new Promise<Route>((resolve) => void page.route('**/assets/hero-play-*.js', resolve));
    await page.goto('');
    const route = await simulator;
    expect(await calls()).toBe(0);
    await route.continue();
    await expect.poll(calls).toBe(1);
  });

  test('it also opens without a network where the host drops .html from addresses', async ({ page, context }) => {
    const site = await serveFolder(join(import.meta.dirname, '../../dist/site'), { dropsHtml: true });
    await page.goto(site.origin);
    await page.evaluate(() => navigator.serviceWorker.ready);
    await context.setOffline(true);
    for (const name of ['lease.html', 'lease', 'lease-read']) {
      await page.goto(`${site.origin}/${name}#fixes?option=margin`);
      await expect(page.locator('#app #fixes .run-stage svg').first()).toBeVisible();
    }
    site.close();
  });
});
