import { expect, test } from 'playwright/test';
import { detail } from './page.ts';

// core/node/cli/command-run.nightly.test.ts runs it to its end.
test(
  'the whole herd starts in the browser, can be stopped, and starts again',
  { tag: '@engines' },
  async ({ page }) => {
    await page.goto('explore.html#/thundering-herd/as-written');
    await detail(page, 'Claims').click();
    const said = page.getByRole('group', { name: 'At full size' });
    await said.getByText('At full size', { exact: true }).click();
    const progress = said.getByRole('progressbar', { name: 'Running' });
    await said.getByRole('button', { name: 'Run it' }).click();
    await expect(said.locator('svg text').first()).toBeVisible();
    await said.getByRole('button', { name: 'Stop' }).click();
    await expect(progress).toBeHidden();
    await expect.poll(() => page.workers().length).toBe(0);
    await said.getByRole('button', { name: 'Run it again' }).click();
    await expect(progress).toBeVisible();
    await expect.poll(() => page.workers().length).toBe(1);
  },
);
