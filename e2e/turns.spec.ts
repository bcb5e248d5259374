/** The beats in which the reader acts: they hold a fault, pick a remedy, and answer a new case. */
import { expect, test } from 'playwright/test';
import { watchForTrouble } from './page.ts';
import { atRest, button, mainButton, openBeat, playBeat, reply, sentences, stageMs } from './story-page.ts';
import { violations } from './violations.ts';

test.use({ reducedMotion: 'reduce' });

test('the reader ends a fault when they like, and two tries bring the rule', async ({ page }) => {
  await openBeat(page, 'two-holders.html#5');
  await button(page, 'Act on Ana').click();
  await button(page, 'Wake her').click();
  await expect(reply(page)).toHaveAttribute('data-mark', 'holds');
  await expect(page.getByText('The rule:')).toBeHidden();
  await button(page, 'Freeze Ana').click();
  await atRest(page);
  while ((await stageMs(page)) < 18_000) await page.getByRole('slider').press('ArrowRight');
  await button(page, 'Wake her').click();
  await expect(reply(page)).toHaveAttribute('data-mark', 'harm');
  await expect(page.getByText('The rule:')).toBeVisible();
  // Their own pause goes along to the end.
  await page.goto('two-holders.html#9');
  const own = page.getByRole('link', { name: 'Try it with your numbers' });
  await expect(own).toHaveAttribute('href', /pause\+ana\+for\+1[67]/);
});

test('a pick plays before it is scored, and the reader is then offered the winner', async ({ page }) => {
  const trouble = watchForTrouble(page);
  await openBeat(page, 'two-holders.html#13');
  await page.keyboard.press('1');
  await expect(sentences(page)).toHaveCount(1);
  await expect(reply(page)).toBeHidden();
  await page.getByRole('slider').press('End');
  await expect(reply(page)).toContainText(/Harm in [1-4]\d of 50 runs/);
  await expect(mainButton(page)).toHaveText('Show the fix');
  await playBeat(page);
  await expect(page.locator('[data-variant]')).toHaveAttribute('data-variant', 'corrected');
  await expect(reply(page)).toContainText('No harm in 50 of 50 runs');
  expect(trouble).toEqual([]);
});

test('a new case takes another try, by key or press, and keeps the answer', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 660 });
  await openBeat(page, 'two-holders.html#15');
  await page.keyboard.press('1');
  await expect(reply(page)).toContainText('No. ');
  await page.getByRole('button', { name: 's3.put' }).click();
  await expect(reply(page)).toContainText('Right. ');
  await page.reload();
  await expect(page.getByRole('button', { pressed: true })).toContainText('s3.put');
  expect(await violations(page)).toEqual([]);
});

test('a lesson says when its worker fails to load, and recovers on the next beat', async ({ page }) => {
  await page.route('**/*.worker-*.js', (route) => route.abort());
  await openBeat(page, 'two-holders.html');
  await expect(page.getByRole('alert')).toContainText('a script failed to load');
  await page.unrouteAll();
  await mainButton(page).click();
  await playBeat(page);
  await expect(reply(page)).toContainText('The answer:');
});
