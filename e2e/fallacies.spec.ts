import { expect, test } from 'playwright/test';

test('what has bitten a reader is crossed out, kept, and can be shared', { tag: '@engines' }, async ({ page }) => {
  await page.goto('fallacies.html');
  await expect(page.getByRole('listitem')).toHaveCount(8);
  await page.getByRole('button', { name: 'Latency is zero.' }).click();
  await page.getByRole('button', { name: 'The network is secure.' }).click();
  await expect(page.getByRole('status')).toHaveText('2 of 8 so far.');
  await page.reload();
  await expect(page.getByRole('button', { name: 'Latency is zero.', pressed: true })).toBeVisible();
  await page.getByRole('button', { name: 'Latency is zero.' }).click();
  await expect(page.getByRole('status')).toHaveText('1 of 8 so far.');

  // The page that a chat reads for the link says how many.
  await page.goto('fallacies-1.html');
  await expect(page.locator('meta[property="og:title"]')).toHaveAttribute('content', /^One of the eight/);
  await page.getByRole('link', { name: 'Redis hangs. What does your fallback cost?' }).click();
  await expect(page).toHaveURL(/latency-aware-cache/);
});

test('the page names its authors, and the last fallacy opens its two runs', async ({ page }) => {
  await page.goto('fallacies.html');
  await expect(page.getByRole('contentinfo')).toHaveText(/Deutsch.*Gosling/);
  await page.getByRole('link', { name: 'Compare the two clients.' }).click();
  await expect(page).toHaveTitle(/^Sessions and servers/);
  await expect(page).toHaveURL(/beside=zookeeper-3\.9\.3/);
});
