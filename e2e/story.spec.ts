import { expect, test, type Page } from 'playwright/test';
import { watchForTrouble } from './page.ts';

/** The beats' numbers in links, in the order of the story. */
const beats = [1, 2, 10, 3, 11, 4, 5, 14, 16, 13, 15, 9];
const nameOfBeat = (number: number) => `Beat ${beats.indexOf(number) + 1} of ${beats.length}`;
const longestBeatMs = 3000;
const heading = (page: Page) => page.getByRole('heading', { level: 2 });
const goOn = (page: Page) => page.getByRole('button', { name: 'Go on' });
const beat = (page: Page) => page.getByRole('link', { name: /^Beat/ }).and(page.locator('[aria-current]'));
const grip = (page: Page) => page.getByRole('slider');
/** What the story says to a try. */
const score = (page: Page) => page.getByRole('main').getByRole('status');

async function expectBeat(page: Page, number: number): Promise<void> {
  await expect(beat(page)).toHaveAccessibleName(nameOfBeat(number));
  await expect(page).toHaveURL(new RegExp(`two-holders\\.html#${number}$`));
}

test('the whole lesson, by mouse, begun with a wrong answer', { tag: '@engines' }, async ({ page }) => {
  const trouble = watchForTrouble(page);
  // With the clock paused, a beat cannot end before a busy machine has seen it play.
  await page.clock.pauseAt(0);
  await page.goto('two-holders.html');
  await page.getByRole('button', { name: 'Only Bo' }).click();
  // The figure plays first, the words come when it rests.
  await expect(page.getByRole('button', { name: 'Skip' })).toBeVisible();
  await expect(heading(page)).toBeHidden();
  await page.getByRole('button', { name: 'Skip' }).click();
  await expect(goOn(page)).toBeVisible();
  await expect(heading(page)).toBeVisible();
  await expect(page.getByText('You said: Only Bo')).toBeVisible();
  for (const number of [10, 3, 11]) {
    await expect(page.getByRole('main').getByText('Nothing made Ana’s write fail')).toBeHidden();
    await goOn(page).click();
    await page.getByRole('button', { name: 'Skip' }).click();
    await expectBeat(page, number);
  }
  await expect(heading(page)).toBeVisible();
  await expect(page.getByRole('main').getByText('No. Nothing made Ana’s write fail')).toBeVisible();
  await goOn(page).click();
  await page.clock.fastForward(longestBeatMs);
  await expect(heading(page)).toContainText('Ana wrote last');
  await page.clock.resume();
  await goOn(page).click();
  await expectBeat(page, 5);
  await expect(page.getByText('You said')).toBeHidden();

  await page.getByRole('button', { name: 'Freeze Ana for 5 s' }).click();
  await expect(score(page)).toContainText('5 s');
  const { x, y } = (await grip(page).boundingBox())!;
  await page.mouse.move(x + 20, y + 20);
  await page.mouse.down();
  await page.mouse.move(x + 400, y + 24, { steps: 12 });
  await page.mouse.up();
  await expect(score(page)).toContainText('Ana writes over Bo');
  expect(await page.evaluate(() => getSelection()?.toString())).toBe('');

  await page.getByRole('button', { name: 'Find it for me' }).click();
  await expect(score(page)).toContainText('15 s: that’s the shortest in this run.');
  await expect(score(page)).toContainText(/Your [\d.]+ s was [\d.]+ m?s more than it takes\./);
  await expect(grip(page)).toHaveAttribute('aria-valuetext', '15 s');

  await goOn(page).click();
  await page.getByRole('button', { name: 'Send the lock’s number' }).click();
  await expect(page.getByRole('main').getByRole('status')).toContainText('It held through');
  for (const number of [16, 13, 15, 9]) {
    await goOn(page).click();
    await expectBeat(page, number);
  }
  await expect(page.getByRole('link', { name: /^Next/ })).toBeVisible();
  expect(trouble).toEqual([]);
});

