import { expect, test } from 'playwright/test';
import { samplePage } from './embed-samples.ts';
import { misfits } from './misfits.ts';
import { watchForTrouble } from './page.ts';

test('every kind of embed fits, while its column shrinks from 1,200 to 320 px', async ({ page }) => {
  const trouble = watchForTrouble(page);
  const body = samplePage();
  await page.route('/samples.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto('samples.html');
  await expect(page.locator('zootrope-figure:not(:has(.frame))')).toHaveCount(0);
  for (const width of [1200, 900, 640, 520, 320]) {
    // The body has margins, and some drawings are taller than this window.
    await page.setViewportSize({ width: width + 16, height: 600 });
    await expect.poll(() => page.evaluate(misfits), `at ${width} px`).toEqual([]);
  }
  // A timeline that lacks room drops its last notes.
  await expect(page.getByTitle('text with notes').getByRole('img')).toContainText(/20\ss\s·\sAfter/);
  expect(trouble).toEqual([]);
});
