import { EventEmitter, once } from 'node:events';
import { expect, test } from 'playwright/test';
import { fallacies } from '../../lessons/extras/fallacies.ts';
import { fallacyClip } from '../../lessons/extras/fallacies/clip.ts';
import { glossary } from '../../lessons/kit/story/glossary.ts';
import { sampleOf } from '../suite/sampled.ts';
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
  const crossed = page.locator('h2 .crossed');
  await expect(crossed).toHaveText(['Latency is zero.', 'The network is secure.']);
  await page.getByRole('slider', { name: 'Move Redis away' }).press('Home');
  await page.getByRole('switch', { name: 'Lose two messages' }).check();

  await page.locator('#bandwidth').getByText('The rule').click();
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

for (const { id, believed, fault, levels, fixes, cure, blame, rule } of sampleOf(fallacies, 2))
  test(`by keyboard, on a phone, the reader breaks and cures “${believed}”`, async ({ page }) => {
    await page.setViewportSize({ width: 360, height: 740 });
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto(`fallacies.html#${id}`);
    const item = page.locator(`#${id}`);
    const verdict = item.getByRole('status');
    await expect(verdict).toContainText('✓');
    await expect(item.getByRole('radio')).toHaveCount(0);

    if (levels.length > 2) await item.getByRole('slider', { name: fault }).press('End');
    else await item.getByRole('switch', { name: fault }).press('Space');
    await expect(verdict).toContainText('✗');
    await expect(item.getByRole('group', { name: 'Code' })).toContainText(blame?.label ?? 'at fault');
    await expect(item.getByText(rule)).toBeHidden();

    for (const fix of fixes) {
      await item.getByRole('radio', { name: new RegExp(`^${fix.label}( works| does harm)?$`) }).press('Space');
      await expect(item.getByRole('insertion')).toHaveText(fix.text);
      await expect(verdict).toContainText(fix.id === cure ? '✓' : '✗');
      for (const part of [item.getByRole('insertion'), item.getByRole('radiogroup'), verdict])
        await expect(part).toBeInViewport({ ratio: 0.95 });
    }
    await expect(item.getByText(rule)).toBeVisible();
    expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0);
    if (id === 'latency') expect(await violations(page)).toEqual([]);

    await page.reload();
    await expect(item.getByText(rule)).toBeVisible();
    await expect(item.getByRole('insertion')).toHaveText(fixes.at(-1)!.text);
  });

test('on a phone, controls that are used before the script has loaded take effect', async ({ page }) => {
  const gate = new EventEmitter();
  const opened = once(gate, 'open');
  await page.setViewportSize({ width: 360, height: 740 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.route('**/*.{js,ts}', (route) => opened.then(() => route.continue()));
  await page.goto('fallacies.html', { waitUntil: 'commit' });
  const first = page.getByRole('switch', { name: 'Lose two messages' });
  await expect(first).toBeInViewport({ ratio: 1 });
  await first.press('Space');
  await page.getByRole('slider', { name: 'Move Redis away' }).press('End');
  gate.emit('open');
  for (const [id, harm] of Object.entries({ reliable: 'Bo never paid', latency: 'waited 640' })) {
    await page.locator(`#${id} .figure`).scrollIntoViewIfNeeded();
    await expect(page.locator(`#${id}`).getByRole('status')).toContainText(harm);
  }
  await expect(first).toBeChecked();
});

test('only a fallacy on screen runs, and it can be paused and stepped to its verdict', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.goto('fallacies.html');
  const item = page.locator('#reliable');
  await expect(item.getByRole('status')).toContainText('each paid once');
  await item.getByRole('switch').click();
  await item.getByRole('button', { name: 'Pause' }).click();
  await expect(item.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  await item.getByRole('slider', { name: 'Time' }).press('Home');
  await expect(item.getByRole('status')).toBeEmpty();
  for (const { text } of fallacyClip('reliable', { level: 1 }).steps) {
    await item.getByRole('button', { name: 'Step', exact: true }).click();
    await expect(item.getByRole('status')).toHaveText(text);
  }
  await item.getByRole('button', { name: 'Step', exact: true }).click();
  await expect(item.getByRole('status')).toContainText('Bo never paid');
  await expect(page.locator('#homogeneous').getByRole('img')).toHaveCount(0);

  await page.getByRole('slider', { name: 'Move Redis away' }).press('End');
  await expect(page.locator('#latency').getByRole('status')).toContainText('waited 640');
  await expect(item.getByRole('status')).toContainText('Bo never paid');
});