test('the whole lesson, by keyboard, with the shortest pause found', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('two-holders.html');
  await page.keyboard.press('3');
  await expectBeat(page, 2);
  for (const [key, number] of [
    ['Enter', 10],
    ['ArrowRight', 3],
    ['ArrowRight', 11],
    ['ArrowRight', 4],
    ['ArrowLeft', 11],
    ['ArrowRight', 4],
    ['Enter', 5],
  ] as const) {
    await expect(goOn(page)).toBeFocused();
    await page.keyboard.press(key);
    await expectBeat(page, number);
  }
  await expect(goOn(page)).toBeFocused();
  await expect(page.getByRole('button', { name: 'Freeze Ana for 5 s' })).toBeVisible();
  await page.keyboard.press('Tab');
  await page.keyboard.press('Tab');
  await expect(page.getByRole('button', { name: 'Freeze Ana for 5 s' })).toBeFocused();
  await page.keyboard.press('Enter');
  // One press has frozen her, and the end of the pause can be moved at once.
  await expect(grip(page)).toBeFocused();
  while (!((await score(page).textContent()) ?? '').includes('shortest')) {
    const before = await score(page).textContent();
    await page.keyboard.press('ArrowRight');
    await expect(score(page)).not.toHaveText(before ?? '');
  }
  await expect(score(page)).toContainText('15 s');
  await expect(page.getByRole('button', { name: 'Find it for me' })).toBeHidden();
  await goOn(page).press('ArrowRight');
  await expectBeat(page, 14);
  await page.getByRole('button', { name: 'Send the lock’s number' }).press('Enter');
  await expect(score(page)).toContainText('It held through');
  for (const number of [16, 13, 15, 9]) {
    await page.keyboard.press('ArrowRight');
    await expectBeat(page, number);
  }
  await expect(page.getByRole('link', { name: /^Next/ })).toBeFocused();
  // Their own pause goes along.
  const own = page.getByRole('link', { name: 'Try it with your numbers' });
  await expect(own).toHaveAttribute('href', /pause\+ana\+for\+15\+s/);
});

test('Enter goes one beat on, wherever the focus is', async ({ page }) => {
  await page.goto('two-holders.html#5');
  await expect(heading(page)).toBeVisible();
  await page.keyboard.press('Enter');
  await expectBeat(page, 14);
  await expect(heading(page)).toBeFocused();
  // Only the open tab is pressed, and none of the edits.
  await expect(page.getByRole('button', { pressed: true })).toHaveText(['The run']);
});

test('the progress bar is one stop for Tab, and after an answer the keyboard is at the button', async ({ page }) => {
  await page.goto('two-holders.html');
  await beat(page).focus();
  await page.keyboard.press('Tab');
  await expect(page.getByRole('main').locator(':focus')).toHaveCount(1);
  await page.getByRole('link', { name: 'Explore this run' }).focus();
  await page.keyboard.press('2');
  await expect(goOn(page)).toBeFocused();
  await page.keyboard.press('Enter');
  await expectBeat(page, 10);
});

test('a link into the middle offers the question, until it is answered', async ({ page }) => {
  const start = page.getByRole('link', { name: 'Start with the question' });
  await page.goto('two-holders.html#5');
  await start.click();
  await page.getByRole('button', { name: 'Only Bo' }).click();
  await page.getByRole('link', { name: nameOfBeat(5) }).click();
  await expectBeat(page, 5);
  await expect(start).toBeHidden();
});

test('back, reload and a link show a beat at rest', { tag: '@engines' }, async ({ page }) => {
  await page.goto('two-holders.html#4');
  await expect(heading(page)).toBeVisible();
  await expect(page.getByText('You said')).toBeHidden();
  const words = await heading(page).textContent();
  await goOn(page).click();
  await expect(heading(page)).not.toHaveText(words ?? '');
  await page.goBack();
  await expectBeat(page, 4);
  await expect(heading(page)).toHaveText(words ?? '');
  await expect(goOn(page)).toBeVisible();
  await page.reload();
  await expect(heading(page)).toHaveText(words ?? '');
  await page.getByRole('link', { name: nameOfBeat(1) }).click();
  await page.getByRole('button', { name: 'Not sure' }).click();
  await page.reload();
  await expect(page.getByText('You said: Not sure')).toBeVisible();
  await page.getByRole('link', { name: nameOfBeat(11) }).click();
  await expect(page.getByRole('main').getByText('The answer: Bo, then Ana')).toBeVisible();
});

