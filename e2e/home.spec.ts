import { EventEmitter, once } from 'node:events';
import { join } from 'node:path';
import { expect, test, type Page } from 'playwright/test';
import { watchForTrouble } from './page.ts';
import { violations } from './violations.ts';

const field = (page: Page) => page.getByRole('textbox', { name: 'What happened to you?' });
const found = (page: Page) => page.getByRole('list', { name: 'Found' }).getByRole('link');

test('the run plays once, for less than five seconds, and leaves out the answer', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.goto('');
  const run = page.getByRole('figure').getByRole('img');
  const style = await run.locator('.bars').evaluate((bars) => {
    const { animationDelay, animationDuration, animationIterationCount } = getComputedStyle(bars);
    return { seconds: parseFloat(animationDelay) + parseFloat(animationDuration), animationIterationCount };
  });
  expect(style.animationIterationCount).toBe('1');
  expect(style.seconds).toBeGreaterThan(1);
  expect(style.seconds).toBeLessThan(5);
  await expect(run).toContainText('Who writes?');
  await expect(run).not.toContainText('numbers');
});

test('with reduced motion, the run is there at once, to be pressed and dragged', async ({ page }) => {
  const trouble = watchForTrouble(page);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const scripts = new EventEmitter();
  const released = once(scripts, 'release');
  await page.route('**/*.js', (route) => released.then(() => route.continue()));
  await page.goto('', { waitUntil: 'commit' });
  const [run, reply] = [page.getByRole('figure').getByRole('img'), page.locator('#reply')];
  await expect(run.locator('.bars')).toHaveCSS('animation-name', 'none');
  await expect(run).not.toContainText('both think');
  const track = (await page.locator('.track').boundingBox())!;
  const pointAt = (seconds: number) =>
    page.mouse.move(track.x + (track.width * (seconds - 1)) / 20, track.y + track.height / 2, { steps: 3 });

  // A press on Ana's lane counts even before any script is there.
  await pointAt(15);
  await page.mouse.down();
  await page.mouse.up();
  scripts.emit('release');
  await expect(reply).toHaveText('Frozen for 20 s, with a 10 s timeout: both think they hold the lock.');
  await expect(run).toContainText('both think');
  await expect(run).toHaveAccessibleName(/Both think they hold it/);
  expect(await run.evaluate((svg) => svg.outerHTML)).not.toMatch(/numbers|late|still acts|harm/);

  await pointAt(20);
  await page.mouse.down();
  await pointAt(9);
  await expect(reply).toHaveText('Frozen for 9 s, with a 10 s timeout: Ana keeps the lock, and Bo waits.');
  await page.mouse.up();
  await expect(run).not.toContainText('both think');
  await expect(page.getByRole('checkbox', { name: 'Freeze Ana for 20 s' })).not.toBeChecked();

  for (const key of ['ArrowRight', 'ArrowRight']) await page.keyboard.press(key);
  await expect(reply).toHaveText('Frozen for 10 s: Ana loses the lock, but wakes up before Bo takes over.');
  for (const key of ['Tab', 'Tab', 'Space']) await page.keyboard.press(key);
  await expect(reply).toHaveText('Frozen for 10 s, with a 4 s timeout: both think they hold the lock.');
  expect(trouble).toEqual([]);
});

test('on a small phone, every reader’s way in is on the first screen', { tag: '@engines' }, async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 660 });
  await page.goto('');
  for (const name of ['Who writes the report?', 'For docs', 'For teams', 'For incidents'])
    await expect(page.getByRole('link', { name, exact: true }), name).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole('heading', { name: 'What happened to you?' })).toBeInViewport();
});

test('every link of the home page leads somewhere', async ({ page, request }) => {
  await page.goto('');
  const links = await page
    .locator('a')
    .evaluateAll((all: HTMLAnchorElement[]) => all.map((element) => element.pathname));
  expect(links).toContain('/two-holders.html');
  for (const path of new Set(links)) expect((await request.get(path)).status(), path).toBe(200);
});

