import { EventEmitter, once } from 'node:events';
import { join } from 'node:path';
import { expect, test, type Page } from 'playwright/test';
import { pathSteps, stepOf } from '../../lessons/extras/path.ts';
import { button, goToTheEnd, nextLink, openFigure } from './column-page.ts';
import { textOf } from './editor.ts';
import { isMoving } from './is-moving.ts';
import { watchForTrouble } from './page.ts';
import { violations } from './violations.ts';

const field = (page: Page) => page.getByRole('textbox', { name: 'What happened to you?' });
const found = (page: Page) => page.getByRole('list', { name: 'Found' }).getByRole('link');

const titleOf = (id: string) => stepOf(id).story.title;
const system = (page: Page) => page.getByRole('figure').getByRole('img');

// A running system would take CPU time from the journeys beside these.
test.use({ contextOptions: { reducedMotion: 'reduce' } });

test('the system runs, one press makes two holders, and it can be paused', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.goto('');
  await expect(button(page, 'Pause')).toBeVisible();
  expect(await isMoving(system(page))).toBe(true);
  await button(page, 'Pause').click();
  expect(await isMoving(system(page))).toBe(false);
  await button(page, 'Play').click();
  await button(page, 'Freeze the holder').click();
  await expect(page.locator('#reply')).toContainText('Two holders.', { timeout: 20_000 });
  await page.getByRole('link', { name: 'See why, and how to stop it' }).click();
  await expect(page).toHaveURL(/two-holders\.html$/);
});

test(
  'a press counts before any script is there, and with reduced motion it shows its result',
  { tag: '@ci' },
  async ({ page }) => {
    const trouble = watchForTrouble(page);
    const scripts = new EventEmitter();
    const released = once(scripts, 'release');
    await page.route('**/*.js', (route) => released.then(() => route.continue()));
    await page.goto('', { waitUntil: 'commit' });
    await expect(system(page)).toContainText('holder');
    await button(page, 'Freeze the holder').click();
    scripts.emit('release');
    await expect(page.locator('#reply')).toContainText('Ana woke, and erased Bo’s line.');
    await expect(system(page)).toContainText('erased');
    expect(await isMoving(system(page))).toBe(false);
    await button(page, 'Run it again').press('Enter');
    await expect(page.locator('#reply')).toContainText('Ana and Bo take turns.');
    await expect(system(page)).not.toContainText('erased');
    expect(trouble).toEqual([]);
  },
);

test('the first screen has the symptoms, the start button and the figure', { tag: '@engines' }, async ({ page }) => {
  const symptoms = ['Our lock let two workers in', 'Retries made the outage worse'];
  for (const [width, height] of [
    [1280, 800],
    [390, 844],
    [360, 660],
  ] as const) {
    await page.setViewportSize({ width, height });
    await page.goto('');
    for (const name of [...symptoms, 'Start the essentials', 'Manual', 'For teams', 'For incidents'])
      await expect(page.getByRole('link', { name }).first(), name).toBeInViewport({ ratio: 1 });
    await expect(button(page, 'Freeze the holder')).toBeInViewport({ ratio: 1 });
    await expect(field(page)).not.toBeInViewport();
  }
  await page.getByRole('link', { name: 'Another problem?' }).click();
  await expect(field(page)).toBeInViewport();
});

test('every link of the home page leads somewhere', async ({ page, request }) => {
  await page.goto('');
  const links = await page
    .locator('a')
    .evaluateAll((all: HTMLAnchorElement[]) => all.map((element) => element.pathname));
  expect(links).toContain('/two-holders.html');
  for (const path of new Set(links)) expect((await request.get(path)).status(), path).toBe(200);
});

test('the path is numbered, and the whole page is drawn without scrolling', { tag: '@engines' }, async ({ page }) => {
  await page.goto('');
  const cards = page.locator('.chapter ol').getByRole('link');
  await expect(cards).toContainText(pathSteps.map(({ number, story }) => `${number} ${story.title}`));
  const label = cards.last().locator('svg text').first();
  await expect(label).toBeAttached();
  expect(await label.evaluate((text) => text.checkVisibility({ contentVisibilityAuto: true }))).toBe(true);
  await expect(label).not.toBeInViewport();
  await expect(page.locator('.fallacies li').getByRole('link')).toHaveCount(8);
});

