import { expect, test, type Page } from 'playwright/test';
import { compareWith, heading, nowMs, openRun, runs, steps, view, watchForTrouble } from './page.ts';

const menu = (page: Page) => page.getByRole('dialog');
const option = (page: Page, text: string | RegExp) => menu(page).getByRole('button', { name: text });

test(
  'a bar is pressed to freeze somebody, the end of the freeze is dragged, and it is undone',
  { tag: '@engines' },
  async ({ page }) => {
    const trouble = watchForTrouble(page);
    await openRun(page, 'two-holders/as-written', 0);
    await expect(heading(page)).toContainText('Ana writes over Bo');
    await view(page, 'Timeline').click();
    await page.getByRole('button', { name: /^Bo: add a fault/ }).click({ position: { x: 220, y: 20 } });
    await page.getByRole('menuitem', { name: 'Freeze' }).click();
    await expect(heading(page)).toContainText('happens to write first');

    const handle = page.getByRole('slider', { name: 'How long it lasts for Bo' });
    await expect(handle).toHaveAttribute('aria-valuetext', '20 s');
    const { x, y, width, height } = (await handle.boundingBox())!;
    await page.mouse.move(x + width / 2, y + height / 2);
    await page.mouse.down();
    await page.mouse.move(680, y + height / 2, { steps: 8 });
    await expect(heading(page)).toContainText('Ana writes over Bo');
    await page.mouse.up();
    await expect(runs(page).getByRole('button')).toHaveText(['the run', /^freeze Bo for [\d.]+ m?s at/]);

    await page.getByRole('button', { name: 'undo' }).click();
    await expect(page).not.toHaveURL(/do=/);
    await expect(runs(page)).toBeHidden();
    expect(trouble).toEqual([]);
  },
);

test('the same by keyboard: a card opens its menu, a digit chooses, and arrows move the handle', async ({ page }) => {
  await openRun(page, 'two-holders/as-written', 5000);
  const bo = page.getByRole('button', { name: /^Bo: add a fault/ });
  await bo.press('Enter');
  await expect(page.getByRole('menuitem', { name: 'Freeze' })).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(bo).toBeFocused();
  await bo.press('Enter');
  await expect(page.getByRole('menuitem', { name: 'Freeze' })).toBeFocused();
  await page.keyboard.press('1');
  await expect(page).toHaveURL(/do=pause%3Abo%405000\.001-25000\.001/);
  await page.getByRole('button', { name: 'change how long' }).press('Enter');
  await page.getByRole('slider', { name: 'How long it lasts for Bo' }).press('ArrowLeft');
  await expect(page).toHaveURL(/do=pause%3Abo%405000\.001-24500\.001/);
  await expect(runs(page).getByRole('button')).toHaveCount(2);
});

test('one of a crowd is chosen and killed; at the end of a run the menu says that it is too late', async ({ page }) => {
  await openRun(page, 'timing-not-load/as-written', 500);
  const crowd = page.getByRole('button', { name: /callers: add a fault/i });
  await crowd.click();
  await menu(page).getByRole('combobox', { name: 'Which one' }).selectOption('caller-7');
  await page.getByRole('menuitem', { name: 'Kill' }).click();
  await expect(page).toHaveURL(/do=kill%3Acaller-7%40500\.001/);
  await openRun(page, 'two-holders/as-written', 25_000);
  await page.getByRole('button', { name: /^Bo: add a fault/ }).click();
  await expect(menu(page)).toContainText('The run is over.');
  await expect(page.getByRole('menuitem')).toHaveText([/Show its state machine/]);
});

test('all of it by keyboard: what may happen next, a branch of a branch, and the way through the tree', async ({
  page,
}) => {
  await openRun(page, 'two-holders/as-written', 1003);
  await page.keyboard.press('w');
  await expect(menu(page).getByRole('heading', { name: 'What if …' })).toBeVisible();
  await expect(menu(page).getByRole('button', { name: /exists/ })).toBeFocused();
  await page.keyboard.press('Enter');
  await option(page, 'Delay it by').focus();
  await page.keyboard.press('Enter');
  await expect(runs(page).locator('[aria-current]')).toHaveText('delay exists of Bo by 500 ms');

  await page.keyboard.press('w');
  await option(page, /^Ana$/).focus();
  await page.keyboard.press('Enter');
  await option(page, 'Kill it for good').focus();
  await page.keyboard.press('Space');
  await expect(runs(page).locator('[aria-current]')).toHaveText('kill Ana at 1 s');
  await expect(runs(page).getByRole('button')).toHaveCount(3);

  await runs(page).getByRole('button', { name: 'the run' }).focus();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/do=delay/);
  await expect(page).not.toHaveURL(/do=kill/);
});

test('what TCP makes impossible is there, disabled, with the reason', async ({ page }) => {
  await openRun(page, 'two-holders/as-written', 1003);
  await page.keyboard.press('w');
  await page.keyboard.press('Enter');
  const twice = option(page, /Duplicate it/);
  await expect(twice).toHaveAttribute('aria-disabled', 'true');
  await expect(twice).toContainText('ZooKeeper speaks TCP: nothing arrives twice.');
  await twice.click({ force: true });
  await expect(menu(page)).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(menu(page)).toBeHidden();
  await expect(page).not.toHaveURL(/do=/);
});

