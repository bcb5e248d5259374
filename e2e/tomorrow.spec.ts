import { expect, test } from 'playwright/test';

test('a lesson ends with its fix, and the next one shows it in the same language', async ({ page }) => {
  await page.goto('two-holders.html#9');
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
  await expect(page.getByRole('region', { name: 'The fix in Java' })).toBeVisible();
  await page.getByRole('button', { name: 'Test yours' }).click();
  await expect(page.getByRole('region', { name: 'A test for your own code' })).toContainText('tryCalls');
});

test('on a phone the fix takes the place of the run, and gives it back', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 660 });
  await page.goto('two-holders.html#9');
  const code = page.getByRole('region', { name: 'The fix in kazoo' });
  await page.getByRole('button', { name: 'kazoo' }).click();
  await expect(code).toBeVisible();
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
  await page.getByRole('button', { name: 'The run' }).click();
  await expect(code).toBeHidden();
});
