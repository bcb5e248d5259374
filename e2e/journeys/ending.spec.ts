/** A story ends on one screen: its rule, its before and after, and the way on. */
import { expect, test } from 'playwright/test';
import { route } from '../../lessons/extras/route.ts';
import { nextLink, openFigure, untilAtRest } from './column-page.ts';
import { illegibleText } from './labels.ts';
import { useOurFonts, watchForTrouble } from './page.ts';
import { storiesOn } from './stories-on-screens.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const screens = { phone: { width: 390, height: 760 }, laptop: { width: 1280, height: 800 } };
const leastPicturePx = 170;

for (const { id, name, viewport } of storiesOn(screens))
  test(
    `on a ${name}, the rule, the pictures and the way on of ${id} share a screen`,
    { tag: '@ci' },
    async ({ page }) => {
      const trouble = watchForTrouble(page);
      await page.setViewportSize(viewport);
      const ending = await openFigure(page, `${id}.html${route.stops.includes(id) ? `?course=${route.id}` : ''}#end`);
      await useOurFonts(page);
      await untilAtRest(ending);
      await ending.evaluate((element) => element.scrollIntoView());
      const pictures = ending.locator('.run-stage > svg');
      await expect(pictures).toHaveCount(2);
      await expect(nextLink(page)).toHaveCount(1);
      for (const part of [ending.locator('.rule'), ...(await pictures.all()), nextLink(page)])
        await expect(part).toBeInViewport({ ratio: 0.99 });
      const card = (await nextLink(page).boundingBox())!;
      for (const picture of await pictures.all()) {
        const { y, height } = (await picture.boundingBox())!;
        expect(height).toBeGreaterThanOrEqual(leastPicturePx);
        expect(y + height).toBeLessThanOrEqual(card.y);
      }
      expect(await illegibleText(page, '#app #end')).toEqual([]);
      expect(trouble).toEqual([]);
    },
  );

test('the closing question stands on the card that leads to its answer, and otherwise in the prose', async ({
  page,
}) => {
  const link = page.locator('#app .ending ~ .prose a[href="./how-breakers-work.html"]');
  await openFigure(page, 'retry-storm.html#end');
  const question = await link.innerText();
  await expect(nextLink(page)).not.toContainText(question);
  await openFigure(page, `retry-storm.html?course=${route.id}#end`);
  await expect(nextLink(page)).toContainText(question);
  await expect(nextLink(page).locator('svg')).toBeVisible();
  await expect(link).toHaveCount(0);
});
