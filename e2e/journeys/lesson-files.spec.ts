import { expect, test } from 'playwright/test';
import { lessons } from '../../lessons/index.ts';
import { caption, watchForTrouble } from './page.ts';

const fileOf = (url: string) => /\/assets\/lesson-([\w-]+)-[\w-]{8}\.js$/.exec(url)?.[1] ?? '';

test('a page loads the lesson that it shows, once, and no other', async ({ page }) => {
  const loaded: string[] = [];
  page.on('request', (request) => loaded.push(fileOf(request.url())));
  const [first, second] = lessons.map(({ id, variants }) => ({ id, run: `#/${id}/${variants[0]!.id}` }));
  await page.goto(`explore.html${second!.run}`);
  await expect(caption(page)).not.toBeEmpty();
  expect(loaded.filter((file) => file !== '')).toEqual([second!.id]);
  await page.goto(`explore.html${first!.run}`);
  await expect(page.getByText(lessons[0]!.title).first()).toBeVisible();
  await page.goBack();
  await expect(page.getByText(lessons[1]!.title).first()).toBeVisible();
  expect(loaded.filter((file) => file !== '')).toEqual([second!.id, first!.id]);
});

test('of a lesson whose file cannot be had the page says so, and leads to the others', async ({ page }) => {
  const [{ id, variants }] = lessons as [(typeof lessons)[number]];
  await page.route(`**/assets/lesson-${id}-*.js`, (route) => route.abort());
  await page.goto(`explore.html#/${id}/${variants[0]!.id}`);
  await expect(page.getByRole('alert')).toContainText('could not be loaded');
  await page.getByRole('link', { name: 'See all lessons' }).click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('See why it broke.');
});

test('what every object has is no lesson', async ({ page }) => {
  const trouble = watchForTrouble(page);
  await page.goto('#/constructor');
  await expect(page.getByRole('alert')).toContainText('There is no lesson “constructor”');
  expect(trouble).toEqual([]);
});
