/** Nothing that a reader typed, named or dropped is lost: not to another tab, an example, a paste, Undo or a full storage. */
import { join } from 'node:path';
import { expect, test, type Locator, type Page } from 'playwright/test';
import { button } from './column-page.ts';
import { loadEditor, setText, textOf } from './editor.ts';
import { violations } from './violations.ts';
import { currentVerdict, late, open, verdict, write } from './write-page.ts';

test.use({ reducedMotion: 'reduce' });

const exercise = 'two-holders.html#14';
const code = (page: Page) => page.getByRole('textbox', { name: 'What Ana and Bo run' });
const text = (page: Page) => page.getByRole('textbox', { name: 'Your scenario' });
const design = (page: Page) => page.getByRole('textbox', { name: 'Your design' });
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

/** Reloads, and agrees to leave, which the page must have asked. */
async function reloadWhenAsked(page: Page): Promise<void> {
  const asked: string[] = [];
  page.once('dialog', (dialog) => (asked.push(dialog.type()), dialog.accept()));
  await page.reload();
  expect(asked).toEqual(['beforeunload']);
}

async function expectPromptOnClose(page: Page): Promise<void> {
  // A browser asks only once the reader has touched the page.
  await page.keyboard.press('x');
  const asked = page.waitForEvent('dialog');
  await page.close({ runBeforeUnload: true });
  expect((await asked).type()).toBe('beforeunload');
  await (await asked).accept();
}

