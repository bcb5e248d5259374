import { expect, test } from 'playwright/test';
import { glossary } from '../../lessons/kit/story/glossary.ts';
import { violations } from './violations.ts';

test('every word has a figure, also on a phone, and leads to its lesson', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 660 });
  await page.goto('explore.html#/glossary');
  await page.getByRole('navigation', { name: 'Terms' }).getByRole('link', { name: 'ensemble' }).click();
  await expect(page.getByText('The servers of one ZooKeeper')).toBeInViewport();
  await expect(page.locator('dd svg')).toHaveCount(Object.keys(glossary).length);
  expect(await violations(page)).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0);
  await page.getByText('The report has seen Bo’s 2').getByRole('link', { name: 'Lesson' }).press('Enter');
  await expect(page).toHaveURL(/two-holders\.html/);
});

test('a word leads to its run', async ({ page }) => {
  await page.goto('explore.html#/glossary/hybrid-clock');
  await page.getByText('he has seen Ana’s write').getByRole('link', { name: 'Explore' }).click();
  await expect(page).toHaveTitle(/Hybrid clock/);
});

test('a link to the fallacies opens their page, with what is crossed out', { tag: '@engines' }, async ({ page }) => {
  await page.goto('fallacies.html');
  await page.evaluate(() => localStorage.setItem('zootrope:bitten', '1,3'));
  await page.goto('fallacies-2.html#share');
  await expect(page.getByRole('heading', { name: 'The eight fallacies' })).toBeInViewport();
  await expect(page.getByRole('banner')).toBeInViewport();
  await expect(page.getByRole('switch')).toHaveCount(8);
  const crossed = page.locator('li:has([aria-checked=true]) h2');
  await expect(crossed).toHaveText(['Latency is zero.', 'The network is secure.']);
  await page.getByRole('switch', { name: 'Move the service far away' }).uncheck();
  await page.getByRole('switch', { name: 'Cut the wire' }).check();

  await page.getByRole('listitem').getByRole('link', { name: 'bulkhead' }).click();
  await expect(page).toHaveURL(/explore\.html#\/glossary\/bulkhead$/);
  await expect(page.getByText('A limit on the calls in progress')).toBeInViewport();
  await page.evaluate(() => (location.hash = '#/glossary/fallacies'));
  await expect(page).toHaveURL(/fallacies\.html$/);
  await expect(crossed).toHaveText(['The network is reliable.', 'The network is secure.']);
});

test('a fallacy on the home page leads to that fallacy', async ({ page }) => {
  await page.goto('');
  await page.getByRole('link', { name: /Topology doesn.t change/ }).click();
  await expect(page.getByRole('heading', { name: /Topology doesn.t change/ })).toBeInViewport();
});

test('each fallacy’s switch breaks its system', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('fallacies.html');
  const symptoms = {
    'Cut the wire': /12 of 12 threads busy/,
    'Move the service far away': /1[12] of 12 threads busy/,
    'Send ten times the bytes': /\d\d in the queue/,
    'Let a stranger in': /^(?!.*\/ana)/,
    'Replace the server': /last call: failed/,
    'Let ops cap the timeout': /has expired/,
    'Count the time for decoding': /([5-9]|\d\d) in the queue/,
    'Give Bo another library': /^(?!.*\/bo).*\/ana/,
  };
  for (const [name, symptom] of Object.entries(symptoms)) {
    const item = page.getByRole('listitem').filter({ hasText: name });
    await item.scrollIntoViewIfNeeded();
    await expect(item.getByRole('img'), name).not.toHaveAccessibleName(symptom);
    await item.getByRole('switch').click();
    await expect(item.getByRole('img'), name).toHaveAccessibleName(symptom);
  }
});

test('only a fallacy on screen runs, and it can be paused', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.goto('fallacies.html');
  const items = page.getByRole('listitem').filter({ has: page.getByRole('switch') });
  await items.first().getByRole('switch').click();
  await expect(items.first().getByRole('img')).toHaveAccessibleName(/([89]|1\d) of 12 threads busy/);
  await items.first().getByRole('button', { name: 'Pause' }).click();
  await expect(items.first().getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  await expect(items.last().getByRole('img')).toHaveCount(0);
});
