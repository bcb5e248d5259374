import { expect, test, type Page } from 'playwright/test';
import { button, openFigure, verdictIn } from './column-page.ts';
import { textOf } from './editor.ts';
import { caption, watchForTrouble } from './page.ts';
import { violations } from './violations.ts';

const beat = 'two-holders.html#14';
const exercise = (page: Page) => page.locator('#app .exercise');
const editor = (page: Page) => page.getByRole('textbox', { name: 'What Ana and Bo run' });
const verdict = (page: Page) => exercise(page).getByRole('status');

test.use({ reducedMotion: 'reduce' });

async function run(page: Page, code: string): Promise<void> {
  await editor(page).focus();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.type(code);
  await page.keyboard.press('Control+Enter');
}

test('a phone plays it by presses, without the engine', async ({ page }) => {
  const trouble = watchForTrouble(page);
  await page.setViewportSize({ width: 360, height: 660 });
  await page.goto(beat);
  await button(exercise(page), 'Check the lock first').click();
  await expect(verdict(page)).toContainText('Broken. Your check was right when it ran.');
  await expect(exercise(page).getByText(/^Ana freezes .* here$/)).toBeVisible();
  expect(await violations(page)).toEqual([]);
  await expect(exercise(page).getByText(/^Ana checked at/)).toBeVisible();
  await button(exercise(page), 'Send a token').click();
  await expect(verdict(page)).toContainText('It held through');
  await expect(button(exercise(page), 'Check the lock first Late write')).toBeVisible();
  const engines = page.workers().filter((worker) => worker.url().includes('engine'));
  expect([engines, trouble, await page.evaluate(() => document.body.scrollWidth)]).toEqual([[], [], 360]);
});

test('the longest exercise is solved by keyboard, on a phone', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 660 });
  const figure = await openFigure(page, 'build-a-lock.html#10');
  await button(figure, 'Show me').press('Enter');
  await expect(verdictIn(figure)).toContainText('It held through');
  await expect(figure).toHaveAttribute('data-done', 'true');
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
});

test('the freeze falls between the check and the write, and the reader drags it', async ({ page }) => {
  const handle = exercise(page).getByRole('slider', { name: 'Ana is frozen' });
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.goto(beat);
  await button(exercise(page), 'Check the lock first').click();
  await expect(verdict(page)).toContainText('The check passes. Ana freezes for 16 s between lines 3 and 4.');
  await expect(verdict(page)).toContainText('Broken.');
  await expect(exercise(page).locator('.cm-line.cm-check')).toContainText('lock.state');
  await expect(exercise(page).locator('.cm-line.cm-harm')).toContainText('report.write');
  await handle.press('ArrowLeft');
  await expect(verdict(page)).toContainText('It held in this run. That was luck');
  await handle.press('End');
  await expect(verdict(page)).toContainText(/Broken.*freezes for 24\ss/);
  await button(exercise(page), 'Send a token').click();
  await handle.press('End');
  await expect(verdict(page)).toContainText(/freezes for 24\ss.*It held in this run/);
});

test('the debugger opens at the fault, and leads back', async ({ page }) => {
  await page.goto(beat);
  await button(exercise(page), 'Debug').click();
  await expect(caption(page)).toContainText('Ana freezes');
  await button(exercise(page), 'Why?').click();
  await expect(page.getByRole('list', { name: 'Causes' })).toContainText('Ana freezes');
  await button(exercise(page), 'Back to the code').click();
  await expect(button(exercise(page), 'Debug')).toBeFocused();
});

test('code that throws has a run to debug', async ({ page }) => {
  await page.goto(beat);
  await run(page, 'await work();\nnothing();');
  await expect(verdict(page)).toContainText('Error. Line 2');
  await expect(exercise(page).getByRole('slider', { name: 'Timeline' })).toBeVisible();
  await button(exercise(page), 'Debug').click();
  await expect(caption(page)).toContainText(/\d+ of \d+/);
});

test('where WebAssembly is refused, one line says so', async ({ page, context }) => {
  await context.route(/engine\.worker/, async (route) => {
    const response = await route.fetch();
    await route.fulfill({
      response,
      headers: { ...response.headers(), 'content-security-policy': "script-src 'self'" },
    });
  });
  await page.goto(beat);
  await run(page, 'return');
  await expect(verdict(page)).toHaveText(
    'We couldn’t run your code: WebAssembly isn’t allowed here. The ready-made edits still work.',
  );
});

