import { expect, type Locator, type Page, test } from 'playwright/test';
import { violations } from './violations.ts';

const choice = (page: Page, name: string): Locator =>
  page.getByRole('navigation', { name: 'Clients' }).getByRole('link', { name, exact: true });
const rows = (page: Page): Locator =>
  page.getByRole('table', { name: 'When does Bo get the lock?' }).getByRole('rowheader');

test('the page speaks of the reader’s client first, and Back leads to the one before', async ({ page }) => {
  await page.goto('locks.html');
  await expect(rows(page)).toHaveCount(5);
  await choice(page, 'Curator up to 5.8').click();
  await expect(page).toHaveURL(/#curator$/);
  await expect(rows(page).first()).toHaveText('ZooKeeper Curator up to 5.8');
  await expect(rows(page)).toHaveCount(6);

  await choice(page, 'redis-py, no timeout').press('Enter');
  await expect(page.locator('.summary:visible')).toHaveText(/Killed\s*Bo never gets it.*What to do/s);
  await expect(choice(page, 'redis-py, no timeout')).toBeFocused();
  expect(await violations(page)).toEqual([]);

  await page.goBack();
  await expect(page.locator('.summary:visible')).toHaveText(/^ZooKeeper: Curator/);
  await page.reload();
  await expect(choice(page, 'Curator up to 5.8')).toHaveAttribute('aria-current', 'true');
  await page.getByRole('button', { name: 'All 14 clients' }).first().click();
  await expect(rows(page)).toHaveCount(14);
});

test('an entry of a table opens its run', async ({ page }) => {
  await page.goto('locks.html#etcd');
  await rows(page).first().locator('..').getByRole('link').nth(1).click();
  await expect(page).toHaveURL(/write\.html#text=/);
  await expect(page.getByRole('textbox')).toHaveText(/on etcd.*kill ana/s);
});

test('a spot on a map opens its run', async ({ page }) => {
  await page.goto('locks.html');
  const run = page.getByRole('region', { name: 'The run at this spot' });
  await page.getByRole('application', { name: /^Redis: can write late if frozen/ }).click();
  await expect(run).toHaveText(/Redis\..*: a late write/s);
  await page.getByRole('application', { name: /^PostgreSQL: .*freezes, and no late write/ }).click();
  await expect(run).toHaveText(/PostgreSQL\..*: no harm/s);
  expect(await violations(page)).toEqual([]);
});

test('the picture can be saved', async ({ page }) => {
  await page.goto('locks.html');
  const saved = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save the picture' }).click();
  expect((await saved).suggestedFilename()).toBe('which-lock.svg');
});

test.describe('on a phone, without JavaScript', () => {
  test.use({ javaScriptEnabled: false, viewport: { width: 360, height: 660 } });

  test('the picture, all clients and the chosen one’s summary are there', async ({ page }) => {
    await page.goto('locks.html#client-go');
    await expect(page.locator('#maps img')).toHaveJSProperty('naturalWidth', 1200);
    await expect(page.locator('.summary:visible')).toHaveText(/^Kubernetes: client-go/);
    await expect(rows(page)).toHaveCount(14);
    await expect(page.locator('html')).toHaveJSProperty('scrollWidth', 360);
  });
});
