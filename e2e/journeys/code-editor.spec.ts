/** The editor of exercises and designs. */
import { expect, type Page, test } from 'playwright/test';
import { designFragment } from '../../web/address/design-link.ts';
import { button } from './column-page.ts';
import { loadEditor, setText, textOf } from './editor.ts';
import { watchForTrouble } from './page.ts';
import { violations } from './violations.ts';

test.use({ reducedMotion: 'reduce' });

const exercise = 'two-holders.html#14';
const code = (page: Page) => page.getByRole('textbox', { name: 'What Ana and Bo run' });
const design = (page: Page) => page.getByRole('textbox', { name: 'Your design' });
const picker = (page: Page) => page.getByRole('combobox', { name: 'Examples and drafts' });
const completion = (page: Page, name: string | RegExp) =>
  page.getByRole('listbox', { name: 'Completions' }).getByRole('option', { name });
const storedDrafts = (page: Page) => page.evaluate(() => Object.values(localStorage).join('\n'));

/** The files' names are the bundler's choice, so this goes by what is in them. */
async function onCodeMirror(page: Page, decide: () => Promise<boolean> | boolean): Promise<void> {
  await page.route('**/*.js', async (route) => {
    const response = await route.fetch();
    const isCodeMirror = /cm-scroller|cm-tooltip|Unrecognized extension value|No parse at/.test(await response.text());
    await (!isCodeMirror || (await decide()) ? route.fulfill({ response }) : route.abort());
  });
}

test.afterEach(({ page }) => page.unrouteAll({ behavior: 'ignoreErrors' }));

test('a page downloads CodeMirror only once an editor comes near', async ({ page }) => {
  let downloads = 0;
  await onCodeMirror(page, () => ++downloads > 0);
  for (const address of ['index.html', 'manual.html', 'explore.html#/two-holders/as-written', 'two-holders.html']) {
    await page.goto(address, { waitUntil: 'networkidle' });
    expect(downloads, address).toBe(0);
  }
  await page.goto(exercise);
  await loadEditor(code(page));
  expect(downloads).toBeGreaterThan(0);
});

test('CodeMirror takes over the textarea’s text, selection, focus, place and history', async ({ page }) => {
  let release;
  const released = new Promise<boolean>((resolve) => (release = resolve));
  await onCodeMirror(page, () => released);
  await page.goto(exercise, { waitUntil: 'commit' });
  const start = await textOf(code(page));
  await button(page, 'Send a token').click();
  await setText(code(page), 'await work(); // typo');
  for (let left = 0; left < 4; left++) await page.keyboard.press('Shift+ArrowLeft');
  await expect(button(page, 'Run my code')).toBeVisible();
  const box = await code(page).boundingBox();
  release(true);
  await expect(page.locator('.cm-content').first()).toBeFocused();
  expect(await code(page).boundingBox()).toEqual(box);
  await page.keyboard.type('mine');
  expect(await textOf(code(page))).toBe('await work(); // mine');
  for (let step = 0; step < 3; step++) await page.keyboard.press('ControlOrMeta+z');
  expect(await textOf(code(page))).toBe(start);
});

test('if CodeMirror can’t be downloaded, the textarea runs the code and names its error', async ({ page }) => {
  await onCodeMirror(page, () => false);
  await page.goto(exercise);
  await setText(code(page), 'await work();\nnothing();');
  await page.keyboard.press('Control+Enter');
  await expect(code(page)).toHaveAccessibleDescription(/^Line 2: .*nothing/);
  await expect(page.locator('.cm-content')).toHaveCount(0);
});

test('Undo takes back a ready-made edit, Reset and a restored draft, and loses no draft', async ({ page }) => {
  await page.goto('did-it-happen.html#14');
  const editor = page.locator('.exercise').getByRole('textbox');
  await loadEditor(editor);
  await setText(editor, '// first');
  await button(page, 'Send a key').click();
  await editor.press('ControlOrMeta+z');
  expect(await textOf(editor)).toBe('// first');
  await button(page.locator('.exercise'), 'More').click();
  await button(page, 'Reset').click();
  await setText(editor, '// second');
  await button(page, 'Restore my code').click();
  await expect.poll(() => textOf(editor)).toBe('// first');
  await editor.press('ControlOrMeta+z');
  expect(await textOf(editor)).toBe('// second');
  expect((await storedDrafts(page)).match(/first|second/g)!.sort()).toEqual(['first', 'second']);
  await editor.press('ControlOrMeta+z');
  await editor.press('ControlOrMeta+z');
  expect(await textOf(editor)).toBe('// first');
});

