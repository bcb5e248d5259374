import { readFileSync } from 'node:fs';
import { expect, type Page, test } from 'playwright/test';
import { designFragment } from '../../web/address/design-link.ts';
import { loadEditor, selectRange, setText, textOf } from './editor.ts';
import { watchForTrouble } from './page.ts';
import { violations } from './violations.ts';

const field = (page: Page) => page.getByRole('textbox', { name: 'Your design' });
const verdict = (page: Page) => page.locator('[aria-label=Verdict][aria-busy=false]');
const picker = (page: Page) => page.getByRole('combobox', { name: 'Examples and drafts' });
const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();
const figure = (page: Page) => page.locator('figure');

const withNote = (text: string) => `const a = participant('A');\nat(0, a, () => note('${text}'));\n`;
/** Its search is long, and finds nothing. */
const counter = `const db = store('DB', { n: 0 });
for (let i = 0; i < 8; i++)
  at(i * 1000, participant('C' + i), async () => {
    for (let j = 0; j < 20; j++) await db.incr('n');
  });
claim.always('It never counts too much.', () => db.get('n') <= 160);`;

const paxos = readFileSync('core/authoring/design/fixtures/pairs/16-paxos.js', 'utf8');

async function open(page: Page, code: string): Promise<void> {
  await page.goto(`write-design.html${await designFragment(code)}`);
}

async function typeAtEnd(page: Page, text: string): Promise<void> {
  await field(page).press('ControlOrMeta+End');
  await page.keyboard.type(text);
}

test(
  'the first design passes, the search breaks it, and its lines reproduce that',
  { tag: ['@ci', '@engines'] },
  async ({ page }) => {
    await page.goto('write-design.html');
    await expect(verdict(page)).toContainText('It passes as written.');
    const code = await textOf(field(page));
    await field(page).press('ControlOrMeta+Enter');
    await expect(figure(page)).toContainText('It breaks if');
    await press(page, 'Show it as written');
    await expect(figure(page)).not.toContainText('It breaks if');
    await expect(verdict(page)).toHaveAttribute('data-mark', 'harm');
    await press(page, 'Show it broken');
    await press(page, 'Add to the code');
    await expect(verdict(page)).toContainText('It fails as written.');
    await page.keyboard.press('ControlOrMeta+z');
    await expect.poll(() => textOf(field(page))).toBe(code);
    await expect(verdict(page)).toContainText('It still breaks.');
    await open(page, withNote('From a link'));
    await expect(figure(page)).toContainText('From a link');
  },
);

test('sentences load no QuickJS, and lead to designs, which are accessible', async ({ page }) => {
  const trouble = watchForTrouble(page);
  const downloads: string[] = [];
  page.on('request', (request) => downloads.push(request.url()));
  await page.goto('write.html#text=ana+takes+/lock');
  await expect(page.getByRole('button', { name: 'Save picture' })).toBeEnabled();
  expect(downloads.join()).not.toContain('.wasm');
  await page.getByRole('link', { name: 'JavaScript' }).click();
  await press(page, 'Break it');
  await expect(verdict(page)).toContainText('It breaks.');
  expect(downloads.join()).toContain('.wasm');
  await press(page, 'Step');
  expect(await violations(page)).toEqual([]);
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.setViewportSize({ width: 360, height: 660 });
  expect(await violations(page)).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
  expect(trouble).toEqual([]);
});

