import { expect, type Page } from 'playwright/test';

export const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
export const beatHeading = (page: Page) => page.getByRole('heading', { level: 2 });
export const beatLinks = (page: Page) => page.getByRole('navigation', { name: 'Beats' }).getByRole('link');
export const mainButton = (page: Page) => page.locator('.go > button.strong');
export const reply = (page: Page) => page.locator('main .reply');
/** The sentences of the stops that have begun. */
export const sentences = (page: Page) => page.locator('.told > li');
/** Where the stage stands, in milliseconds of the run. */
export const stageMs = async (page: Page) => Number(await page.locator('[data-at-ms]').getAttribute('data-at-ms'));

/** Waits until the script has taken over, and nothing is loading or playing. */
export async function atRest(page: Page): Promise<void> {
  await page.waitForFunction(
    () =>
      document.querySelector('main h2') &&
      !document.querySelector(
        '#first, main [aria-busy=true], .sheet > .chart:not(:has(svg)), .fix-it:not(:has(textarea))',
      ),
  );
}

export async function openBeat(page: Page, link: string): Promise<void> {
  await page.goto(link);
  await atRest(page);
}

/** Presses the main button until it would leave the beat. Needs reduced motion. @param onRest is called at the start, and at every stop. */
export async function playBeat(page: Page, onRest = async (_stop: number, _isOnTheWay: boolean) => {}): Promise<void> {
  for (let stop = 0; ; stop++) {
    expect(stop, 'a beat comes to an end').toBeLessThan(12);
    await atRest(page);
    const [label = 'Go on'] = await mainButton(page).allTextContents();
    await onRest(stop, label === 'Next');
    if (label === 'Go on') return;
    await mainButton(page).dispatchEvent('click');
  }
}
