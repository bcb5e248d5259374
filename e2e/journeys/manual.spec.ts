import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'playwright/test';
import { lessons } from '../../lessons/index.ts';
import { sampleOf } from '../suite/sampled.ts';
import { watchForTrouble } from './page.ts';
import { violations } from './violations.ts';

const site = join(import.meta.dirname, '../../dist/site');
const read = (file: string) => readFileSync(join(site, file), 'utf8');
/** The site's pages, without the addresses that only redirect to one. */
const built = (start = '') =>
  readdirSync(site).filter(
    (file) =>
      file.startsWith(start) &&
      file.endsWith('.html') &&
      !/<script>location\.replace\(|<title>This page has moved/.test(read(file)),
  );

test('an author sees a live figure and the lines to copy on one screen', { tag: '@ci' }, async ({ page, baseURL }) => {
  const trouble = watchForTrouble(page);
  await page.goto('manual-embed-element.html');
  await expect(page.getByText(`src="${baseURL}embed/zootrope-figure.js"`)).toBeInViewport({ ratio: 1 });
  const figure = page.getByRole('figure', { name: 'Two holders' });
  await expect(figure.getByRole('img')).toBeInViewport({ ratio: 0.9 });
  await figure.getByRole('button', { name: 'Back' }).click();
  await expect(figure.getByText('Ana wakes up, and runs her next line.')).toBeVisible();
  expect(trouble).toEqual([]);
});

test('the first page has its pictures, and the manual’s parts', async ({ page }) => {
  await page.goto('manual.html');
  await expect(page.locator('article img').first()).not.toHaveJSProperty('naturalWidth', 0);
  await expect(page.locator('#pageList .part')).toContainText(['Start', 'Commands', 'API', 'Project']);
});

test('no heading or anchor has the id of a control, or of another', { tag: '@ci' }, () => {
  const repeated = built('manual').flatMap((file) => {
    const ids = read(file).match(/(?<=<(?:a|h\d|nav|button)\b[^>]* id=")[^"]+/g) ?? [];
    return ids.filter((id, at) => ids.indexOf(id) !== at).map((id) => `${file}#${id}`);
  });
  expect(repeated).toEqual([]);
});

test('every picture in the manual is on the site', { tag: '@ci' }, () => {
  const shown = built('manual').flatMap((file) => read(file).match(/(?<=<img src=")[^"]+/g) ?? []);
  expect(shown.filter((file) => !existsSync(join(site, file)))).toEqual([]);
});

test('the address of a merged page still opens its section', async ({ page }) => {
  await page.goto('manual-exercises.html#verdicts');
  await expect(page.getByRole('heading', { name: 'How your code is judged' })).toBeInViewport();
  await page.goto('manual-real-zookeeper-not-tested.html');
  await expect(page.getByRole('heading', { name: 'On a real ZooKeeper' })).toBeInViewport();
  await page.goto('manual-promises-xstate.html#with-yarn');
  await expect(page.getByRole('heading', { name: 'Your copy of XState' })).toBeInViewport();
});

test('a fence in the manual can be stepped through', async ({ page }) => {
  await page.goto('manual-sentences-start.html');
  const figure = page.getByRole('figure').first();
  await figure.getByRole('button', { name: 'Next' }).click();
  await expect(figure.getByRole('group', { name: 'Steps' })).toContainText('· 1 of');
});

test('the beats and knobs of every lesson can be looked up', async ({ page }) => {
  await page.goto('manual-embed-lessons.html#choose-where-it-opens');
  await expect(page.locator('article details')).toHaveCount(lessons.length);
  await page.getByText('two-holders · Two holders').click();
  await expect(page.getByRole('row', { name: '4 Ana wrote last' })).toBeVisible();
  await expect(page.getByRole('row', { name: 'silenceMs Ana is frozen for 20000' })).toBeVisible();
});

test('every link in the manual leads to a page, and to a heading that is there', { tag: '@ci' }, () => {
  expect(built('manual').length).toBeGreaterThan(10);
  const pages = built();
  const dead = built('manual').flatMap((file) =>
    Array.from(read(file).matchAll(/<a href="(?!https?:)(?:\.\/)?([^"#]*)#?([^"]*)"/g))
      .filter(([, page = '', id = '']) => {
        const to = page || file;
        return !pages.includes(to) || (to.startsWith('manual') && id !== '' && !read(to).includes(`id="${id}"`));
      })
      .map(([link]) => `${file}: ${link}`),
  );
  expect(dead).toEqual([]);
});

for (const [width, colorScheme] of [
  [360, 'light'],
  [1280, 'dark'],
] as const)
  test(`the manual is for everybody at ${width} px, ${colorScheme}`, async ({ page }) => {
    const files = sampleOf(built('manual'), 4);
    test.setTimeout(test.info().timeout + files.length * 20_000);
    await page.setViewportSize({ width, height: 740 });
    await page.emulateMedia({ colorScheme });
    for (const file of files) {
      await page.goto(file);
      await page.evaluate(() => document.querySelector('article details')?.setAttribute('open', ''));
      expect(await violations(page), file).toEqual([]);
      expect(await page.evaluate(() => document.documentElement.scrollWidth), file).toBeLessThanOrEqual(width);
    }
  });

test('a page that is opened as a file says what to do', async ({ page }) => {
  expect(built().filter((file) => !read(file).includes('This page needs a web server.'))).toEqual([]);
  for (const file of ['index.html', 'two-holders.html', 'write.html']) {
    await page.goto(pathToFileURL(join(site, file)).href);
    await expect(page.getByRole('alert').filter({ hasText: 'npx --offline zootrope site' })).toBeInViewport();
  }
  await page.goto('index.html');
  await expect(page.getByText('This page needs a web server.')).toHaveCount(0);
});