test('a step shows its line, a mistake keeps the last picture, and labels stay text', async ({ page }) => {
  await open(
    page,
    `${withNote('<b>first</b>')}${'// …\n'.repeat(297)}at(9, a, () => { note('last'); console.log(6 * 7); });\n`,
  );
  await expect(page.getByRole('region', { name: 'Console' })).toContainText('A: 42');
  await page.getByRole('button', { name: '<b>first</b>' }).click();
  await expect(page.locator('.cm-current[data-line="2"]')).toBeInViewport();
  await page.keyboard.press('ArrowDown');
  await expect(page.locator('.cm-current[data-line="300"]')).toBeInViewport();
  await typeAtEnd(page, ')');
  await expect(page.locator('.cm-line.cm-error')).toHaveAttribute('data-line', '301');
  await expect(figure(page)).toContainText(/Out of date.*<b>first<\/b>/s);
  await page.keyboard.press('Tab');
  await expect.poll(() => textOf(field(page))).toMatch(/\) {2}$/);
  await page.keyboard.press('Escape');
  await page.keyboard.press('Tab');
  await expect(field(page)).not.toBeFocused();
  const [saved] = await Promise.all([page.waitForEvent('download'), press(page, 'Save SVG')]);
  expect(readFileSync(await saved.path(), 'utf8')).toMatch(/^<svg(?!.*<b>).*first/s);
});

for (const [width, height] of [
  [390, 844],
  [1280, 720],
] as const)
  test(`a long counterexample shows its heading, names, marked row and fields at ${width} px`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await open(page, paxos);
    await press(page, 'Break it');
    const whole = { ratio: 0.99 };
    await expect(page.getByRole('heading', { name: 'It breaks if' })).toBeInViewport(whole);
    await expect(page.getByRole('heading', { name: 'It breaks.' })).toBeInViewport(whole);
    await expect(page.locator('.drawing text', { hasText: 'becomes false here' })).toBeInViewport(whole);
    await expect(page.locator('.drawing text', { hasText: 'prepare 1' }).first()).not.toBeInViewport();
    await expect(page.locator('.names text', { hasText: 'P2' })).toBeInViewport(whole);
    await page.getByRole('button', { name: 'prepare 2' }).first().click();
    const fields = page.getByRole('group', { name: 'Fields' });
    await expect(fields.locator('mark')).toHaveText(['promised = 2']);
    await expect(fields).toContainText(/C\s*promised = 1/);
    await expect(fields).toBeInViewport(whole);
    const [saved] = await Promise.all([page.waitForEvent('download'), press(page, 'Save SVG')]);
    expect(readFileSync(await saved.path(), 'utf8')).toContain('It breaks if');
  });

test('a wrapped line keeps its indentation, and a click on it puts the caret there', async ({ page }) => {
  const code = `{\n      // ${'word '.repeat(30)}\n      const x = [${'1, '.repeat(40)}'target'];\n}`;
  await open(page, code);
  await loadEditor(field(page));
  const lefts = await page
    .locator('[data-line="2"] .cm-comment')
    .evaluate((span) => [...span.getClientRects()].map(({ left }) => left));
  expect(lefts.at(-1)).toBeGreaterThan(lefts[0]!);
  const { x, y, height } = (await page.locator('[data-line="3"] .cm-string').boundingBox())!;
  await page.mouse.click(x + 1, y + height / 2);
  await page.keyboard.type('_');
  await expect.poll(() => textOf(field(page))).toBe(code.replace("'target'", "_'target'"));
});

test(
  'a draft survives a reload, an example, a link, Back and another tab',
  { tag: '@ci' },
  async ({ page, context }) => {
    await open(page, '// M');
    await typeAtEnd(page, 'ine');
    await page.reload();
    await expect.poll(() => textOf(field(page))).toBe('// Mine');
    await picker(page).selectOption({ index: 1 });
    await expect.poll(() => textOf(field(page))).toMatch(/participant/);
    await typeAtEnd(page, '//');
    await page.goBack();
    await expect.poll(() => textOf(field(page))).toBe('// Mine');
    await typeAtEnd(page, ' ');
    const other = await context.newPage();
    await other.goto('write-design.html#design=1.eJw');
    await expect(other.getByRole('alert')).toContainText('damaged');
    await typeAtEnd(other, 'there');
    await expect.poll(() => textOf(field(other))).toBe('// Mine there');
    await typeAtEnd(page, 'here');
    await open(page, '// Theirs');
    await expect.poll(() => textOf(field(page))).toBe('// Theirs');
    await expect(picker(page).locator('optgroup option')).toHaveText([/Mine here/, /Mine there/, /Draft/]);
  },
);