test('Undo goes back to the design that another has replaced, and overwrites neither @engines', async ({ page }) => {
  await page.goto('write-design.html');
  await loadEditor(design(page));
  await setText(design(page), '// First');
  await picker(page).selectOption({ index: 1 });
  await expect.poll(() => textOf(design(page))).toContain('participant');
  await setText(design(page), '// Second');
  await picker(page).selectOption(await page.locator('option', { hasText: 'First' }).getAttribute('value'));
  await expect.poll(() => textOf(design(page))).toBe('// First');
  await design(page).press('ControlOrMeta+z');
  await expect(picker(page).locator('option:checked')).toContainText('Second');
  await expect(picker(page).locator('optgroup option')).toHaveText([/Second/, /First/]);
  await page.reload();
  await expect.poll(() => textOf(design(page))).toBe('// Second');
});

test('a keyboard completes a call, finds an error at its line, and leaves @engines', async ({ page }) => {
  const trouble = watchForTrouble(page);
  await page.goto(exercise);
  await loadEditor(code(page));
  await code(page).focus();
  await page.keyboard.press('Tab');
  await expect(page.getByRole('textbox', { name: 'What the report does' })).toBeFocused();
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.type('if (zk) {\nawait report.w');
  await expect(completion(page, /write/)).toBeVisible();
  await expect(page.locator('.cm-completionInfo')).toContainText('throws Refused');
  expect(await violations(page)).toEqual([]);
  await page.keyboard.press('Enter');
  await page.keyboard.type('(nothing);\n}');
  expect(await textOf(code(page))).toBe('if (zk) {\n  await report.write(nothing);\n}');

  const marked = page.locator('.cm-line.cm-error');
  await page.keyboard.press('Control+Enter');
  await expect(marked).toHaveAttribute('data-line', '2');
  await expect(marked).toHaveAttribute('data-note', /^ReferenceError/);
  await expect(code(page)).toHaveAccessibleDescription(/^Line 2: .*nothing.*press Esc, then Tab/);
  await page.keyboard.type('\n\nlet = = 1;');
  await expect(marked).toHaveCount(0);
  await page.keyboard.press('Control+Enter');
  await expect(marked).toHaveAttribute('data-line', '5');
  await page.keyboard.press('ControlOrMeta+Home');
  await page.keyboard.press('F8');
  await expect(page.locator('.cm-tooltip-lint')).toContainText('SyntaxError');
  await page.emulateMedia({ colorScheme: 'dark' });
  expect(await violations(page)).toEqual([]);

  await page.keyboard.press('Escape');
  await page.keyboard.press('Shift+Tab');
  await expect(code(page)).not.toBeFocused();
  expect(trouble).toEqual([]);
});

test('a huge paste renders only the lines in view, and its last line can be edited', async ({ page }) => {
  await page.goto('write-design.html');
  await loadEditor(design(page));
  await design(page).press('ControlOrMeta+a');
  await design(page).evaluate((editor) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', 'note(1);\n'.repeat(50_000));
    editor.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
  });
  await page.keyboard.type('// end');
  await expect(page.locator('[data-line="50001"]')).toContainText('// end');
  expect(await page.locator('.cm-line').count()).toBeLessThan(300);
});

test.describe('on a touch phone', () => {
  test.use({ viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true });

  test('a tap places the caret and chooses a completion, in type that needs no zoom', async ({ page }) => {
    const start = "const a = participant('A');\nat(0, a, () => note('Up'));\n";
    await page.goto(`write-design.html${await designFragment(start)}`);
    await loadEditor(design(page));
    await expect(design(page)).toHaveCSS('font-size', '16px');
    await page.locator('[data-line="3"]').tap();
    await page.keyboard.type('at(9, () => fault.');
    await expect(completion(page, /^kill/)).toBeInViewport({ ratio: 0.99 });
    await completion(page, /^kill/).tap();
    await page.keyboard.type('(a));');
    expect(await textOf(design(page))).toBe(`${start}at(9, () => fault.kill(a));`);
    await expect(page.locator('[aria-label=Verdict][aria-busy=false]')).toContainText('It runs');
    expect(await violations(page)).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
  });
});
