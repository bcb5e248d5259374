/** The parts of write.html, for the journeys through that page and through its editor. */
import { expect, type Page } from 'playwright/test';
import { loadEditor, textOf } from './editor.ts';

export const field = (page: Page) => page.getByRole('textbox', { name: 'Your scenario' });
export const verdict = (page: Page) => page.locator('.saying').getByRole('heading');
/** After an edit, the previous verdict stays for a moment, in grey. It may have the same words as the next one. */
export const currentVerdict = (page: Page) => page.locator('.saying:not(.old)').getByRole('heading');
export const late = 'ana and bo take /lock, work 4.5 s, write the report\n2 s: pause ana for 20 s\nexpect a late write';

/** The page as it opens for a link with this text. */
export async function open(page: Page, text: string): Promise<void> {
  await page.goto(`write.html#${new URLSearchParams({ text }).toString()}`);
}

export async function expectText(page: Page, text: string): Promise<void> {
  await expect.poll(() => textOf(field(page))).toBe(text);
}

/** Where to press a word of the text. */
export async function centreOf(page: Page, hasText: RegExp): Promise<{ x: number; y: number }> {
  const { x, y, width, height } = (await page.locator('.control', { hasText }).boundingBox())!;
  return { x: Math.round(x + width / 2), y: Math.round(y + height / 2) };
}

/** Types at the end of the text. */
export async function write(page: Page, text: string): Promise<void> {
  await loadEditor(field(page));
  await field(page).press('ControlOrMeta+End');
  for (const [at, line] of text.split('\n').entries()) {
    if (at > 0) await page.keyboard.press('Enter');
    await page.keyboard.type(line);
  }
}