test('Stop and an edit end a search, and a quiet one says what it tried', async ({ page }) => {
  await open(page, counter);
  await press(page, 'Break it');
  await expect(verdict(page)).toContainText(/[1-9]\d* runs/);
  await press(page, 'Stop');
  await expect(verdict(page)).toContainText(/Stopped after.*tried/is);
  await press(page, 'Break it');
  await expect(page.getByRole('progressbar')).toBeVisible();
  await setText(field(page), withNote('Alone'));
  await expect(verdict(page)).toContainText('claims nothing');
  await press(page, 'Break it');
  await expect(verdict(page)).toContainText(/No counterexample found.*tried/is);
});

test('a search names the race, finds another, and repeats the assumptions', async ({ page }) => {
  const bug = readFileSync('core/authoring/design/fixtures/pairs/01-checkact.js', 'utf8');
  await open(
    page,
    `${bug}assume({ delay: false, drop: false, fail: false, pause: false, partition: false, kill: false });`,
  );
  await press(page, 'Break it');
  await expect(verdict(page)).toContainText(/now comes .*The design assumes that no message is late/);
  await press(page, 'Find another');
  await expect(verdict(page)).toContainText('No other counterexample found.');
});

test('a stuck worker is stopped, and the next edit runs', async ({ page }) => {
  await open(page, 'Array.prototype.indexOf.call({ length: 2 ** 50 }, 1);');
  await expect(verdict(page)).toContainText('We stopped your code');
  await setText(field(page), withNote('Running again'));
  await expect(figure(page)).toContainText('Running again');
});

