/** A run in the hands of an engineer: moved through, changed, looked into, and laid beside another. */
import { expect, test } from 'playwright/test';
import { openFigure, playFigure } from './column-page.ts';
import {
  caption,
  compareWith,
  detail,
  heading,
  nowMs,
  openRun,
  runs,
  steps,
  time,
  turn,
  view,
  watchForTrouble,
} from './page.ts';
import { violations } from './violations.ts';

const asWritten = 'two-holders/as-written';

test('from a figure of the story to its run, at that instant, and back to the same figure', async ({ page }) => {
  const trouble = watchForTrouble(page);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const figure = await openFigure(page, 'lease.html#guess');
  await playFigure(figure);
  const atMs = Number(await figure.locator('[data-at-ms]').getAttribute('data-at-ms'));
  await page.getByRole('link', { name: 'Explore this run' }).click();
  await expect(caption(page)).not.toBeEmpty();
  expect(await nowMs(page)).toBe(atMs);
  await detail(page, 'What if').click();
  await page.getByRole('region', { name: 'What if' }).getByRole('link').last().click();
  await page.getByRole('link', { name: 'Back to the story' }).click();
  await expect(figure).toBeInViewport();
  expect(trouble).toEqual([]);
});

test(
  'the stage is a debugger: step, drag, drop a message, freeze a card, undo, flip',
  { tag: '@engines' },
  async ({ page }) => {
    const trouble = watchForTrouble(page);
    await page.goto(`explore.html#/${asWritten}`);
    await expect(steps(page).first()).toHaveAttribute('aria-current', 'step');
    const count = await steps(page).count();
    const first = await page.getByRole('list', { name: 'On the stage' }).textContent();
    for (let step = 1; step < count; step++) await page.keyboard.press(step % 2 ? 'ArrowRight' : 'PageDown');
    await expect(caption(page)).toContainText(`${count} of ${count}`);
    for (let step = 1; step < count; step++) await page.keyboard.press(step % 2 ? 'ArrowLeft' : 'PageUp');
    await expect(page.getByRole('list', { name: 'On the stage' })).toHaveText(first!);

    await page.keyboard.press('Space');
    await page.getByRole('button', { name: 'Pause' }).click();
    const { x, y, width } = (await time(page).boundingBox())!;
    await page.mouse.move(x + width / 4, y + 20);
    await page.mouse.down();
    await page.mouse.move(x + 0.6 * width, y + 20, { steps: 4 });
    await page.mouse.up();
    expect(await nowMs(page)).toBeGreaterThan(12_000);

    await steps(page)
      .filter({ hasText: /^[\d.]+ s\s+Bo writes/ })
      .click();
    const atMs = await nowMs(page);
    await page
      .getByRole('button', { name: /drop or delay it/ })
      .first()
      .click();
    await page.getByRole('button', { name: 'Drop it' }).click();
    await expect(page).toHaveURL(/do=drop/);
    await expect(heading(page)).not.toContainText('Ana writes over Bo');
    expect(await nowMs(page)).toBe(atMs);
    await page.keyboard.press('ControlOrMeta+z');
    await expect(heading(page)).toContainText('Ana writes over Bo');

    await page.getByRole('button', { name: /^Bo: add a fault/ }).click();
    await page.getByRole('menuitem', { name: 'Freeze' }).click();
    await expect(steps(page).filter({ hasText: 'Bo freezes' })).toHaveCount(1);
    expect(await nowMs(page)).toBe(atMs);
    await page.keyboard.press('ArrowRight');
    await expect(caption(page)).toContainText('Bo freezes');
    await page.getByRole('button', { name: 'undo' }).click();
    await expect(steps(page)).toHaveCount(count);

    await page.getByRole('button', { name: /^Ana: add a fault/ }).click();
    await page.getByRole('menuitem', { name: 'Show its state machine' }).click();
    await expect(page.getByRole('group', { name: /^Statechart of the/ })).toBeVisible();
    expect(trouble).toEqual([]);
  },
);

test('a link tells apart two steps of the same time', async ({ page }) => {
  await openRun(page, asWritten, 3000, '&do=pause%3Abo%403000-4000&do=kill%3Aana%403000');
  await page.keyboard.press('ArrowLeft');
  await expect(page).toHaveURL(/&record=\d+&at=3000$/);
  const shown = await caption(page).textContent();
  await page.reload();
  await expect(caption(page)).toHaveText(shown!);
});

