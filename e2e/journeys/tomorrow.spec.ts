import { expect, type Locator, type Page, test } from 'playwright/test';

const button = (page: Page, name: string): Locator => page.getByRole('main').getByRole('button', { name });

test('an ending shows both proof frames, and plays either at full size', async ({ page }) => {
  await page.goto('two-holders.html#9');
  await expect(page.locator('[data-player=ended]')).toContainText(['Ana’s old numbers', 'refused']);
  await button(page, 'Play: With a token').click();
  await expect(page.locator('[data-player]')).toHaveCount(1);
  await expect(button(page, 'With a token')).toHaveAttribute('aria-pressed', 'true');
  await page.keyboard.press('ArrowLeft');
  await expect(page.getByText('Just now')).toBeVisible();
  await button(page, 'Before and after').click();
  await expect(page.locator('[data-player=ended]')).toHaveCount(2);
  await expect(page.getByRole('link', { name: 'Next: Which lock?' })).toHaveAttribute('href', './which-lock.html');
});

test('an ending opens with the fixed code, and one handle changes both runs', async ({ page }) => {
  const handle = page.getByRole('slider', { name: 'Ana is frozen' });
  const titles = page.getByRole('main').getByRole('heading', { level: 3 });
  await page.setViewportSize({ width: 1280, height: 800 });
  await page.goto('two-holders.html#9');
  await expect(page.getByRole('insertion').filter({ hasText: 'lock.token' })).toBeVisible();
  await handle.press('Home');
  await expect(titles).toContainText(['No harm', 'No harm']);
  await handle.press('End');
  await expect(titles).toContainText(['is lost', 'is safe']);
  await handle.press('Home');
  await button(page, 'Play: With a token').click();
  await button(page, 'Start again').click();
  await expect(button(page, 'Without a token')).toContainText('is lost');
});

test('an ending’s drag is in its link, and survives a reload and Back', async ({ page }) => {
  const titles = page.getByRole('main').getByRole('heading', { level: 3 });
  await page.setViewportSize({ width: 1280, height: 800 });
  await page.goto('two-holders.html#9?from=2000&for=3000');
  await expect(titles).toContainText(['No harm', 'No harm']);
  await page.goto('two-holders.html#9?from=2000&for=-1');
  await expect(titles).toContainText(['is lost', 'is safe']);
  await page.getByRole('slider', { name: 'Ana is frozen' }).press('Home');
  await expect(page).toHaveURL(/#9\?from=2000&for=\d+$/);
  await page.reload();
  await expect(titles).toContainText(['No harm', 'No harm']);
  await page.keyboard.press('PageUp');
  await expect(page).toHaveURL(/#15$/);
  await page.goBack();
  await expect(titles).toContainText(['No harm', 'No harm']);
  await button(page, 'Play: With a token').click();
  await button(page, 'Start again').click();
  await expect(page).toHaveURL(/#9$/);
});

test('a lesson ends with its fix, and the next one shows it in the same language', async ({ page }) => {
  await page.goto('two-holders.html#9');
  await page.getByRole('button', { name: 'Tested code' }).click();
  await expect(page.getByRole('region', { name: 'The fix in kazoo' })).toContainText('czxid');
  await page.getByRole('button', { name: 'Curator' }).click();
  await expect(page.getByRole('button', { name: 'Curator' })).toHaveAttribute('aria-pressed', 'true');
  const code = page.getByRole('region', { name: 'The fix in Curator' });
  await expect(code).toContainText('InterProcessMutex');
  await expect(page.getByText(/^Tested against this fault with Curator \d/)).toBeVisible();

  // The arrow keys scroll the code, and stay on the beat.
  await code.press('ArrowLeft');
  await expect(page).toHaveURL(/#9$/);

  await page.goto('did-it-happen.html#9');
  await page.getByRole('button', { name: 'Tested code' }).click();
  await expect(page.getByRole('region', { name: 'The fix in Java' })).toBeVisible();
  await page.getByRole('button', { name: 'Test yours' }).click();
  await expect(page.getByRole('region', { name: 'A test for your own code' })).toContainText('tryCalls');
});

test('on a phone, a clicker leads from the new case through the whole ending', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 660 });
  await page.goto('two-holders.html#15');
  await expect(page.getByText('Press a line.')).toBeVisible();
  for (const next of [
    page.getByText('the paused pod'),
    page.getByRole('button', { name: 'Without a token', pressed: true }),
    page.getByRole('button', { name: 'With a token', pressed: true }),
    page.getByRole('region', { name: 'The fix in kazoo' }),
    page.getByRole('heading', { name: /^Recorded on Apache ZooKeeper/ }),
  ]) {
    await page.keyboard.press('PageDown');
    await expect(next).toBeInViewport();
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
  }
});

test('a recording from a real ZooKeeper plays on the stage, with the server’s log and its command', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto('two-holders.html#9');
  await page.route('**/as-written*.gz', (route) => route.abort());
  await button(page, 'On a real ZooKeeper').click();
  await expect(page.getByRole('alert')).toContainText('didn’t load');
  await page.unrouteAll();
  await button(page, 'On a real ZooKeeper').click();
  await expect(page.getByRole('heading', { name: /^Recorded on Apache ZooKeeper \d/ })).toBeVisible();
  await expect(page.getByRole('button', { name: /^Without a token.*is lost/, pressed: true })).toBeVisible();
  await expect(page.getByText(/Expiring session 0x\w+, timeout of 10000ms exceeded/)).toBeVisible();
  await page.getByRole('button', { name: 'Replay', exact: true }).click();
  await expect(page.locator('[data-player=playing]')).toBeVisible();

  await page.getByRole('button', { name: /^With a token.*is safe/ }).click();
  await page.getByRole('button', { name: 'Copy', exact: true }).click();
  await expect(button(page, 'Copied')).toBeVisible();
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(
    'npx --offline zootrope run two-holders/corrected --on 127.0.0.1:2181',
  );
});
