import { EventEmitter, once } from 'node:events';
import { expect, type Page, test } from 'playwright/test';
import { atRest, sentences } from './story-page.ts';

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
  ['a link to a later beat', 'two-holders.html#13', '*.js', 'text=Loading the lesson…'],
  ['an ending', 'two-holders.html#99', 'ClosingBeat-*.js', 'text=Loading…'],
  ['an exercise', 'registration.html#9', 'load-*.js', 'text=Loading the exercise…'],
  ['an exercise’s stage', 'registration.html#9', 'exercise-stage-*.js', 'text=Simulating…'],
  ['the page of fallacies', 'fallacies.html', '*.js', 'li:first-child .still svg:visible'],
  ['a fallacy’s run', 'fallacies.html', 'FallacyFigure-*.js', 'li:first-child .still svg:visible'],
  ['Explore', 'explore.html#/two-holders/as-written', 'Explore-*.js', 'text=Loading…'],
] as const)
  test(`${what} isn’t blank while it loads`, async ({ page }) => {
    const release = await openHolding(page, address, files);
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

test('a lesson’s first sentence is there before any script, and stays when its run arrives', async ({ page }) => {
  const release = await openHolding(page, 'two-holders.html', '*.js');
  await expect(sentences(page)).toBeInViewport();
  const sentence = await sentences(page).elementHandle();
  const text = await sentence.textContent();
  await page.getByRole('button', { name: 'Show moment 1' }).click();
  release();
  await atRest(page);
  expect(await sentence.evaluate((item) => item.isConnected && item.textContent)).toBe(text);
});

test('a definition that is opened before the scripts arrive stays open', async ({ page }) => {
  const release = await openHolding(page, 'build-a-lock.html', '*.js');
  await sentences(page).getByRole('button', { name: 'znode' }).click();
  release();
  await atRest(page);
  await expect(page.locator(':popover-open')).toBeVisible();
});

test('a lesson plays its opening and asks its question without the simulator', async ({ page }) => {
  const simulator = page.waitForRequest('**/take.worker-*.js');
  await openHolding(page, 'two-holders.html', 'take.worker-*.js');
  await expect(page.locator('.run-stage svg')).toBeVisible();
  await simulator;
  await page.getByRole('button', { name: 'Go on' }).click();
  await expect(page).toHaveURL(/#1$/);
  await expect(page.locator('.beat-stage')).toHaveAttribute('aria-busy', 'false');
  await expect(page.getByRole('alert')).toHaveCount(0);
});

test('an exercise draws without its worker, and typed code says that it waits for it', async ({ page }) => {
  const picture = page.locator('.run-stage svg').first();
  const notice = page.getByText('Getting ready…');
  const release = await openHolding(page, 'registration.html#9', '*.worker-*.js');
  await expect(picture).toBeVisible();
  await page.getByRole('textbox').fill('await sleep(1);');
  await page.getByRole('button', { name: 'Run my code' }).click();
  await expect(notice).toBeInViewport();
  await expect(picture).toBeVisible();
  release();
  await expect(page.getByRole('button', { name: 'Your try 1' })).toBeVisible();
  await expect(notice).toBeHidden();
});
