import { expect, type Page } from 'playwright/test';

/** A run to explore, at an instant. */
export async function openRun(page: Page, path: string, atMs: number, more = ''): Promise<void> {
  await page.goto(`#/${path}?v=1${more}&at=${atMs}`);
  await expect(caption(page)).not.toBeEmpty();
  await expect.poll(() => nowMs(page)).toBe(atMs);
}

/** What the page says went wrong while it was open; ask at the end. */
export function watchForTrouble(page: Page): string[] {
  const trouble: string[] = [];
  page.on('console', (message) => message.type() === 'error' && trouble.push(message.text()));
  page.on('pageerror', (error) => trouble.push(error.message));
  page.on('request', (request) => {
    const { origin, protocol } = new URL(request.url());
    if (protocol.startsWith('http') && origin !== new URL(page.url()).origin && page.url() !== 'about:blank')
      trouble.push(`a request beyond the origin: ${request.url()}`);
  });
  return trouble;
}

export const time = (page: Page) => page.getByRole('slider', { name: 'Timeline' });
/** The current step's number and sentence. */
export const caption = (page: Page) =>
  page.getByRole('group', { name: 'The run, step by step' }).locator('.sentence p');
export const steps = (page: Page) => page.getByRole('list', { name: 'Steps' }).getByRole('button');
/** The button that shows the run as its stage, its timeline or its messages. */
export const view = (page: Page, name: string) =>
  page.getByRole('group', { name: 'Show the run as' }).getByRole('button', { name });
export const heading = (page: Page) => page.getByRole('heading', { level: 1 });
export const details = (page: Page) => page.getByRole('group', { name: 'Details' });
/** The button that opens one of the details. */
export const detail = (page: Page, name: string) => details(page).getByRole('button', { name, exact: true });
export const runs = (page: Page) => page.getByRole('list', { name: 'Your runs' });
export const compareWith = (page: Page) => page.getByRole('combobox', { name: 'Compare with' });

/** Types a number into a knob's field, and leaves it. */
export async function turn(page: Page, name: string, value: string): Promise<void> {
  // Firefox appends what `fill` writes to the number that is there.
  await page.getByRole('spinbutton', { name }).selectText();
  await page.keyboard.type(value);
  await page.keyboard.press('Tab');
}

/** Where the cursor stands, in milliseconds of the run. */
export async function nowMs(page: Page): Promise<number> {
  return Number(await page.locator('[data-now-ms]').getAttribute('data-now-ms'));
}

/** The site leaves out a font that misses the first paint, as one does on a busy machine. Declared again, it is used. */
export function useOurFonts(page: Page): Promise<void> {
  return page.evaluate(async () => {
    for (const sheet of document.styleSheets)
      for (const rule of [...sheet.cssRules].filter((rule) => rule instanceof CSSFontFaceRule))
        sheet.insertRule(rule.cssText.replace('optional', 'swap'), sheet.cssRules.length);
    await Promise.allSettled([...document.fonts].map((face) => face.load()));
  });
}