test('a knob makes another run, and the back button brings the first one back', { tag: '@ci' }, async ({ page }) => {
  await openRun(page, asWritten, 22_100);
  await detail(page, 'Change').click();
  await turn(page, 'Ana is frozen for', '5');
  await expect(page).toHaveURL(/silenceMs=5000/);
  await expect(heading(page)).toContainText('No harm done');
  await expect(runs(page).getByRole('button')).toHaveText(['the lesson’s run', 'Ana is frozen for 5 s']);
  await detail(page, 'Claims').click();
  await expect(page.getByRole('list', { name: 'In this run' })).toContainText('Two holders: no');
  await expect(page.locator('main .harm, h1 em:not(:empty)')).toHaveCount(0);
  await page.goBack();
  await expect(heading(page).locator('em')).toHaveText('Ana writes over Bo,');
});

test(
  'the heading answers while a slider is dragged, and the whole drag is one step back',
  { tag: '@engines' },
  async ({ page }) => {
    await openRun(page, asWritten, 0);
    await detail(page, 'Change').click();
    const slider = page.getByRole('listitem').filter({ hasText: 'Ana is frozen for' }).locator('[type="range"]');
    const { x, y, width } = (await slider.boundingBox())!;
    await page.mouse.move(x + width / 2, y + 12);
    await page.mouse.down();
    await page.mouse.move(x + 20, y + 12, { steps: 8 });
    await expect(heading(page)).toContainText('No harm done');
    await page.mouse.up();
    await page.goBack();
    await expect(page.getByRole('spinbutton', { name: 'Ana is frozen for' })).toHaveValue('20');
  },
);

test('an impossible number does not stay in its field', async ({ page }) => {
  await openRun(page, asWritten, 0);
  await detail(page, 'Change').click();
  await turn(page, 'Session timeout', '400');
  await expect(page.getByRole('alert')).toHaveText('Enter a value from 4 s to 40 s.');
  await expect(page.getByRole('spinbutton', { name: 'Session timeout' })).toHaveValue('10');
});

test('what breaks a run in which all goes well opens as a branch of it', async ({ page }) => {
  await openRun(page, 'did-it-happen/as-written', 0, '&serviceMs=1000');
  await detail(page, 'What if').click();
  const button = page.getByRole('button', { name: 'What breaks it?' });
  await button.click();
  await expect(page).toHaveURL(/do=drop/);
  await expect(runs(page)).toBeVisible();
  await expect(button).toHaveCount(0);
});

test('a choice among words is chosen by its word', async ({ page }) => {
  await openRun(page, 'playground/leases', 0);
  await detail(page, 'Change').click();
  await page.getByRole('button', { name: 'More settings' }).click();
  await page.getByRole('combobox', { name: 'The resource' }).selectOption('refuses old tokens');
  await expect(page).toHaveURL(/checks=1/);
});

test('the claims are decided again under fifty seeds', async ({ page }) => {
  await openRun(page, 'two-holders/corrected', 0);
  await detail(page, 'Claims').click();
  await page.getByRole('button', { name: 'Try 50 runs' }).click();
  await expect(page.getByText('True in 50 of 50 runs').first()).toBeVisible();
});

test('the messages have their names, and a press on one seeks', async ({ page }) => {
  await openRun(page, asWritten, 1003);
  await view(page, 'Messages').click();
  const messages = page.getByRole('list', { name: 'Messages' });
  await expect(messages).toBeVisible();
  expect(await nowMs(page)).toBe(1003);
  const write = messages.getByRole('button', { name: /Ana to Report: write/ });
  await write.click();
  await expect(write).toHaveAttribute('aria-current', 'step');
  expect(await nowMs(page)).toBeGreaterThan(22_000);
  await page.reload();
  await expect(view(page, 'Stage')).toHaveAttribute('aria-pressed', 'true');
});