test('the lessons begin with building a lock, and the comparison of locks is above the footer', async ({ page }) => {
  await page.goto('');
  await expect(page.locator('.lessons a').first()).toHaveAttribute('href', './build-a-lock.html');
  await expect(page.getByRole('link', { name: /^Fencing tokens Ana holds the lock/ })).toBeVisible();
  await expect(page.getByRole('main').getByRole('link', { name: 'Look up your client' })).toHaveAttribute(
    'href',
    './locks.html',
  );
});

test('a few words find lessons, by keyboard', async ({ page }) => {
  const trouble = watchForTrouble(page);
  await page.goto('');
  await page.keyboard.press('/');
  await expect(field(page)).toBeFocused();
  await page.keyboard.type('xqzzyk');
  await expect(page.getByRole('status')).toContainText('No results');
  await expect(page.getByRole('link', { name: 'Two jobs ran at once' })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(field(page)).toHaveValue('');
  await page.keyboard.type('cron ran twice');
  await expect(found(page)).toContainText(['How often does it run?', 'Who held the lock?']);
  await expect(page.getByRole('link', { name: 'Two jobs ran at once' })).toBeHidden();
  expect(await violations(page)).toEqual([]);
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/runs-twice\.html/);
  expect(trouble).toEqual([]);
});

test('a log line is explained first, and the lessons follow', async ({ page }) => {
  await page.goto('');
  await field(page).fill(
    '2026-12-17 21:27:54,806 WARN Client session timed out, have not heard from server in 26680ms for session id 0x100',
  );
  await expect(page.getByRole('status')).toContainText('26680 ms is two thirds of 40 s');
  await expect(found(page).first()).toContainText('Is your session gone?');
  await expect(found(page).last()).toContainText('Who held the lock?');
});

test('sentences are run, and lead to the page for writing them', async ({ page }) => {
  await page.goto('');
  await page.getByRole('button', { name: 'a run in sentences' }).click();
  await expect(page.getByText('True. Ana writes the report over Bo’s')).toBeVisible();
  expect(await violations(page)).toEqual([]);
  await page.keyboard.press('ControlOrMeta+End');
  await page.keyboard.press('Enter');
  await page.keyboard.type('the report checks tokens');
  await expect(page.getByText('Not true.')).toBeVisible();
  await page.getByRole('link', { name: 'Open this run' }).click();
  await expect(page.getByRole('textbox', { name: 'Your text' })).toContainText('the report checks tokens');
});

test('dropped files are read, and Back leads home again', async ({ page }) => {
  const trouble = watchForTrouble(page);
  await page.goto('');
  const client = await page.context().newCDPSession(page);
  const data = {
    items: [],
    files: [join(import.meta.dirname, '../docs/examples/incident/two-jobs')],
    dragOperationsMask: 1,
  };
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
    await client.send('Input.dispatchDragEvent', { type, x: 300, y: 300, data });
  await expect(page.getByRole('main')).toContainText('ana wrote 25 times');
  await expect(page).toHaveURL(/incident\.html$/);
  await page.goBack();
  await expect(page.getByRole('heading', { level: 1 })).toContainText('What happened to our lock');
  await page.goBack();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('See why it broke.');
  expect(trouble).toEqual([]);
});

for (const path of ['two-holders.html', 'explore.html#/two-holders/as-written', 'course.html'])
  test(`${path} has the search, too`, async ({ page }) => {
    await page.goto(path);
    const button = page.getByRole('button', { name: 'Search' });
    await button.click();
    await expect(field(page)).toBeFocused();
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog', { name: 'Search' })).toBeHidden();
    await page.keyboard.press('/');
    await expect(field(page)).toBeFocused();
    await page.keyboard.type('429 from 1 of 2 servers');
    await expect(found(page).first()).toContainText('Why did the model throttle?');
    expect(await violations(page)).toEqual([]);
    await page.keyboard.press('Enter');
    await expect(page).toHaveURL(/timing-not-load\.html/);
  });
