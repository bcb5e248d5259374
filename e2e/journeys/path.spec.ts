import { expect, test } from 'playwright/test';
import { chapters, rulesPageOf, stepsIn } from '../../lessons/extras/path.ts';
import { route } from '../../lessons/extras/route.ts';
import { textOf } from './editor.ts';
import { violations } from './violations.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

test('the path marks the essentials', async ({ page }) => {
  await page.goto('');
  await expect(page.locator('.card', { hasText: 'Essential' })).toHaveCount(route.stops.length);
});

test('a part ends with a checklist to copy, and a design to break', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.setViewportSize({ width: 360, height: 660 });
  await page.goto('idempotency.html#99');
  await page.getByRole('link', { name: 'Next: Retries: the rules' }).click();
  await page.getByRole('checkbox', { name: 'Every try has its own timeout' }).check();
  await page.reload();
  await expect(page.getByRole('checkbox', { checked: true })).toHaveCount(1);
  await page.getByRole('button', { name: 'Copy as Markdown' }).click();
  await expect(page.getByRole('button', { name: 'Copied' })).toBeVisible();
  expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(
    /^- \[x\] \*\*Every try .*\]\(http.*\/kazoo-retry\.html\)\)$/m,
  );
  expect(await violations(page)).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0);
  const code = await page.getByRole('region', { name: 'The design' }).textContent();
  await page.getByRole('link', { name: 'Open the design' }).click();
  await expect.poll(() => textOf(page.getByRole('textbox'))).toBe(code!);
});

test('every part’s rules print on one sheet, and lead to the next part or end the path', async ({ page }) => {
  for (const [at, chapter] of chapters.entries()) {
    await page.goto(`${rulesPageOf(chapter).id}.html`);
    await expect(page.getByRole('checkbox')).toHaveCount(stepsIn(chapter).length);
    expect((await page.pdf()).toString('latin1').match(/\/Type \/Page\b/g), chapter.id).toHaveLength(1);
    const next = chapters[at + 1];
    if (next)
      await expect(page.getByRole('link', { name: 'Go on' })).toHaveAttribute(
        'href',
        `./${stepsIn(next)[0]!.story.id}.html`,
      );
  }
  await expect(page.getByRole('heading', { name: 'the end of the path' })).toBeVisible();
});
