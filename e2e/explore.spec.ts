/** A run in the hands of an engineer: moved through, changed, looked into, and laid beside another. */
import { expect, test, type Page } from 'playwright/test';
import { caption, compareWith, detail, heading, nowMs, openRun, runs, turn, watchForTrouble } from './page.ts';
import { violations } from './violations.ts';

const asWritten = 'two-holders/as-written';
const messages = (page: Page) => page.getByRole('img', { name: /^Messages between lanes/ });

/** The stretch of the run that the messages are shown of. */
async function onView(page: Page): Promise<{ fromMs: number; lengthMs: number }> {
  const said = await messages(page).getAttribute('aria-label');
  const [from = NaN, to = NaN] = [...said!.matchAll(/[\d.]+(?= s)/g)].map(([seconds]) => 1000 * Number(seconds));
  return { fromMs: from, lengthMs: to - from };
}

test('from a beat of the story to its run, at that instant, and back to the same beat', async ({ page }) => {
  const trouble = watchForTrouble(page);
  await page.goto('two-holders.html#4');
  await page.getByRole('link', { name: 'Explore this run' }).first().click();
  await expect(caption(page)).not.toBeEmpty();
  expect(await nowMs(page)).toBeGreaterThan(20_000);
  await page.getByRole('link', { name: 'Number the holders' }).click();
  await page.getByRole('link', { name: 'Back to the story' }).click();
  await expect(page).toHaveURL(/two-holders\.html#4$/);
  expect(trouble).toEqual([]);
});

test('it plays and pauses, and steps forward and back to the same picture', async ({ page }) => {
  await openRun(page, asWritten, 0);
  await page.getByRole('button', { name: 'Play' }).click();
  await expect.poll(() => nowMs(page)).toBeGreaterThan(0);
  await heading(page).press('Space');
  await page.keyboard.press('ArrowRight');
  const [at, said] = [await nowMs(page), await caption(page).textContent()];
  await page.keyboard.press('n');
  expect(await nowMs(page)).toBeGreaterThan(at);
  await page.keyboard.press('End');
  await expect(caption(page)).toHaveText('Ana: done.');
  await openRun(page, asWritten, at);
  await expect(caption(page)).toHaveText(said ?? '');
});

test('a knob makes another run, and the back button brings the first one back', async ({ page }) => {
  await openRun(page, asWritten, 22_100);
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
  await turn(page, 'Session timeout', '400');
  await expect(page.getByRole('alert')).toHaveText('Enter a value from 4 s to 40 s.');
  await expect(page.getByRole('spinbutton', { name: 'Session timeout' })).toHaveValue('10');
});

test('an event shows the run up to there, and all of it when it is pressed again', async ({ page }) => {
  await openRun(page, asWritten, 0);
  const late = page.getByRole('region', { name: 'Figure' }).locator('svg').getByText('late write');
  await page.locator('.event').nth(1).click();
  await expect(late).toBeHidden();
  await page.locator('.event').nth(1).click();
  await expect(late).toBeVisible();
});

test('what breaks a run in which all goes well opens as a branch of it', async ({ page }) => {
  await openRun(page, 'did-it-happen/as-written', 0, '&serviceMs=1000');
  const button = page.getByRole('button', { name: 'What breaks it?' });
  await button.click();
  await expect(page).toHaveURL(/do=drop/);
  await expect(runs(page)).toBeVisible();
  await expect(button).toHaveCount(0);
});

test('a choice among words is chosen by its word', async ({ page }) => {
  await openRun(page, 'playground/leases', 0);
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

test('details open in the place of the three columns, and the one that was chosen is remembered', async ({ page }) => {
  const trouble = watchForTrouble(page);
  await openRun(page, asWritten, 1003);
  await detail(page, 'Messages').press('Enter');
  await expect(page.getByRole('img', { name: /^Messages between lanes/ })).toBeVisible();
  await expect(page.getByRole('heading', { name: 'What happened' })).toBeHidden();
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('region', { name: 'Znodes' }).getByRole('table').first()).toBeVisible();
  expect(await nowMs(page)).toBe(1003);
  await page.reload();
  await detail(page, 'Details').click();
  await expect(detail(page, 'Znodes')).toHaveAttribute('aria-pressed', 'true');
  expect(trouble).toEqual([]);
});

test(
  'a long run is moved through by wheel and drag, and a key that moves the cursor brings the view back',
  { tag: '@engines' },
  async ({ page }) => {
    await openRun(page, asWritten, 12_000);
    await detail(page, 'Messages').click();
    await messages(page).scrollIntoViewIfNeeded();
    const begin = await onView(page);
    const { x, y, width } = (await messages(page).boundingBox())!;
    await page.mouse.move(x + width / 2, y + 60);
    await expect(page.getByText('Drag to move')).toHaveCSS('opacity', '1');

    await page.mouse.down();
    await page.mouse.move(x + width / 2 - 200, y + 60, { steps: 5 });
    await page.mouse.up();
    const dragged = await onView(page);
    expect(dragged.fromMs).toBeGreaterThan(begin.fromMs + 100);
    expect(dragged.lengthMs).toBeCloseTo(begin.lengthMs, -2);
    // A drag is no click.
    expect(await nowMs(page)).toBe(12_000);

    await page.mouse.wheel(-200, 0);
    await expect.poll(async () => (await onView(page)).fromMs).toBeCloseTo(begin.fromMs, -2);
    await page.keyboard.down('Control');
    await page.mouse.wheel(0, -100);
    await page.keyboard.up('Control');
    await expect.poll(async () => (await onView(page)).lengthMs).toBeLessThan(0.8 * begin.lengthMs);

    await page.keyboard.press('n');
    expect(await nowMs(page)).toBeGreaterThan(12_000);
    // The cursor is in the middle again, as soon as the wheel has come to rest.
    const offCentre = async () => {
      const { fromMs, lengthMs } = await onView(page);
      return Math.abs(fromMs + lengthMs / 2 - (await nowMs(page))) / lengthMs;
    };
    await expect.poll(offCentre).toBeLessThan(0.02);
    const { lengthMs } = await onView(page);
    await page.getByRole('button', { name: 'Zoom out' }).press('Enter');
    expect((await onView(page)).lengthMs / lengthMs).toBeCloseTo(4, 0);
  },
);

test('a wheel or a finger that goes up or down over the messages scrolls the page', async ({ browser }) => {
  const page = await browser.newPage({ viewport: { width: 360, height: 780 }, hasTouch: true });
  await openRun(page, asWritten, 12_000);
  await detail(page, 'Messages').click();
  await messages(page).waitFor();
  await page.evaluate(() => scrollTo(0, document.body.scrollHeight));
  const begin = await onView(page);
  const scrolled = () => page.evaluate(() => scrollY);
  const finger = await page.context().newCDPSession(page);
  /** From the middle of the messages, wherever the page has scrolled. */
  async function swipe(xDistance: number, yDistance: number): Promise<void> {
    const { x, y } = (await messages(page).boundingBox())!;
    await finger.send('Input.synthesizeScrollGesture', { x: x + 160, y: y + 100, xDistance, yDistance, speed: 400 });
  }

  const atFirst = await scrolled();
  await messages(page).hover();
  await page.mouse.wheel(0, -100);
  await expect.poll(scrolled).toBe(atFirst - 100);
  await swipe(0, 90);
  await expect.poll(scrolled).toBeLessThan(atFirst - 150);
  expect(await onView(page)).toEqual(begin);

  const before = await scrolled();
  await swipe(-120, 0);
  await expect.poll(async () => (await onView(page)).fromMs).toBeGreaterThan(begin.fromMs + 100);
  expect(await scrolled()).toBe(before);
  await page.close();
});

test('why: the late write names the session that expired, and who took the lock', async ({ page }) => {
  await openRun(page, asWritten, 22_013);
  const events = page.getByRole('region', { name: 'What happened' });
  await events.getByRole('button', { name: /^Why: .*(late write|writes over)/ }).press('Enter');
  const chain = page.getByRole('list', { name: 'Causes' });
  await expect(chain).toContainText('expires the session of Ana');
  await expect(chain).toContainText(/Bo’s lock .* now holds the lock/);
  await chain.getByRole('button', { name: /expires the session of Ana/ }).click();
  expect(await nowMs(page)).toBe(12_000);
  await page.getByRole('button', { name: 'back to the events' }).click();
  await expect(page.getByRole('heading', { name: 'What happened' })).toBeVisible();
});

test('after a fork the figure is still on view, with the names in it', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  await openRun(page, 'playground/locks', 3000, '&do=pause%3Abo%402790-14790');
  await expect(runs(page)).toBeVisible();
  const figure = page.getByRole('region', { name: 'Figure' });
  await expect(figure).toBeInViewport({ ratio: 1 });
  await expect(figure.locator('svg').getByText('Bo’s', { exact: true }).first()).toBeVisible();
  await page.getByRole('button', { name: 'Play' }).click();
  await expect.poll(() => nowMs(page)).toBeGreaterThan(3100);
});

for (const [width, height] of [
  [360, 660],
  [640, 400],
] as const)
  test(`the figure is on the first screen at ${width} × ${height}`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await openRun(page, asWritten, 0);
    await expect(page.getByRole('region', { name: 'Figure' })).toBeInViewport({ ratio: 0.98 });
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
  await page.getByRole('link', { name: 'On a real ZooKeeper' }).click();
  await expect(choice.locator(':checked')).toHaveText('A run on a real ZooKeeper');
  await expect(page.getByRole('heading', { name: /^On Apache ZooKeeper \d/ })).toBeVisible();
  await expect(page.getByRole('group', { name: /^On Apache ZooKeeper/ })).toBeVisible();
  expect(await violations(page)).toEqual([]);
  await openRun(page, asWritten, 12_500, '&workMs=2000');
  await expect(choice.getByRole('option', { name: 'Cut off' })).toBeAttached();
  await expect(choice.getByRole('option', { name: 'real ZooKeeper' })).toHaveCount(0);
});

test('on a small screen a znode’s owner can be hit with a finger', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 780 });
  await openRun(page, asWritten, 1003);
  await detail(page, 'Znodes').click();
  const { width, height } = (await page.getByRole('table').getByRole('button').first().boundingBox())!;
  expect(Math.min(width, height)).toBeGreaterThanOrEqual(40);
});

test('on a small screen the figure stays on view while a knob is turned', { tag: '@engines' }, async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await openRun(page, asWritten, 1003);
  await page.getByRole('radio', { name: 'Change' }).check();
  await page.getByRole('button', { name: 'More settings' }).click();
  await page.getByRole('button', { name: 'Next seed' }).click();
  await expect(page).toHaveURL(/seed=8/);
  await expect(page.getByRole('group', { name: 'The code as it is' })).toBeInViewport({ ratio: 0.9 });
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
  await detail(page, 'Your own log').click();
  await page.getByRole('textbox').fill('Connection dropped: socket connection broken');
  await page.getByRole('button', { name: 'See a run that looks like it' }).click();
  await expect(runs(page)).toBeVisible();
});
