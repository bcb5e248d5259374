import { expect, type Page, test } from 'playwright/test';
import { unit } from './column-page.ts';
import { caption, watchForTrouble } from './page.ts';

/** A bundler may put a module into any file, so each is recognized by a string that only it contains. */
const markers = {
  'cascade builder': 'leaves:',
  'cascade painter': 'budget spent',
  'doorway builder': 'usesZooKeeper:',
  'doorway painter': 'Local limits',
  'election builder': 'has resigned',
  'election painter': 'first in line: leads',
  'ledger builder': 'claim expired',
  'ledger painter': 'the phone shows',
  'lock-board builder': 'countedFromMs:',
  'lock-board painter': '.countedFromMs',
  'tickets builder': 'outlives its owner',
  'tickets painter': '’s wire: ',
};

/** @returns a function that lists the builders and painters that the page and its workers have requested. */
function watchDrawings(page: Page): () => Promise<string[]> {
  const urls = new Set<string>();
  page.on('request', (request) => urls.add(request.url()));
  return async () => {
    const scripts = [...urls].filter((url) => url.endsWith('.js'));
    const code = (await Promise.all(scripts.map(async (url) => (await page.request.get(url)).text()))).join();
    return Object.entries(markers).flatMap(([name, marker]) => (code.includes(marker) ? name : []));
  };
}

const stageOn = (page: Page) => page.locator('.run-stage svg:visible').first();

test('the home page, a primer and Explore request no drawing', async ({ page }) => {
  const requested = watchDrawings(page);
  for (const url of ['index.html', 'how-locks-work.html#lock']) {
    await page.goto(url);
    await expect(stageOn(page)).toBeVisible();
  }
  await page.goto('explore.html#/idempotency/as-written');
  await expect(caption(page)).not.toBeEmpty();
  expect(await requested()).toEqual([]);
});

for (const [lesson, drawing] of [
  ['retry-storm', 'cascade'],
  ['timing-not-load', 'doorway'],
  ['leader-election', 'election'],
  ['idempotency', 'ledger'],
  ['lease', 'lock-board'],
  ['orphan-lock', 'tickets'],
] as const)
  test(`${lesson} requests no painter but its own`, async ({ page }) => {
    const requested = watchDrawings(page);
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto(`${lesson}.html#1`);
    await expect(page.locator('[data-preloading=false]')).toBeAttached();
    await expect(stageOn(page)).toBeVisible();
    // The opening runs are prebuilt, so the builder may come only with the ending's.
    await page.goto(`${lesson}.html#99`);
    await expect.poll(requested).toContain(`${drawing} builder`);
    const names = await requested();
    expect(names.filter((name) => name.endsWith('painter'))).toEqual([`${drawing} painter`]);
  });

test('a figure requests its painter without waiting for the simulator, and is busy until it has it', async ({
  page,
}) => {
  const trouble = watchForTrouble(page);
  let release!: () => void;
  const released = new Promise<void>((resolve) => (release = resolve));
  const requested = page.waitForRequest('**/paint-*.js');
  await page.route(/\/take\.worker-/, (route) => requested.then(() => route.continue()));
  await page.route('**/paint-*.js', (route) => released.then(() => route.continue()));
  await page.goto('lease.html#fixes?option=margin', { waitUntil: 'commit' });
  await requested;
  await expect(unit(page, 'fixes').locator('[aria-busy=true]')).toBeVisible();
  release();
  await expect(unit(page, 'fixes').locator('.run-stage svg').first()).toBeVisible();
  expect(trouble).toEqual([]);
});