test('fonts that came too late for the first paint are used from the next beat on', async ({ page }) => {
  let draw: (() => void) | undefined;
  const isDrawn = new Promise<void>((resolve) => (draw = resolve));
  await page.route('**/*.woff2', (route) => isDrawn.then(() => route.continue()));
  await page.goto('two-holders.html', { waitUntil: 'commit' });
  await expect(page.locator('svg text').first()).toBeVisible();
  // In one call, because the script may replace the prerendered link between two.
  const width = () => page.evaluate(() => document.querySelector('header a')!.getBoundingClientRect().width);
  const standIn = await width();
  draw?.();
  // `document.fonts.ready` doesn't wait for a font that the browser has given up on.
  await page.waitForFunction(() =>
    performance.getEntriesByType('resource').some(({ name }) => name.endsWith('.woff2')),
  );
  await page.getByRole('button', { name: 'Only Bo' }).click();
  await expect.poll(width).not.toBe(standIn);
});

test('an old link to the lesson leads to its story, and one to a run to that run', async ({ page }) => {
  await page.goto('#/two-holders');
  await expect(page).toHaveURL(/two-holders\.html$/);
  await page.getByRole('link', { name: 'Explore this run' }).click();
  await expect(page).toHaveURL(/#\/two-holders\/as-written\?v=1/);
  await expect(page.getByRole('list', { name: 'Steps' })).toBeVisible();
});

test('every beat is read out, and the title, which may give the answer away, comes at the end', async ({ page }) => {
  await page.goto('two-holders.html#4');
  const readOut = page.locator('.page > [role=status]');
  for (const number of [5, 14, 16, 13, 15, 9]) {
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Locks and sessions');
    await page.getByRole('link', { name: nameOfBeat(number) }).click();
    await expectBeat(page, number);
    const [first = ''] = (await heading(page).innerText()).split('\n');
    await expect(readOut).toContainText(first);
  }
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Two holders');
});

test('once a run of retries has played to its end, its calls are there as a tree', async ({ page }) => {
  await page.goto('retry-storm.html#7');
  const run = page.getByRole('group', { name: 'The run so far' });
  const tree = page.getByRole('img', { name: /The library: 27.tries/ });
  await expect(run).toBeVisible();
  await expect(tree).toBeHidden();
  await goOn(page).click();
  await expect(tree).toBeVisible();
  await expect(run).toBeHidden();
});

test('on a phone what can be pressed covers nothing of the figure', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 660 });
  await page.goto('lock-recipe.html#11');
  const offers = page.getByRole('button', { name: /^Kill/ });
  await expect(offers).toHaveCount(3);
  const figure = (await page.getByRole('group', { name: 'The run as you left it' }).boundingBox())!;
  for (const offer of await offers.all())
    expect((await offer.boundingBox())!.y).toBeGreaterThanOrEqual(figure.y + figure.height);
});