test('the starting code opens on its harm, and can be attacked by hand', async ({ page }) => {
  await page.goto(beat);
  await expect(exercise(page).getByText(/^Overwritten at/)).toBeVisible();
  await button(exercise(page), 'More').click();
  await button(exercise(page), 'Break it yourself').click();
  await expect(verdict(page)).toContainText('press a card');
  await button(exercise(page), 'Ana: add a fault').click();
  await page.getByRole('menuitem').first().click();
  await expect(verdict(page)).toContainText('Ana freezes');
});

test('a message can be dropped by hand', async ({ page }) => {
  await page.goto('did-it-happen.html#14');
  await button(exercise(page), 'Send a key').click();
  await button(exercise(page), 'More').click();
  await button(exercise(page), 'Break it yourself').click();
  await expect(button(exercise(page), 'Back to the code')).toBeVisible();
  await expect(caption(page)).toContainText('1 of');
  await page.keyboard.press('ArrowRight');
  await page
    .getByRole('button', { name: /drop or delay it/ })
    .first()
    .click();
  await button(page, 'Drop it').click();
  await expect(verdict(page)).toContainText(/line \d+ is lost\. It held in this run/);
});

test('typed code is judged, and survives a press, a reload and a link', { tag: '@engines' }, async ({ page }) => {
  const code = 'console.log("<b>hi</b>")';
  await page.goto(beat);
  await run(page, 'await work();\nlet = = 1');
  await expect(verdict(page)).toContainText('Line 2');
  await run(page, code);
  await expect(page.getByRole('list', { name: 'Your logs' })).toContainText('<b>hi</b>');
  await editor(page).press('ArrowLeft');
  await page.keyboard.press('Escape');
  await page.keyboard.press('Tab');
  await expect(exercise(page).getByRole('textbox').last()).toBeFocused();
  await button(exercise(page), 'Time the work').click();
  await button(exercise(page), 'Your try 1 Error').click();
  await expect(verdict(page)).toContainText('Line 2');
  await page.getByRole('button', { name: 'Your try 2' }).click();
  await button(exercise(page), 'More').click();
  await button(exercise(page), 'Reset').click();
  await page.reload();
  await button(exercise(page), 'Restore my code').click();
  await expect.poll(() => textOf(editor(page))).toBe(code);
  await page.goto('about:blank');
  // The exercise has replaced beat 6.
  await page.goto('two-holders.html#6&code=await+work()');
  await expect(verdict(page)).toContainText('This code came with the link');
  await button(exercise(page), 'Run my code').click();
  await expect(verdict(page)).toContainText('Broken.');
  await button(exercise(page), 'Restore my code').click();
  await expect.poll(() => textOf(editor(page))).toBe(code);
});

test('runaway code ends with one line, and the next attempt works', async ({ page }) => {
  await page.goto(beat);
  for (const [code, line] of [
    ['for (;;);', /Error\. Line 1/],
    ['for (const a = []; ; ) a.push(new ArrayBuffer(1e7))', /memory/],
    ['/(a+)+b/.test("a".repeat(50))', /Error\.|We stopped/],
    ['Array(4e9).indexOf(1)', /We stopped/],
    ['fetch', /fetch.*not defined/],
    ['window', /window.*not defined/],
    ['process', /process.*not defined/],
    ['return', /Not done\./],
  ] as const) {
    await run(page, code);
    await expect(verdict(page)).toContainText(line);
  }
});

test('after a failed download the presses work, and then code that held can be attacked by hand', async ({
  page,
  context,
}) => {
  await context.route('**/*.wasm-*', (route) => route.abort());
  await page.goto(beat);
  await run(page, 'return');
  await expect(verdict(page)).toContainText('the download failed');
  await button(exercise(page), 'Send a token').click();
  await expect(verdict(page)).toContainText('It held through');
  await context.unrouteAll();
  await button(exercise(page), 'More').click();
  await button(exercise(page), 'Break it yourself').click();
  await button(exercise(page), 'Ana: add a fault').click();
  await page.getByRole('menuitem').first().click();
  await expect(verdict(page)).toContainText(/Ana freezes.*It held in this run/);
  await button(exercise(page), 'Undo the fault').click();
  await expect(verdict(page)).toContainText('press a card');
  await page.goBack();
  await expect(verdict(page)).toContainText('It held through');
});
