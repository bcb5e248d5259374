/** The editor on write.html: its history, mistakes, completions and loading, by keyboard and on a phone. */
import { readFileSync } from 'node:fs';
import { expect, test, type Page } from 'playwright/test';
import { loadEditor, textOf } from './editor.ts';
import { watchForTrouble } from './page.ts';
import { violations } from './violations.ts';
import { centreOf, currentVerdict, expectText, field, late, open, verdict, write } from './write-page.ts';

const completions = (page: Page) =>
  page.locator('.cm-tooltip-autocomplete:not(.cm-tooltip-autocomplete-disabled)').getByRole('option');
const line = (page: Page, number: number) => page.locator('.cm-line').nth(number - 1);

async function press(page: Page, ...keys: string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key);
}

test('typing, an example and a fix are undone one at a time, and redone', { tag: '@engines' }, async ({ page }) => {
  const trouble = watchForTrouble(page);
  await open(page, late);
  await write(page, ' ');
  await page.getByRole('button', { name: 'What would prevent it?' }).click();
  await expect(field(page)).toContainText('checks tokens');
  const fixed = await textOf(field(page));
  await page.getByRole('button', { name: 'A semaphore' }).click();
  await expect(field(page)).toContainText('2 permits');
  for (const text of [fixed, `${late} `, late]) {
    await press(page, 'ControlOrMeta+z');
    await expectText(page, text);
  }
  await field(page).focus();
  await press(page, 'ControlOrMeta+Shift+Z', 'ControlOrMeta+Shift+Z');
  await expectText(page, fixed);
  expect(trouble).toEqual([]);
});

test('a mistake is marked at its words, and its tooltip corrects it', async ({ page }) => {
  await open(page, `${late.replace('pause', 'freeze')}\nexpect a rainy day`);
  await expect(line(page, 2).locator('.cm-lintRange-error')).toHaveText('freeze');
  await expect(line(page, 4).locator('.cm-lintRange-error')).toHaveText('a rainy day');
  await expect(field(page)).toHaveAttribute('aria-invalid', 'true');
  await expect(field(page)).toHaveAccessibleDescription(/Line 4: “a rainy day” isn’t understood/);
  await field(page).press('F8');
  await expect(page.locator('.cm-tooltip-lint')).toContainText('freeze');
  expect(await violations(page)).toEqual([]);
  await page.getByRole('button', { name: /Write “pause”/ }).click();
  await expectText(page, `${late}\nexpect a rainy day`);
  await expect(page.locator('.cm-lintRange-error')).toHaveText(['a rainy day']);
});

test('each expectation has its verdict under its line', async ({ page }) => {
  await open(page, late);
  await expect(page.getByText('Line 3: ✓ true')).toBeVisible();
  await write(page, '\nexpect no late write');
  for (const [number, mark] of [
    [3, '✓'],
    [4, '✗'],
  ]) {
    const note = (await page.getByText(`Line ${number}: ${mark} Ana writes`).boundingBox())!;
    const { y, height } = (await line(page, number).boundingBox())!;
    expect(note.y + note.height / 2).toBeCloseTo(y + height, -1);
  }
});

test('completions have the text’s names, and Enter takes only a chosen one', { tag: '@engines' }, async ({ page }) => {
  const start = 'mia and noor take /stock, work 4.5 s';
  await open(page, start);
  await write(page, '\n2 s: kill n');
  await expect(completions(page).first()).toContainText('kill noor');
  expect(await violations(page)).toEqual([]);
  await press(page, 'Enter');
  await expectText(page, `${start}\n2 s: kill n\n`);
  await press(page, 'Backspace', 'o');
  await expect(completions(page).first().locator('.cm-completionMatchedText')).toHaveText(/kill no$/);
  const chosen = await completions(page).nth(1).textContent();
  await press(page, 'ArrowDown', 'ArrowDown');
  await expect(field(page)).toHaveAttribute(
    'aria-activedescendant',
    (await completions(page).nth(1).getAttribute('id'))!,
  );
  await press(page, 'Enter');
  await expect(line(page, 2)).toContainText(chosen!);
  await expect(page.locator('.cm-line')).toHaveCount(2);
  await press(page, 'ControlOrMeta+z');
  await expectText(page, `${start}\n2 s: kill no`);

  await write(page, 'or for 1 s\nomar ta');
  await expect(completions(page).first()).toContainText('takes /stock');
  await press(page, 'Escape');
  await expect(completions(page)).toHaveCount(0);
  await press(page, 'Control+Space');
  await expect(completions(page).first()).toBeVisible();
});

test('Tab leads from the text to its correction', async ({ page }) => {
  await open(page, late.replace('pause', 'freeze'));
  const correction = page.getByRole('button', { name: /^pause instead of “freeze” in line 2/ });
  await expect(correction).toBeVisible();
  await field(page).press('Tab');
  await expect(correction).toBeFocused();
  await press(page, 'Enter');
  await expectText(page, late);
  await expect(field(page)).toBeFocused();
});