test('a clicker goes through the stage, and its steps never pass the beat', async ({ page }) => {
  const trouble = watchForTrouble(page);
  const player = page.getByRole('group', { name: 'The run, step by step' });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('lock-recipe.html');
  await expect(page.locator('#first')).toHaveCount(0);
  const asked = Number(await player.getAttribute('data-step'));
  await expect(player).not.toContainText('is at fault');
  await page.getByRole('button', { name: 'How did they get here?' }).click();
  await expect(player).toHaveAttribute('data-step', '0');
  await page.keyboard.press('End');
  await expect(player).toHaveAttribute('data-step', String(asked));
  await page.keyboard.press('PageDown');
  await expect(heading(page)).toBeVisible();
  for (const [key, steps, hash] of [
    ['PageDown', 1, '#13'],
    ['PageDown', 2, '#9'],
  ] as const) {
    await page.keyboard.press(key);
    await expect(player).toHaveAttribute('data-step', String(asked + steps));
    expect(page.url()).toContain(hash);
  }
  await expect(player).toContainText('Line 2 is at fault');
  await page.getByRole('button', { name: 'Previous step' }).click();
  await expect(page.getByRole('region', { name: 'This step' })).toContainText('Bo gives up');
  await page.keyboard.press('PageDown');
  await expect(player).toHaveAttribute('data-step', String(asked + 2));
  await expect(page).toHaveURL(/#9$/);
  expect(trouble).toEqual([]);
});

test('a reader who is stepping can leave for any beat', { tag: '@long' }, async ({ page }) => {
  const trouble = watchForTrouble(page);
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
  const step = page.getByRole('region', { name: 'This step' });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('timing-not-load.html#13');
  await expect(page.locator('#first')).toHaveCount(0);
  await expect(page.getByRole('button', { name: 'Next step' })).toBeDisabled();
  for (const [leave, title] of [
    [() => page.getByRole('link', { name: 'Beat 4 of 13' }).click(), 'Fifty answers cost'],
    [() => page.getByRole('link', { name: 'Beat 2 of 13' }).click(), 'The limiter stops nobody'],
    [() => page.goto('timing-not-load.html#8'), 'A rate limit is not'],
  ] as const) {
    await press('Previous step');
    await press('State machine');
    await expect(step).toBeVisible();
    await leave();
    await expect(step).toBeHidden();
    await expect(heading(page)).toContainText(title);
    await page.goBack();
    await expect(heading(page)).toContainText('passes its permit on');
  }
  expect(trouble).toEqual([]);
});

test('on a phone, an open chart follows the story and leaves the messages in view', async ({ page }) => {
  const machine = page.getByRole('region', { name: 'State machine: Cleo' });
  await page.setViewportSize({ width: 360, height: 660 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('lock-recipe.html#13');
  await expect(page.locator('#first')).toHaveCount(0);
  await page.getByRole('button', { name: 'State machine', exact: true }).click();
  await goOn(page).click();
  await expect(machine).toContainText('The bug if prev');
  const message = (await page.locator('.sheet > svg').getByText('lock-0001 was deleted').boundingBox())!;
  expect(message.y + message.height).toBeLessThan((await machine.boundingBox())!.y);
  await expect(machine.locator('svg').getByText('holding')).toBeInViewport();
  await machine.getByRole('button', { name: 'Whole machine' }).click();
  await expect(page.getByRole('dialog').locator('svg').getByText('held', { exact: true })).toBeInViewport();
});

test('a beat replays step by step, names each message, and returns to its words', async ({ page }) => {
  const trouble = watchForTrouble(page);
  const step = page.getByRole('region', { name: 'This step' });
  // With the clock paused, every press comes while a step is still playing.
  await page.clock.pauseAt(0);
  await page.goto('lock-recipe.html#10');
  await expect(page.locator('#first')).toHaveCount(0);
  await page.getByRole('button', { name: 'Replay step by step' }).click();
  await expect(heading(page)).toBeHidden();
  await expect(step.getByRole('listitem')).toHaveText([/Cleo.*The stock: read/s, /The stock.*Cleo: 10 left/s]);
  await expect(step.getByRole('button', { name: 'Next' })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(step.getByRole('listitem')).toHaveText(/Cleo.*The stock: write 9/s);
  await page.keyboard.press('Enter');
  await expect(step.getByRole('listitem')).toHaveText(/Cleo.*ZooKeeper: delete/s);
  await page.keyboard.press('ArrowRight');
  await expect(step.getByRole('listitem')).toHaveText(/Ana.*The stock: write 9/s);
  await page.keyboard.press('Enter');
  await expect(heading(page)).toBeVisible();
  await expect(goOn(page)).toBeFocused();
  await expect(page).toHaveURL(/#10$/);
  expect(trouble).toEqual([]);
});
