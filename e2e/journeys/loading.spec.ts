import { EventEmitter, once } from 'node:events';
import { expect, type Page, test } from 'playwright/test';
import { button, figureAt, unit, units, untilAtRest } from './column-page.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

/** @returns a function that lets the held requests through. */
async function openHolding(page: Page, address: string, files: string): Promise<() => void> {
  const gate = new EventEmitter();
  const opened = once(gate, 'open');
  await page.route(`**/${files}`, (route) => opened.then(() => route.continue()));
  await page.goto(address, { waitUntil: 'commit' });
  return () => gate.emit('open');
}

for (const [what, address, files, standIn] of [
  ['an exercise', 'idempotency.html#exercise', 'load-*.js', 'text=Loading the exercise…'],
  ['an exercise’s stage', 'idempotency.html#exercise', 'exercise-stage-*.js', 'text=Simulating…'],
  ['the page of fallacies', 'fallacies.html', '*.js', 'li:first-child .still svg:visible'],
  ['a fallacy’s run', 'fallacies.html', 'FallacyFigure-*.js', 'li:first-child .still svg:visible'],
  ['Explore', 'explore.html#/two-holders/as-written', 'Explore-*.js', 'text=Loading…'],
] as const)
  test(`${what} isn’t blank while it loads`, async ({ page }) => {
    const release = await openHolding(page, address, files);
    // Until the style sheet arrives, both the wide and the narrow form of a still are laid out.
    await expect(page.locator(standIn)).toHaveCount(1);
    await expect(page.locator(standIn)).toBeVisible();
    await expect(page.locator(standIn)).toBeInViewport();
    release();
    await expect(page.locator(standIn)).toBeHidden();
  });

for (const address of ['explore.html#/playground', 'course.html', 'write-design.html'])
  test(`${address} says that it is loading, before any script is there`, async ({ page }) => {
    const notice = () => page.locator('#app').evaluate((app) => getComputedStyle(app, '::before').content);
    const release = await openHolding(page, address, '*.js');
    await expect.poll(notice).toContain('Loading');
    release();
    await expect.poll(notice).toBe('none');
  });

test('a link to a part that is slow to load shows the lesson meanwhile, and then that part', async ({ page }) => {
  const release = await openHolding(page, 'lease.html#end', 'BeforeAndAfter-*.js');
  await expect(page.locator('#app main')).toHaveCSS('opacity', '1');
  await expect(page.getByText('Loading…')).toBeVisible();
  release();
  await expect(unit(page, 'end')).toBeInViewport();
});

test('a lesson’s prose is there before any script, and a definition that is opened then stays open', async ({
  page,
}) => {
  const release = await openHolding(page, 'lease.html', '*.js');
  await page.locator('#app .prose [popovertarget]').first().click();
  const definition = await page.locator(':popover-open').elementHandle();
  release();
  await expect(units(page)).toBeAttached();
  expect(await definition.evaluate((popover) => popover.isConnected && popover.matches(':popover-open'))).toBe(true);
});

test('a lesson plays its opening run without the simulator', async ({ page }) => {
  await openHolding(page, 'lease.html#renewal', 'take.worker-*.js');
  await expect(unit(page, 'renewal').locator('.run-stage svg').first()).toBeVisible();
  await untilAtRest(unit(page, 'renewal'));
  await expect(page.getByRole('alert')).toHaveCount(0);
});

test('a figure says when its run fails to load, and can try again', async ({ page }) => {
  await page.route('**/*.worker-*.js', (route) => route.abort());
  await page.goto('lease.html#fixes?option=margin');
  const figure = unit(page, 'fixes');
  await expect(figure.getByRole('alert')).toContainText('didn’t load');
  await page.unrouteAll();
  await button(figure, 'Try again').click();
  await expect(figure.locator('.run-stage svg').first()).toBeVisible();
  await expect(figure.getByRole('alert')).toHaveCount(0);
});

test('an exercise draws without its worker, and typed code says that it waits for it', async ({ page }) => {
  const link = 'registration.html#9';
  const picture = figureAt(page, link).locator('.run-stage svg').first();
  const notice = page.getByText('Getting ready…');
  const release = await openHolding(page, link, '*.worker-*.js');
  await expect(picture).toBeVisible();
  await page.getByRole('textbox').first().fill('await sleep(1);');
  await page.getByRole('button', { name: 'Run my code' }).click();
  await expect(notice).toBeInViewport();
  await expect(picture).toBeVisible();
  release();
  await expect(page.getByRole('button', { name: 'Your try 1' })).toBeVisible();
  await expect(notice).toBeHidden();
});