test('the first answer doesn’t wait for CodeMirror, which takes over the text and its history', async ({ page }) => {
  let letThrough!: () => void;
  const held = new Promise<void>((resolve) => (letThrough = resolve));
  const scripts: string[] = [];
  await page.route('**/*.js', async (route) => {
    const response = await route.fetch();
    const script = await response.text();
    scripts.push(script);
    if (script.includes('cm-scroller')) await held;
    await route.fulfill({ response });
  });
  await open(page, late);
  await page.getByRole('button', { name: 'What would prevent it?' }).click();
  await expect(verdict(page)).toContainText('There is no late write');
  await expect(field(page)).toHaveValue(/checks tokens/);
  const { height } = (await field(page).boundingBox())!;
  letThrough();
  await expect(page.locator('.control').first()).toBeVisible();
  expect((await field(page).boundingBox())!.height).toBe(height);
  await expect(field(page)).toBeFocused();
  await press(page, 'ControlOrMeta+z');
  await expectText(page, late);
  // This is a node of the JavaScript grammar.
  expect(scripts.filter((script) => script.includes('ArrowFunction ')).length).toBe(0);
  await page.unrouteAll({ behavior: 'ignoreErrors' });
});

test('what is typed before any script has loaded is kept, with its caret', async ({ page }) => {
  let letThrough!: () => void;
  const held = new Promise<void>((resolve) => (letThrough = resolve));
  await page.route('**/*.js', (route) => held.then(() => route.continue()));
  await page.goto('write.html#text=ana+takes+/lock', { waitUntil: 'commit' });
  await expect(field(page)).toHaveValue('ana takes /lock');
  await field(page).press('ControlOrMeta+Home');
  await page.keyboard.type('di');
  letThrough();
  await loadEditor(field(page));
  await page.keyboard.type('-');
  await expectText(page, 'di-ana takes /lock');
});

test('the texts that earlier releases linked to and stored open whole', async ({ page }) => {
  const file = readFileSync(new URL('../fixtures/kept/e1badc11/pages.json', import.meta.url), 'utf8');
  const pages = JSON.parse(file) as { link?: string; storage?: Record<string, string> }[];
  const kept = pages.filter(({ link }) => link?.startsWith('write.html'));
  const windows: (typeof pages)[number] = {
    link: 'write.html',
    storage: { 'zootrope:written': late.replaceAll('\n', '\r\n') },
  };
  expect(kept).toHaveLength(3);
  // Every release up to 0.8.0 stored its text under this key.
  for (const { link = '', storage = {} } of [...kept, windows]) {
    await page.goto('glossary.html');
    await page.evaluate((entries) => Object.assign(localStorage, entries), storage);
    await page.goto(link);
    await expect(page.locator('.control').first()).toBeVisible();
    const text = storage['zootrope:written'] ?? new URLSearchParams(link.split('#')[1]).get('text')!;
    await expectText(page, text.replaceAll('\r', ''));
  }
  await expect(line(page, 3).locator('.control')).toHaveText('a late write');
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true });

  test('a finger chooses a word, drags a number and undoes it, without a keyboard coming up', async ({ page }) => {
    await open(page, late);
    const word = await centreOf(page, /^pause/);
    await page.touchscreen.tap(word.x, word.y);
    await expect(field(page)).toHaveAttribute('inputmode', 'none');
    await page
      .getByRole('option', { name: /^partition/ })
      .first()
      .tap();
    const changed = late.replace('pause', 'partition');
    await expectText(page, changed);
    await expect(verdict(page)).toContainText('Not true.');

    const device = await page.context().newCDPSession(page);
    const { x, y } = await centreOf(page, /^20/);
    await device.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x, y }] });
    for (const byPx of [30, 60, 90]) {
      const before = await textOf(field(page));
      await device.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [{ x: x - byPx, y }] });
      await expect.poll(() => textOf(field(page))).not.toBe(before);
    }
    await device.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    await expect(field(page)).toHaveAttribute('inputmode', 'none');
    await page.getByRole('button', { name: 'Undo' }).tap();
    await expectText(page, changed);
  });

  test('a composed word stays as it is typed, and a finger takes its completion', async ({ page }) => {
    await open(page, late);
    await write(page, '\n30 s: ');
    await expect(field(page)).toHaveAttribute('autocorrect', 'off');
    await expect(field(page)).toHaveAttribute('autocapitalize', 'off');
    const device = await page.context().newCDPSession(page);
    for (const text of ['k', 'ki', 'kil']) {
      await device.send('Input.imeSetComposition', { text, selectionStart: text.length, selectionEnd: text.length });
      await expectText(page, `${late}\n30 s: ${text}`);
      await expect(completions(page).first().locator('.cm-completionMatchedText')).toHaveText(`30 s: ${text}`);
    }
    const option = completions(page).filter({ hasText: /kill bo$/ });
    await expect(option).toBeInViewport({ ratio: 1 });
    expect((await option.boundingBox())!.height).toBeGreaterThanOrEqual(40);
    expect(await violations(page)).toEqual([]);
    await option.tap();
    await expectText(page, `${late}\n30 s: kill bo`);
    await expect(currentVerdict(page)).toBeVisible();
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
  });
});
