import { expect, test } from 'playwright/test';

test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

test('an ending’s Share copies the link, and offers one line that shows both pictures in another page', async ({
  page,
}) => {
  const copied = () => page.evaluate(() => navigator.clipboard.readText());
  await page.goto('idempotency.html#end');
  await page.getByRole('button', { name: 'Share or embed' }).click();
  const dialog = page.getByRole('dialog', { name: 'Share' });
  await expect(dialog).toBeVisible();
  expect(await copied()).toMatch(/\/idempotency\.html$/);

  await dialog.getByRole('group', { name: 'In any web page' }).getByRole('button').click();
  await expect(dialog.getByRole('button', { name: 'Copied' })).toBeVisible();
  const line = await copied();
  expect(line).not.toContain('\n');
  await page.keyboard.press('Escape');
  await expect(page.getByRole('button', { name: 'Share or embed' })).toBeFocused();

  const body = `<!doctype html>${line}<zootrope-figure lesson="idempotency" view="stage"></zootrope-figure>`;
  await page.route('**/blog.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto('blog.html');
  const ending = page.locator('[view=ending]');
  await expect(ending.getByRole('figure').getByRole('img')).toContainText(/\$60, 3 parcels.*\$20, 1 parcel/);
  await expect(ending.getByRole('link', { name: 'Open the lesson' })).toHaveAttribute('href', /idempotency\.html$/);
  await expect(page.locator('[view=stage]').getByRole('img')).toContainText('charged again');
});
