import { expect, type Page, test } from 'playwright/test';
import { stepOf } from '../../lessons/extras/path.ts';
import { route } from '../../lessons/extras/route.ts';
import { button, card, goToTheEnd, nextLink, openFigure, units, untilAtRest } from './column-page.ts';
import { illegibleText } from './labels.ts';
import { watchForTrouble } from './page.ts';
import { violations } from './violations.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const link = (page: Page, name: string) => page.getByRole('link', { name });
const [first, second] = route.stops as [string, string];

test('the start button leads through every stop to the rules, and the course is then finished', async ({ page }) => {
  test.slow();
  const trouble = watchForTrouble(page);
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('');
  await link(page, 'Start the essentials').click();
  for (const [at, id] of route.stops.entries()) {
    await page.waitForURL(`${id}.html?course=essentials`);
    await expect(page.getByRole('banner')).toContainText(`Lesson ${at + 1}/${route.stops.length}`);
    await goToTheEnd(page);
    const next = route.stops[at + 1];
    await link(page, `Next: ${next ? stepOf(next).story.title : route.closing.title}`).click();
  }
  await expect(page.getByRole('checkbox')).toHaveCount(route.stops.length);
  await expect(page.getByRole('figure').getByRole('img')).toHaveCount(route.stops.length);
  await page.getByText('ledger.write').click();
  await expect(page.getByText('You’re close.')).toBeVisible();
  await page.getByText('ledger.read()').click();
  await expect(page.getByText('Yes, the read has no token.')).toBeVisible();
  await expect(page.getByText('You’re close.')).toBeHidden();
  expect(await illegibleText(page, '.case')).toEqual([]);
  expect(await violations(page)).toEqual([]);
  await expect(link(page, 'Open the design')).toBeVisible();
  expect((await page.pdf()).toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(1);
  // What 0.7.0 stored when it led a reader past an exercise.
  await page.evaluate(() => localStorage.setItem('zootrope:skipped:did-it-happen', '1 14'));
  await link(page, 'to send to your team').click();
  await expect(page.getByText('You’ve finished this course.')).toBeVisible();
  await expect(link(page, 'Go on')).toHaveCount(0);
  await page.goto('');
  await expect(link(page, 'Continue')).toHaveAttribute('href', './rules-essentials.html');
  expect(trouble).toEqual([]);
});

test('a course that is only named after the route keeps its own steps', async ({ page }) => {
  await page.goto(`course.html#name=The+essentials&go=${first}&go=registration&go=${second}`);
  await link(page, 'Begin').click();
  await goToTheEnd(page);
  await expect(nextLink(page)).toHaveAttribute('href', /^\.\/registration\.html\?course=name/);
});

test('“Continue” stays on the route', async ({ page }) => {
  await page.goto(`${first}.html?course=essentials`);
  await button(units(page).first(), 'Skip').click();
  await page.goto('');
  await expect(link(page, 'Continue')).toHaveAttribute('href', new RegExp(`^\\./${first}\\.html\\?course=essentials`));
  await link(page, 'Continue').click();
  await goToTheEnd(page);
  // A look at another lesson changes nothing, even if its figure plays.
  await untilAtRest(await openFigure(page, 'lease.html#guess'));
  await page.goto('');
  await expect(link(page, 'Continue')).toHaveAttribute('href', `./${second}.html?course=essentials`);
  await expect(link(page, 'Continue')).toContainText(`2 of ${route.stops.length}`);
});

test('a reader who has begun one lesson still finds the route on the first screen', async ({ page }) => {
  await button(await openFigure(page, 'retry-storm.html#1'), 'Skip').click();
  await page.goto('');
  await expect(link(page, 'Continue')).toContainText(stepOf('retry-storm').story.title);
  await expect(page.getByRole('link', { name: 'The essentials', exact: true })).toBeInViewport();
});

test('the route takes nothing from a reader who has seen a whole story', async ({ page }) => {
  await page.goto(`${first}.html`);
  await goToTheEnd(page);
  await page.goto(`${first}.html?course=essentials#end`);
  await expect(nextLink(page)).toBeAttached();
  await page.goto('');
  await expect(card(page, first).getByRole('img', { name: /^(\d+) of \1 seen/ })).toBeAttached();
  await link(page, 'Only the essentials').click();
  await expect(link(page, 'Go on')).toContainText(stepOf(second).story.title);
});