test.describe('once a design has been broken', () => {
  const heading = (page: Page) => verdict(page).getByRole('heading');

  async function replace(page: Page, old: string, text: string): Promise<void> {
    const from = (await textOf(field(page))).indexOf(old);
    expect(from, old).toBeGreaterThanOrEqual(0);
    await selectRange(field(page), from, from + old.length);
    await page.keyboard.insertText(text);
  }

  /** @returns a function that tells whether the verdict has been green at any moment since. */
  async function watchForGreen(page: Page): Promise<() => Promise<boolean>> {
    const seen = await page.getByLabel('Verdict', { exact: true }).evaluateHandle((section: HTMLElement) => {
      const marks = [section.dataset['mark']];
      new MutationObserver(() => marks.push(section.dataset['mark'])).observe(section, { attributes: true });
      return marks;
    });
    return () => seen.evaluate((marks) => marks.includes('holds'));
  }

  test('the route’s last design turns green only for a repair, with the edit in view on a phone', async ({ page }) => {
    test.slow();
    const trouble = watchForTrouble(page);
    await page.setViewportSize({ width: 360, height: 740 });
    await page.goto('rules-essentials.html');
    await page.getByRole('link', { name: 'Open the design' }).click();
    const hasBeenGreen = await watchForGreen(page);
    await press(page, 'Break it');
    await expect(heading(page)).toHaveText('It breaks.');
    await replace(page, '// ', '// x');
    await expect(heading(page)).toHaveText('It still breaks.');
    const caption = figure(page).getByRole('heading');
    await expect(caption).toHaveText('It breaks if Worker A freezes at 2 s for 11 s.');
    const whole = { ratio: 0.99 };
    for (const part of [page.locator('.cm-changed'), heading(page), caption]) await expect(part).toBeInViewport(whole);

    await replace(page, 'read() {', 'read(token) { this.fence(token);');
    await expect(caption).toBeVisible();
    expect(await hasBeenGreen()).toBe(false);
    await replace(page, 'ledger.read()', 'ledger.read(lock.token)');
    await expect(heading(page)).toHaveText('Your fix holds.', { timeout: 300_000 });
    await expect(verdict(page)).toHaveAttribute('data-mark', 'holds');
    await expect(caption).toContainText('It survives even if');
    const repaired = page.locator('.cm-changed', { hasText: 'ledger.read' });
    for (const part of [repaired, heading(page), caption]) await expect(part).toBeInViewport(whole);

    const caveat = verdict(page).getByText('The search assumed');
    await expect(caveat).toBeHidden();
    await verdict(page).getByText('What the search tried and assumed').click();
    await expect(caveat).toBeVisible();
    expect(await violations(page)).toEqual([]);
    await field(page).press('ControlOrMeta+z');
    await expect(heading(page)).toHaveText('It still breaks.');
    expect(trouble).toEqual([]);
  });

  test('a typo, moved lines, a dodge, a reload and a deleted claim never turn it green', async ({ page }) => {
    await page.goto('write-design.html#example=lease');
    let hasBeenGreen = await watchForGreen(page);
    await press(page, 'Break it');
    await expect(heading(page)).toHaveText('It breaks.');
    await replace(page, 'const leaseMs', '(const leaseMs');
    await expect(heading(page)).toHaveText('It doesn’t run.');
    await replace(page, '(const leaseMs', '\n\nconst leaseMs');
    await expect(verdict(page)).toContainText(/It still breaks.*Line 24/s);
    await replace(page, "at('35s'", "at('40s'");
    await expect(verdict(page)).toContainText(/It breaks another way.*It survives the last counterexample/s);
    expect(await hasBeenGreen()).toBe(false);

    await page.reload();
    hasBeenGreen = await watchForGreen(page);
    await expect(heading(page)).toHaveText('It still breaks.');
    await replace(page, 'claim.always', '// claim.always');
    await expect(verdict(page)).toContainText(
      /No counterexample found.*The claim that the last counterexample broke is gone/s,
    );
    expect(await hasBeenGreen()).toBe(false);

    await picker(page).selectOption({ index: 0 });
    await expect(heading(page)).toHaveText('It passes as written.');
  });

  test('Stop straight after an edit keeps the search from starting', async ({ page }) => {
    await page.goto('write-design.html#example=last-seat');
    await press(page, 'Break it');
    await expect(heading(page)).toHaveText('It breaks.');
    await replace(page, 'claim.always', 'assume({ startAt: false });\n// claim.always');
    await replace(page, '!(mia.hasSeat && noor.hasSeat)', '// !(mia.hasSeat && noor.hasSeat)');
    await expect(heading(page)).toHaveText('No counterexample found.');
    // The pause after an edit is too short for a press from outside the page.
    await page.evaluate(() =>
      document.querySelector('[role=textbox]')!.addEventListener('keyup', () => {
        document.querySelector<HTMLElement>('[aria-label=Verdict] button')!.click();
      }),
    );
    await page.keyboard.press('Space');
    await expect(heading(page)).toHaveText('Stopped after 0 runs.');
  });

  test('a phone shows the whole of both buttons of a counterexample', async ({ page }) => {
    await page.setViewportSize({ width: 360, height: 660 });
    await page.goto('write-design.html#example=lease');
    await press(page, 'Break it');
    for (const name of ['Add to the code', 'Find another'])
      await expect(page.getByRole('button', { name })).toBeInViewport({ ratio: 0.99 });
  });

  test('a claim that can’t be false is no repair', async ({ page }) => {
    await page.goto('write-design.html#example=last-seat');
    await press(page, 'Break it');
    await expect(heading(page)).toHaveText('It breaks.');
    await replace(page, '!(mia.hasSeat && noor.hasSeat)', 'true');
    await expect(verdict(page).getByText('was never at risk')).toBeVisible();
    await expect(verdict(page)).toHaveAttribute('data-mark', 'waits');
  });
});
