/** What stands in a lesson's column besides its prose and its figures. */
import { expect, type Locator, type Page, test } from 'playwright/test';
import { textOf } from './editor.ts';
import { watchForTrouble } from './page.ts';

const unitWith = (page: Page, selector: string): Locator => page.locator('figure', { has: page.locator(selector) });

test('the opening picture replays its run, can be paused, and rests on the damage', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.goto('retry-storm.html');
  const incident = page.locator('.incident');
  const alert = incident.locator('.alert');
  await expect(incident.getByRole('img', { name: /starts at \d+, peaks at \d+/ })).toBeVisible();
  // It rests on the damage for a few seconds first.
  await expect(alert).toHaveAttribute('data-due', 'false', { timeout: 10_000 });
  await incident.getByRole('button', { name: 'Pause the opening picture' }).click();
  await expect(incident.getByRole('button', { name: 'Play the opening picture' })).toBeVisible();

  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.reload();
  await expect(incident.getByRole('button', { name: 'Play the opening picture' })).toBeVisible();
  await expect(alert).toHaveAttribute('data-due', 'true');
});

test('with reduced motion, the opening picture changes its theme at once', { tag: '@ci' }, async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('session.html');
  const fading = await page.locator('#app .incident .store').evaluate((store) => {
    // Asking for the animations brings the styles up to date, so the switch has a colour to start from.
    store.getAnimations({ subtree: true });
    document.querySelector<HTMLElement>('#switchTheme')!.click();
    return store.getAnimations({ subtree: true }).length;
  });
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  expect(fading).toBe(0);
});

test('one slider changes both closing runs, and the link keeps it', async ({ page }) => {
  const trouble = watchForTrouble(page);
  await page.goto('timing-not-load.html#end');
  const ending = page.locator('#end');
  const runs = ending.locator('.run');
  await expect(runs.first()).toHaveAttribute('data-mark', 'harm');
  await expect(runs.last()).toHaveAttribute('data-mark', 'holds');
  await expect(page.getByRole('group', { name: 'What changed' })).toContainText('semaphore');

  await ending.getByRole('button', { name: 'Replay and adjust' }).click();
  const slider = ending.locator('.handle').getByRole('slider');
  await slider.press('End');
  await expect(runs.first()).not.toHaveAttribute('data-mark', 'harm');
  const longest = (await slider.getAttribute('max'))!;
  await expect(page).toHaveURL(new RegExp(`#end\\?.*for=${longest}`));
  await runs.last().getByRole('button', { name: 'Step back' }).click();
  await expect(page).toHaveURL(/at-2=\d+/);

  await page.reload();
  await expect(slider).toHaveValue(longest);
  await expect(runs.first().locator('[data-player]')).toHaveAttribute('data-player', 'ended');
  await expect(runs.last().locator('[data-player]')).toHaveAttribute('data-player', 'paused');
  expect(trouble).toEqual([]);
});

test('the closing runs can be seen on a real ZooKeeper, and the tested code remembers its language', async ({
  page,
}) => {
  await page.goto('kazoo-retry.html#end');
  await page.getByRole('button', { name: 'On a real ZooKeeper' }).click();
  await expect(page.getByText(/^Recorded on /).first()).toBeVisible();

  const openAsides = () =>
    page.locator('details.aside').evaluateAll((all) => all.forEach((each) => each.setAttribute('open', '')));
  const curator = page.getByRole('button', { name: 'Curator', exact: true });
  await openAsides();
  await curator.click();
  await page.goto('timing-not-load.html#end');
  await expect(page.locator('#end .runs')).toBeVisible();
  await openAsides();
  await expect(curator).toHaveAttribute('aria-pressed', 'true');
});

test('the new case replies to a wrong line, keeps it, and shows the fix with the answer', async ({ page }) => {
  await page.goto('lease.html#end');
  const unit = unitWith(page, '.new-case');
  await expect(unit.locator('.added')).toHaveCount(0);
  await unit.locator('button.line').first().click();
  await expect(unit.locator('.reply')).toContainText('Not line 1.');
  await page.reload();
  await expect(unit.locator('.reply')).toContainText('Not line 1.');
  await unit.getByRole('button', { name: 'Show me' }).click();
  await expect(unit.locator('.reply')).toContainText(/^Yes, line \d/);
  await expect(unit.locator('.added').first()).toBeVisible();
  await unit.getByRole('button', { name: 'Ask again' }).click();
  await expect(unit.locator('.reply')).toHaveCount(0);
});

test('starting over asks the new case again', async ({ page }) => {
  await page.goto('clocks.html#spot-it');
  const unit = unitWith(page, '.new-case');
  await unit.locator('button.line', { hasText: 'WHERE' }).click();
  await expect(unit).toHaveAttribute('data-done', 'true');
  await page.getByRole('navigation', { name: 'Chapters' }).getByRole('button').click();
  await page.getByRole('button', { name: 'Fold it up and start over' }).click();
  await expect(unit).toHaveCount(0);
  await page.goto('clocks.html#spot-it');
  await expect(unit).toHaveAttribute('data-done', 'false');
});

test(
  'on a phone, the exercise opens a link’s code, judges it, and keeps the reader’s draft',
  { tag: '@ci' },
  async ({ page }) => {
    await page.setViewportSize({ width: 360, height: 740 });
    const linked = 'await sleep(1);\nawait model.call();';
    await page.goto(`timing-not-load.html#14&${new URLSearchParams({ code: linked })}`);
    const unit = unitWith(page, '.exercise');
    const editor = unit.getByRole('textbox');
    await expect.poll(() => textOf(editor)).toBe(linked);
    const typed = linked.replace('1', '2');
    await editor.fill(typed);
    await editor.press('Control+Enter');
    await expect(unit.locator('div.result')).toContainText('Broken.');
    await expect(unit.locator('.beat-stage')).toBeVisible();
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
    await page.reload();
    await expect.poll(() => textOf(editor)).toBe(typed);
  },
);