function blockStorage(): void {
  Storage.prototype.setItem = () => {
    throw new DOMException('Access is denied.', 'SecurityError');
  };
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

test('a text survives an edited example, Undo and another tab', { tag: '@ci' }, async ({ page, context }) => {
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

test(
  'a scenario survives a paste over all of it, a cut and a blank one, until it is deleted',
  { tag: '@ci' },
  async ({ page }) => {
    await openWritePage(page);
    await setText(text(page), 'mia takes /first');
    await setText(text(page), 'mia takes /second');
    await setText(text(page), '');
    await page.keyboard.type('mia takes /third');
    await button(page, 'A blank scenario').click();
    await expect(text(page)).toBeFocused();
    await page.keyboard.type('mia takes /fourth');
    await expect(page).toHaveURL(/fourth/);
    await page.reload();
    await expect(drafts(page).getByRole('option')).toHaveText([/drafts/, /third/, /second/, /first/]);
    page.once('dialog', (dialog) => dialog.accept());
    await button(page, 'Delete this draft').click();
    await expect(verdict(page)).toContainText('Write who does what');
    await expect(drafts(page).getByRole('option')).toHaveText([/drafts/, /third/, /second/, /first/]);
  },
);

test('what is typed before the scripts have loaded is a draft', { tag: '@ci' }, async ({ page }) => {
  let letThrough!: () => void;
  const held = new Promise<void>((resolve) => (letThrough = resolve));
  await page.route('**/*.js', (route) => held.then(() => route.continue()));
  await page.goto('write.html#text=mia', { waitUntil: 'commit' });
  await expect(text(page)).toHaveValue('mia');
  await type(text(page), ' takes /early');
  letThrough();
  await loadEditor(text(page));
  await setText(text(page), late);
  await expect(drafts(page)).toContainText('mia takes /early');
});

test(
  'a design survives a paste over all of it and a blank one, until it is deleted',
  { tag: '@ci' },
  async ({ page }) => {
    const saved = page.locator('optgroup option');
    await page.goto('write-design.html');
    await loadEditor(design(page));
    await setText(design(page), '// My first');
    await setText(design(page), '// My second');
    await button(page, 'New design').click();
    await expect.poll(() => textOf(design(page))).toBe('');
    await page.keyboard.type('// My third');
    await page.reload();
    await expect(saved).toHaveText([/third/, /second/, /first/]);
    page.once('dialog', (dialog) => dialog.accept());
    await button(page, 'Delete this draft').click();
    await expect(saved).toHaveText([/Your design/, /second/, /first/]);
  },
);

test('an exercise’s code survives a paste over all of it', { tag: '@ci' }, async ({ page }) => {
  await page.goto(exercise);
  await loadEditor(code(page));
  await setText(code(page), '// My first');
  await setText(code(page), '// My second');
  await page.reload();
  await button(page, 'Restore my code').click();
  await expect.poll(() => textOf(code(page))).toBe('// My first');
});

test('a scenario’s verdict goes when its text changes, and no list covers the mistake', async ({ page }) => {
  const list = page.getByRole('listbox');
  await open(page, late);
  await expect(verdict(page)).toContainText('True.');
  await write(page, '\n30 s: kill b');
  await expect(list).toBeVisible();
  await expect(verdict(page)).toHaveText('No verdict yet.');
  await write(page, 'o\nana explodes twice\n');
  await expect(currentVerdict(page)).toContainText(/Line 5: .*isn’t understood/);
  await expect(list).toBeHidden();
  await page.keyboard.type('40 s: kill a');
  await expect(page).toHaveURL(/kill\+a$/);
  await expect(currentVerdict(page)).toContainText('Line 5: ');
  await expect(list).toBeHidden();
  await page.keyboard.press('Control+Space');
  await expect(list).toBeVisible();
});

test('a design’s verdict goes when its code changes', async ({ page }) => {
  const result = page.getByRole('region', { name: 'Verdict' });
  await page.clock.install();
  await page.goto('write-design.html');
  await loadEditor(design(page));
  await expect(result).toContainText('It passes');
  // The next run waits for a pause in the typing, which never comes.
  await page.clock.pauseAt(Date.now() + 3_600_000);
  await type(design(page), '(');
  await expect(result.getByRole('heading')).toHaveText('Running…');
  await expect(result.getByText('tries other timings')).toBeHidden();
});

test('what 0.8.0 stored becomes drafts', { tag: '@ci' }, async ({ page }) => {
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
  test(`${address} says that a full storage can’t save a draft, and asks before it closes, also after a reload`, async ({
    page,
  }) => {
    await page.addInitScript(fillStorage);
    await (address === 'write.html' ? openWritePage(page) : page.goto(address));
    const editor = page.getByRole('main').getByRole('textbox').first();
    await type(editor, ' // mine');
    if (address === 'write.html') await expect(page).toHaveURL(/mine/);
    await expect(page.getByRole('alert')).toContainText('This browser can’t save your draft');
    await expect(page.getByRole('button').filter({ hasText: 'Copy link' })).toBeVisible();
    await reloadWhenAsked(page);
    await expect.poll(() => textOf(editor)).toContain('// mine');
    await expect(page.getByRole('alert')).toContainText('This browser can’t save your draft');
    await expectPromptOnClose(page);
  });

test(
  'where all storage is blocked, a reloaded scenario keeps its warning, and a link has none',
  { tag: '@ci' },
  async ({ page }) => {
    await page.addInitScript(blockStorage);
    await open(page, late);
    await expect(verdict(page)).toContainText('True.');
    await expect(page.getByRole('alert')).toHaveCount(0);
    await write(page, '\n# mine');
    await expect(page).toHaveURL(/mine/);
    await reloadWhenAsked(page);
    await expect(page.getByRole('alert')).toContainText('This browser can’t save your draft');
    await expectPromptOnClose(page);
  },
);

test('a named run survives undo and Back, and goes only once its name is cleared', { tag: '@ci' }, async ({ page }) => {
  const undo = page.getByRole('button', { name: 'undo' });
  await page.goto(branch('kill:ana@3000'));
  await nameRun(page, 'Mine');
  await undo.click();
  await expect(runs(page).getByRole('button')).toHaveText(['the run', 'Mine']);
  await page.goBack();
  await expect(runs(page).locator('[aria-current]')).toHaveText('Mine');
  await button(page, 'Name this run').click();
  await page.keyboard.type('Unfinished');
  await page.reload();
  await expect(runs(page).locator('[aria-current]')).toHaveText('Unfinished');
  await button(page, 'Name this run').click();
  await page.keyboard.type('Another');
  await page.keyboard.press('Escape');
  await expect(runs(page).locator('[aria-current]')).toHaveText('Unfinished');
  await nameRun(page, '');
  await undo.click();
  await expect(runs(page)).toBeHidden();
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

test(
  'a run that a full storage can’t save says so, and keeps its name after a reload',
  { tag: '@ci' },
  async ({ page }) => {
    await page.addInitScript(fillStorage);
    await page.goto(branch('kill:ana@3000'));
    await nameRun(page, 'Here');
    await expect(page.getByRole('alert')).toContainText('This browser can’t save this run');
    await reloadWhenAsked(page);
    await expect(runs(page)).toContainText('Here');
    await expect(page.getByRole('alert')).toContainText('This browser can’t save this run');
    await expectPromptOnClose(page);
  },
);

test('files that are dropped while others are being read join them', { tag: '@ci' }, async ({ page }) => {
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