test('one call can overtake another', async ({ page }) => {
  await openRun(page, 'timing-not-load/burst', 204);
  await page.keyboard.press('w');
  await page.keyboard.press('Enter');
  await option(page, /^Let the call of caller \d+ overtake it/).click();
  await expect(page).toHaveURL(/do=delay%3A[^&]+%3A\d+%2B[\d.]+/);
  await expect(runs(page).locator('[aria-current]')).toHaveText(/^delay call of caller \d+ by /);
});

test('a knob is turned while the run goes on, by asking an affected actor', async ({ page }) => {
  await openRun(page, 'timing-not-load/burst', 2500);
  await page.getByRole('button', { name: /Model: add a fault/ }).click();
  await page.getByRole('menuitem', { name: 'Something else' }).click();
  const value = menu(page).getByRole('spinbutton', { name: /One call takes/ });
  await value.press('ControlOrMeta+a');
  await value.pressSequentially('4000');
  await option(page, /One call takes/).click();
  await expect(page).toHaveURL(/do=serviceMs%3D4000%402500\.001/);
  await expect(runs(page).locator('[aria-current]')).toHaveText('One call takes: 4 s at 2.5 s');
});

test('a branch is named, kept, laid beside the run that it left, and undone', { tag: '@engines' }, async ({ page }) => {
  await openRun(page, 'two-holders/as-written', 1003);
  await page.keyboard.press('w');
  await page.keyboard.press('Enter');
  await option(page, 'Drop it').click();
  await page.getByRole('button', { name: 'Name this run' }).click();
  await page.getByRole('textbox', { name: 'Name of this run' }).fill('Bo is not heard');
  await page.keyboard.press('Enter');
  await expect(runs(page).locator('[aria-current]')).toHaveText('Bo is not heard');
  await page.reload();
  await expect(runs(page).locator('[aria-current]')).toHaveText('Bo is not heard');

  await compareWith(page).selectOption('the run');
  await expect(page).toHaveURL(/beside=as-written&kept=0/);
  await expect(page.getByText('They diverge at 1.00 s.')).toBeVisible();
  await expect(page.getByText(/Bo’s “exists” request is lost here, and takes .* ms there\./)).toBeVisible();
  await steps(page).last().click();
  await page.getByRole('button', { name: 'Go there' }).click();
  expect(await nowMs(page)).toBe(1000);

  await page.getByRole('button', { name: 'Stop comparing' }).click();
  await page.getByRole('button', { name: 'undo' }).click();
  await expect(page).not.toHaveURL(/do=|beside=/);
  await expect(runs(page).getByRole('button')).toHaveText(['the run', 'Bo is not heard']);
});

test('a link opens a branch for a reader who was never here', async ({ page }) => {
  await openRun(page, 'two-holders/as-written', 3000);
  await page.goto('#/two-holders/as-written?v=1&do=kill%3Aana%401500&at=4000');
  await expect(runs(page).getByRole('button')).toHaveText(['the run', 'kill Ana at 1.5 s']);
  await expect(page.getByRole('region', { name: 'Figure' })).toContainText('dead');
});

test('two branches of one run are laid side by side, and the link says so', async ({ page }) => {
  test.slow();
  await openRun(page, 'two-holders/as-written', 1003);
  await page.keyboard.press('w');
  await page.keyboard.press('Enter');
  await option(page, 'Drop it').click();
  await expect(runs(page).getByRole('button')).toHaveCount(2);
  await runs(page).getByRole('button', { name: 'the run' }).click();
  await expect(page).not.toHaveURL(/do=/);
  await page.keyboard.press('w');
  await option(page, /^exists/).click();
  await option(page, 'Delay it by').click();
  await expect(runs(page).locator('[aria-current]')).toHaveText('delay exists of Bo by 500 ms');

  await compareWith(page).selectOption('drop exists of Bo');
  await expect(page).toHaveURL(/do=delay[^&]*&beside=as-written&kept=0&or=drop/);
  await expect(page.getByText('They diverge at 1.00 s.')).toBeVisible();
  await expect(page.getByRole('heading', { name: 'delay exists of Bo by 500 ms' })).toBeVisible();
  await expect(page.getByRole('heading', { name: 'drop exists of Bo' })).toBeVisible();
  await page.reload();
  await expect(page.getByRole('heading', { name: 'drop exists of Bo' })).toBeVisible();
  await compareWith(page).selectOption('Stop comparing');
  await expect(page).not.toHaveURL(/beside=/);
});

test('timers that are due next stand among what may happen, and lead to their instant', async ({ page }) => {
  await openRun(page, 'two-holders/as-written', 1500);
  await page.keyboard.press('w');
  const ping = menu(page)
    .getByRole('list', { name: 'Due next' })
    .getByRole('button', { name: /ping interval.*in / });
  await expect(ping.first()).toBeVisible();
  await ping.first().click();
  await expect(menu(page)).toBeHidden();
  expect(await nowMs(page)).toBeGreaterThan(1500);
});