test('“Continue” returns to the figure that the reader left, and goes on after an ending', async ({ page }) => {
  const link = page.getByRole('link', { name: 'Continue' });
  await button(await openFigure(page, 'lease.html#fixes'), 'Skip').click();
  await page.getByRole('link', { name: 'Zootrope' }).click();
  await expect(link).toContainText(titleOf('lease'));
  await link.click();
  await expect(page).toHaveURL(/lease\.html#fixes/);
  await page.goto('how-locks-work.html');
  await goToTheEnd(page);
  await expect(nextLink(page)).toHaveAttribute('href', './build-a-lock.html');
  await page.goto('');
  await expect(link).toHaveAttribute('href', './build-a-lock.html');
  await expect(page.getByText(`1 of ${pathSteps.length} finished`)).toBeVisible();
});

test('a symptom finds a design, and a query that nothing fits is offered the write page', async ({ page }) => {
  await page.goto('');
  const offer = page.getByRole('link', { name: 'Write it as a design' });
  await field(page).fill('thumbnails vanish when two uploads overlap');
  await expect(offer).toHaveAttribute('href', './write-design.html');
  expect(await violations(page)).toEqual([]);
  await field(page).fill('stale cache never purged');
  await expect(offer).toBeHidden();
  await page.keyboard.press('Enter');
  await expect
    .poll(() => textOf(page.getByRole('textbox', { name: 'Your design' })))
    .toMatch(/^\/\/ A cache that is cleared/);
});

test('a few words find lessons, by keyboard', async ({ page }) => {
  const trouble = watchForTrouble(page);
  await page.goto('');
  await page.keyboard.press('/');
  await expect(field(page)).toBeFocused();
  await page.keyboard.type('xqzzyk');
  await expect(page.getByRole('status')).toContainText('No results');
  await expect(page.getByRole('link', { name: 'The nightly job ran twice' })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(field(page)).toHaveValue('');
  await page.keyboard.type('cron ran twice');
  await expect(found(page)).toContainText([titleOf('runs-twice'), 'Who held the lock?']);
  await expect(page.getByRole('link', { name: 'Nobody gets the lock anymore' })).toBeHidden();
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
  await expect(page.getByRole('status')).toContainText('26.7 s is two thirds of 40 s');
  await expect(found(page).first()).toContainText(titleOf('session'));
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
  await expect(page.getByRole('textbox', { name: 'Your scenario' })).toContainText('the report checks tokens');
});

test('words that only look like a run still find pages', async ({ page }) => {
  await page.goto('');
  await page.locator('#ask').fill('my service calls the API 3 times and I want to test that');
  await expect(page.getByRole('list', { name: 'Found' }).getByRole('link').first()).toBeVisible();
});

test('dropped files are read, and Back leads home again', async ({ page }) => {
  const trouble = watchForTrouble(page);
  await page.goto('');
  const client = await page.context().newCDPSession(page);
  const data = {
    items: [],
    files: [join(import.meta.dirname, '../../docs/examples/incident/two-jobs')],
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
    if (path === 'two-holders.html') await page.getByRole('button', { name: 'Menu' }).click();
    await page.getByRole('button', { name: 'Search' }).click();
    await expect(field(page)).toBeFocused();
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog', { name: 'Search' })).toBeHidden();
    await page.keyboard.press('/');
    await expect(field(page)).toBeFocused();
    await page.keyboard.type('429 from 1 of 2 servers');
    await expect(found(page).first()).toContainText(titleOf('timing-not-load'));
    expect(await violations(page)).toEqual([]);
    await page.keyboard.press('Enter');
    await expect(page).toHaveURL(/timing-not-load\.html/);
  });

for (const path of ['', 'two-holders.html', 'explore.html#/two-holders/as-written', 'course.html'])
  test(`the header of /${path} leads to the manual`, async ({ page }) => {
    await page.goto(path);
    if (path === 'two-holders.html') await page.getByRole('button', { name: 'Menu' }).click();
    await page.getByRole('banner').getByRole('link', { name: 'Manual', exact: true }).click();
    await expect(page).toHaveURL(/\/manual\.html$/);
  });
