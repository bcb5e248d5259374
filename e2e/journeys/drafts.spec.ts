/** Nothing that a reader typed, named or dropped is lost: not to another tab, an example or a full storage. */
import { join } from 'node:path';
import { expect, test, type Locator, type Page } from 'playwright/test';
import { button } from './column-page.ts';
import { textOf } from './editor.ts';
import { violations } from './violations.ts';

test.use({ reducedMotion: 'reduce' });

const exercise = 'two-holders.html#14';
const code = (page: Page) => page.getByRole('textbox', { name: 'What Ana and Bo run' });
const text = (page: Page) => page.getByRole('textbox', { name: 'Your scenario' });
const drafts = (page: Page) => page.getByRole('combobox', { name: 'Your drafts' });
const runs = (page: Page) => page.getByRole('list', { name: 'Your runs' });
const branch = (fault: string) => `explore.html#/two-holders/as-written?do=${fault}`;

async function type(field: Locator, keys: string, replaces = false): Promise<void> {
  await field.press(replaces ? 'ControlOrMeta+a' : 'ControlOrMeta+End');
  await field.page().keyboard.type(keys);
}

/** The built page has a field before its scripts have loaded, and the examples' buttons only work after that. */
async function openWritePage(page: Page): Promise<void> {
  await page.goto('write.html');
  await expect(page.locator('.control').first()).toBeAttached();
}

async function nameRun(page: Page, name: string): Promise<void> {
  await button(page, 'Name this run').click();
  await page.getByRole('textbox', { name: 'Name of this run' }).fill(name);
  await page.keyboard.press('Enter');
  await expect(runs(page)).toContainText(name);
}

function fillStorage(): void {
  for (let size = 2 ** 22, count = 0; size >= 1;)
    try {
      localStorage.setItem(String(count++), 'x'.repeat(size));
    } catch {
      size /= 2;
    }
}

test('code survives what another tab presses and types', async ({ page, context }) => {
  const other = await context.newPage();
  await other.goto(exercise);
  await expect(code(other)).toBeVisible();
  await page.goto(exercise);
  await type(code(page), '// here', true);
  await button(other, 'Time the work').click();
  await type(code(other), '// there', true);
  await page.reload();
  await expect.poll(() => textOf(code(page))).toBe('// here');
  await button(page, 'Restore my code').click();
  await expect.poll(() => textOf(code(page))).toBe('// there');
  await button(page, 'Restore my code').click();
  await expect.poll(() => textOf(code(page))).toBe('// here');
});

test('a text survives an edited example, Undo and another tab', async ({ page, context }) => {
  await openWritePage(page);
  await type(text(page), 'mia takes /mine', true);
  await button(page, 'A semaphore').click();
  await page.keyboard.press('ControlOrMeta+z');
  await expect(text(page)).toHaveText('mia takes /mine');
  await button(page, 'A semaphore').click();
  await type(text(page), ' ');
  await drafts(page).selectOption({ index: 1 });
  await expect(text(page)).toHaveText('mia takes /mine');
  await type(text(page), '-');

  const other = await context.newPage();
  await openWritePage(other);
  await expect(text(other)).toHaveText('mia takes /mine-');
  await type(text(other), 'there');
  await type(text(page), 'here');
  await button(page, 'A semaphore').click();
  await expect(drafts(page).getByRole('option')).toHaveText([/drafts/, /mine-here/, /mine-there/, /^(?!mia)/]);
  expect(await violations(page)).toEqual([]);
});

test('what 0.8.0 stored becomes drafts', async ({ page }) => {
  await page.goto('glossary.html');
  await page.evaluate(() => {
    localStorage.setItem('zootrope:written', 'mia takes /mine');
    localStorage.setItem('zootrope:code:two-holders', 'code=%2F%2F+new\ncode=%2F%2F+old');
  });
  await openWritePage(page);
  await button(page, 'A semaphore').click();
  await type(text(page), ' ');
  await expect(drafts(page)).toContainText('mia takes /mine');
  await page.goto(exercise);
  await expect.poll(() => textOf(code(page))).toBe('// new');
  await button(page, 'Restore my code').click();
  await expect.poll(() => textOf(code(page))).toBe('// old');
});

for (const address of [exercise, 'write.html', 'write-design.html'])
  test(`${address} says that a full storage can’t save a draft, and asks before it closes`, async ({ page }) => {
    await page.addInitScript(fillStorage);
    await (address === 'write.html' ? openWritePage(page) : page.goto(address));
    await type(page.getByRole('main').getByRole('textbox').first(), ' ');
    await expect(page.getByRole('alert')).toContainText('This browser can’t save your draft');
    await expect(page.getByRole('button').filter({ hasText: 'Copy link' })).toBeVisible();
    const asked = page.waitForEvent('dialog');
    await page.close({ runBeforeUnload: true });
    expect((await asked).type()).toBe('beforeunload');
    await (await asked).accept();
  });

test('runs that two tabs name are both kept', async ({ page, context }) => {
  const other = await context.newPage();
  await page.goto(branch('kill:ana@3000'));
  await expect(runs(page)).toBeVisible();
  await other.goto(branch('kill:bo@3000'));
  await nameRun(other, 'There');
  await nameRun(page, 'Here');
  await other.reload();
  await expect(runs(other).getByRole('button')).toHaveText([/./, 'Here', 'There']);
});

test('a run that a full storage can’t save says so', async ({ page }) => {
  await page.addInitScript(fillStorage);
  await page.goto(branch('kill:ana@3000'));
  await nameRun(page, 'Here');
  await expect(page.getByRole('alert')).toContainText('This browser can’t save this run');
});

test('files that are dropped while others are being read join them', async ({ page }) => {
  const example = join(import.meta.dirname, '../../docs/examples/incident/two-jobs');
  // The first files stay unread until their worker's script arrives.
  let letThrough;
  const held = new Promise((resolve) => (letThrough = resolve));
  await page.route(/open\.worker/, (route) => held.then(() => route.continue()).catch(() => {}));
  await page.goto('incident.html');
  for (const name of ['ana.log', 'log.1']) {
    const chooser = page.waitForEvent('filechooser');
    await page.getByRole('button', { name: 'Choose files' }).click();
    await (await chooser).setFiles(join(example, name));
    await expect(page.getByRole('progressbar')).toBeVisible();
  }
  letThrough();
  await expect(page.getByRole('heading', { level: 1 })).toContainText('ana wrote 25 times');
});