test('why: the late write names the session that expired, and who took the lock', async ({ page }) => {
  await openRun(page, asWritten, 22_005);
  await page.keyboard.press('n');
  await expect(steps(page).and(page.locator('[aria-current]'))).toHaveClass(/harm/);
  await page.getByRole('button', { name: 'Why?' }).click();
  const chain = page.getByRole('list', { name: 'Causes' });
  await expect(chain).toContainText('Ana’s session expires');
  await expect(chain).toContainText(/Bo [^.]* takes the lock/);
  await chain.getByRole('button', { name: /Ana’s session expires/ }).click();
  expect(await nowMs(page)).toBe(12_000);
  await page.getByRole('button', { name: 'Back to the steps' }).click();
  await expect(steps(page).first()).toBeAttached();
});

test('the stage and its controls are on the first screen, also after a fork', async ({ page }) => {
  await openRun(page, asWritten, 3000, '&do=pause%3Abo%402790-14790');
  for (const [width, height] of [
    [1280, 800],
    [1920, 1080],
    [360, 660],
  ] as const) {
    await page.setViewportSize({ width, height });
    await expect(page.getByRole('group', { name: 'The run, step by step' })).toBeInViewport({ ratio: 0.98 });
  }
});

test('two variants are compared on one axis, from beginning to end', async ({ page }) => {
  await openRun(page, 'playground/leases', 0);
  await compareWith(page).selectOption('Corrected');
  await expect(page).toHaveURL(/beside=corrected/);
  const ends = (title: string) => page.getByRole('group', { name: title }).getByText('20 s').boundingBox();
  await expect(page.getByRole('heading', { name: 'Corrected' })).toBeVisible();
  expect((await ends('As written'))!.x).toBe((await ends('Corrected'))!.x);
});

test('a recorded real run is laid beside the simulated one; with another knob there is none', async ({ page }) => {
  await openRun(page, asWritten, 12_500);
  const choice = compareWith(page);
  await detail(page, 'What if').click();
  await page.getByRole('link', { name: 'On a real ZooKeeper' }).click();
  await expect(choice.locator(':checked')).toHaveText('A run on a real ZooKeeper');
  await expect(page.getByRole('heading', { name: /^On Apache ZooKeeper \d/ })).toBeVisible();
  await expect(page.getByRole('group', { name: /^On Apache ZooKeeper/ })).toBeVisible();
  expect(await violations(page)).toEqual([]);
  await page.getByRole('button', { name: /^Step through it\s*: On Apache/ }).click();
  await expect(page.getByText('A recording can’t be changed.')).toBeVisible();
  await expect(page.getByRole('button', { name: /^Bo: show the state machine/ })).toBeVisible();
  await expect(page.getByRole('button', { name: /add a fault/ })).toHaveCount(0);
  await openRun(page, asWritten, 12_500, '&workMs=2000');
  await expect(choice.getByRole('option', { name: 'Cut off' })).toBeAttached();
  await expect(choice.getByRole('option', { name: 'real ZooKeeper' })).toHaveCount(0);
});

test('on a small screen the outcome stays on view while a knob is turned', { tag: '@engines' }, async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await openRun(page, asWritten, 1003);
  await detail(page, 'Change').click();
  await page.getByRole('button', { name: 'More settings' }).click();
  await page.getByRole('button', { name: 'Next seed' }).click();
  await expect(page).toHaveURL(/seed=8/);
  await expect(heading(page)).toBeInViewport({ ratio: 0.9 });
});

test.describe('a link to what is not there says so in one sentence and offers the usual run', () => {
  for (const [link, sentence] of [
    ['#/two-holders/as-written?v=1&silenceMs=x', 'takes a whole number from 0 to 90000 (ms), not “x”.'],
    ['#/two-holders/nothing', 'has no variant “nothing”'],
    ['#/no-such-lesson', 'There is no lesson “no-such-lesson”'],
  ] as const)
    test(link, async ({ page }) => {
      await page.goto(link);
      await expect(page.getByText(sentence)).toBeVisible();
      await page.getByRole('main').getByRole('link').first().click();
      await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
    });
});

test('a pasted log line is explained, and leads to a run that looks like it', async ({ page }) => {
  await openRun(page, 'session/as-written', 0);
  await detail(page, 'Change').click();
  await page.getByText('Your own log').click();
  await page.getByRole('textbox', { name: 'Paste what' }).fill('Connection dropped: socket connection broken');
  await page.getByRole('button', { name: 'See a run that looks like it' }).click();
  await expect(runs(page)).toBeVisible();
});
