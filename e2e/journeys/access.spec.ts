/** Every page for everybody: axe finds nothing, and nothing is wider than the page. For lessons, see `every-lesson.spec.ts`. */
import { expect, test, type Page } from 'playwright/test';
import { sampleOf } from '../suite/sampled.ts';
import { detail, details, openRun, runs, view } from './page.ts';
import { violations } from './violations.ts';

/** Both sizes and both colours, though not each with each: there are many pages. */
const looks = [
  { width: 360, height: 660, colorScheme: 'light' },
  { width: 1280, height: 800, colorScheme: 'dark' },
] as const;

/** How far the page reaches beyond the window, to the right and below. */
function beyond(page: Page): Promise<{ right: number; below: number }> {
  return page.evaluate(() => {
    const { scrollWidth, scrollHeight } = document.documentElement;
    return { right: scrollWidth - innerWidth, below: scrollHeight - innerHeight };
  });
}

async function expectUsable(page: Page, where: string): Promise<void> {
  expect(await violations(page), where).toEqual([]);
  expect((await beyond(page)).right, where).toBeLessThanOrEqual(0);
}

for (const { width, height, colorScheme } of sampleOf(looks, 1))
  test.describe(`${colorScheme}, ${width} px`, () => {
    test.use({ viewport: { width, height }, colorScheme, reducedMotion: 'reduce' });

    for (const name of [
      'index',
      'fallacies',
      'rules-locks',
      'course',
      'workshop-overload',
      'summary-overload',
      'write',
      'locks',
    ])
      test(`the page ${name}`, { tag: ['index', 'course', 'write'].includes(name) ? '@ci' : [] }, async ({ page }) => {
        // Our faces may come too late to be used; what stands in for them here is wider than most.
        await page.route('**/*.woff2', (route) => route.abort());
        await page.goto(`${name}.html`);
        await expectUsable(page, name);
      });

    test('the game, before it begins and when it is over', async ({ page }) => {
      for (const link of ['gateway.html', 'gateway.html?again#played']) {
        await page.goto(link);
        await expect(page.getByRole('region', { name: 'The day' })).toHaveAttribute('aria-busy', 'false');
        expect(await violations(page), link).toEqual([]);
        expect(await beyond(page), link).toEqual({ right: 0, below: 0 });
      }
    });

    test(
      'a run to explore: the menu of a card, a fault with its handle, and a causal chain',
      { tag: '@ci' },
      async ({ page }) => {
        await openRun(page, 'two-holders/as-written', 5000);
        await page.getByRole('button', { name: /^Bo: add a fault/ }).press('Enter');
        await expectUsable(page, 'the menu');
        await page.getByRole('menuitem', { name: 'Freeze' }).click();
        await expect(runs(page).getByRole('button')).toHaveCount(2);
        await view(page, 'Timeline').click();
        await page.getByRole('button', { name: 'Why?' }).click();
        await expect(page.getByRole('slider', { name: 'How long it lasts for Bo' })).toBeVisible();
        await expectUsable(page, 'frozen');
      },
    );

    test('runs to explore, in every view', async ({ page }) => {
      for (const path of ['two-holders/as-written', 'timing-not-load', 'playground/elections']) {
        await openRun(page, path, 3000);
        await expectUsable(page, path);
        await view(page, 'Messages').click();
        await expectUsable(page, `${path}, messages`);
        if (path !== 'two-holders/as-written') continue;
        for (const name of (await details(page).getByRole('button').allTextContents()).slice(1)) {
          await detail(page, name).click();
          const shown = page.getByRole('region', { name, exact: true });
          await expect(shown.locator('li').first()).toBeVisible();
          await expectUsable(page, `${path}, ${name}`);
        }
      }
    });
  });
