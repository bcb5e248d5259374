import { expect, type Page } from 'playwright/test';

export const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
export const beatHeading = (page: Page) => page.getByRole('heading', { level: 2 });
export const beatLinks = (page: Page) => page.getByRole('navigation', { name: 'Beats' }).getByRole('link');
export const mainButton = (page: Page) => page.locator('.go > button.strong');
export const reply = (page: Page) => page.locator('main .verdict');
/** The choice that has a tick or a cross. */
export const marked = (page: Page, as: 'Right' | 'Wrong') => page.getByRole('img', { name: `${as}:` }).locator('..');
/** The sentences that have appeared. */
export const sentences = (page: Page) => page.locator('.told > li');
/** Where the stage stands, in milliseconds of the run. */
export const stageMs = async (page: Page) => Number(await page.locator('[data-at-ms]').getAttribute('data-at-ms'));
export const expectPlayer = (page: Page, state: string | RegExp) =>
  expect(page.locator('[data-player]')).toHaveAttribute('data-player', state);

/** Waits until the script has taken over, and nothing is loading or playing. */
export async function atRest(page: Page): Promise<void> {
  const moving = ['playing', 'reading', 'stepping'].map((state) => `[data-player=${state}]`);
  const busy = ['#first', 'main [aria-busy=true]', '.fix-it:not(:has(textarea))', ...moving].join();
  await page.waitForFunction((busy) => document.querySelector('main h2') && !document.querySelector(busy), busy);
}

export async function openBeat(page: Page, link: string): Promise<void> {
  await page.goto(link);
  await atRest(page);
}

/** Presses “Show me” until the beat is done. Needs reduced motion. @param onRest is called at the start, and after every press. */
export async function playBeat(page: Page, onRest = async (_stop: number, _isOnTheWay: boolean) => {}): Promise<void> {
  const showMe = page.locator('[data-show-me]');
  for (let stop = 0; ; stop++) {
    expect(stop, 'a beat comes to an end').toBeLessThan(12);
    await atRest(page);
    const hasMore = (await showMe.count()) > 0;
    await onRest(stop, hasMore && stop > 0);
    if (!hasMore) return;
    await showMe.dispatchEvent('click');
  }
}

export async function inEachBeat(page: Page, visit: (at: number) => Promise<void>): Promise<void> {
  for (const [at, link] of (await beatLinks(page).elementHandles()).entries()) {
    if (at > 0) await link.dispatchEvent('click');
    await page.waitForFunction((opened) => (opened as Element).ariaCurrent, link);
    await visit(at);
    await expect(page.getByRole('alert')).toHaveCount(0);
  }
}
