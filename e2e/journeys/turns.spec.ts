/** More of what a reader does in a lesson than `lesson-figure.spec.ts` and `lesson-exhibits.spec.ts` have time for in CI. */
import { expect, type Locator, test } from 'playwright/test';
import { button, openFigure, optionsIn, sliderIn, unit, untilAtRest, verdictIn } from './column-page.ts';
import { watchForTrouble } from './page.ts';
import { violations } from './violations.ts';

test.use({ viewport: { width: 1280, height: 800 }, reducedMotion: 'reduce' });

const answersIn = (figure: Locator) => figure.getByRole('group', { name: 'Your answer' }).getByRole('button');
const markOf = (answer: Locator, as: 'Right' | 'Wrong') => answer.getByRole('img', { name: `${as}:` });

test(
  'a wrong guess is judged only when its run has ended, and is remembered',
  { tag: '@engines' },
  async ({ page }) => {
    const trouble = watchForTrouble(page);
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    const figure = await openFigure(page, 'lease.html#guess');
    const [right, wrong] = [answersIn(figure).first(), answersIn(figure).last()];
    await wrong.press('Enter');
    // The clock rests at each sentence, and goes on without a press.
    await expect(figure.locator('[data-player=reading]')).toBeVisible();
    await expect(markOf(right, 'Right')).toHaveCount(0);
    await expect(markOf(right, 'Right')).toBeVisible();
    await expect(markOf(wrong, 'Wrong')).toBeVisible();
    await expect(button(figure, 'Go on')).toBeVisible();
    await page.goto('about:blank');
    await page.goto('lease.html#guess');
    await expect(markOf(wrong, 'Wrong')).toBeVisible();
    expect(trouble).toEqual([]);
  },
);

test(
  'a drag breaks one fix, the other faces the same fault, and the link has both',
  { tag: '@engines' },
  async ({ page, context }) => {
    const trouble = watchForTrouble(page);
    const figure = await openFigure(page, 'lease.html#fixes?option=margin');
    const slider = sliderIn(figure);
    const { x, y, width, height } = (await slider.boundingBox())!;
    await page.mouse.move(x + width / 2, y + height / 2);
    await page.mouse.down();
    await page.mouse.move(x + width, y + height / 2, { steps: 3 });
    await expect(verdictIn(figure)).toHaveAttribute('data-mark', 'harm');
    await page.mouse.up();
    const longest = (await slider.getAttribute('max'))!;
    await optionsIn(figure).last().click();
    await expect(verdictIn(figure)).toHaveAttribute('data-mark', 'holds');
    await expect(slider).toHaveValue(longest);
    await expect(page).toHaveURL(new RegExp(`option=corrected.*=${longest}`));
    const linked = await openFigure(await context.newPage(), page.url());
    await expect(optionsIn(linked).last()).toHaveAttribute('aria-pressed', 'true');
    await expect(sliderIn(linked)).toHaveValue(longest);
    expect(trouble).toEqual([]);
  },
);

test('a fix that is chosen before the simulator has arrived plays when it does', async ({ page }) => {
  let release!: () => void;
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route('**/*.worker-*.js', (route) => released.then(() => route.continue()));
  await page.goto('lease.html#fixes');
  const figure = unit(page, 'fixes');
  await optionsIn(figure).last().click();
  await expect(figure.locator('[data-player=loading]')).toBeVisible();
  release();
  await expect(verdictIn(figure)).toHaveAttribute('data-mark', 'holds');
});

test('a fix marks only what has changed, and its old lines can be hidden', async ({ page }) => {
  const figure = await openFigure(page, 'lease.html#fencing?option=fenced');
  await expect(figure.locator('ins .changed').first()).toContainText('token');
  await button(figure, 'All the code').click();
  await expect(figure.getByRole('deletion').first()).toBeVisible();
  await figure
    .getByRole('button', { name: /^Hide \d old line/ })
    .first()
    .click();
  await expect(figure.getByRole('button', { name: /^Show \d old line/ }).first()).toBeVisible();
  await expect(figure.getByRole('deletion').filter({ hasText: 'write' })).toHaveCount(0);
});

test('an old link to the lesson leads to its story, and that leads to its run', async ({ page }) => {
  await page.goto('#/two-holders');
  await expect(page).toHaveURL(/two-holders\.html$/);
  await page.getByRole('link', { name: 'Explore this run' }).click();
  await expect(page).toHaveURL(/#\/two-holders\/as-written\?v=1/);
  await expect(page.getByRole('list', { name: 'Steps' })).toBeVisible();
});

test('an ending takes its fault from a link, and ignores one that it couldn’t have made', async ({ page }) => {
  const ending = await openFigure(page, 'timing-not-load.html#end');
  const broken = ending.locator('.run').first();
  await button(ending, 'Replay and adjust').click();
  await ending.locator('.handle').getByRole('slider').press('End');
  await expect(page).toHaveURL(/for=\d+/);
  const link = page.url();
  await page.goto('about:blank');
  await openFigure(page, link);
  await expect(broken).toHaveAttribute('data-mark', 'holds');
  await page.goto('about:blank');
  await openFigure(page, link.replace(/for=\d+/, 'for=-1'));
  await expect(broken).toHaveAttribute('data-mark', 'harm');
});

test('a recording loads at the second try, with the server’s log and its command', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const ending = await openFigure(page, 'two-holders.html#end');
  await page.route('**/as-written*.gz', (route) => route.abort());
  await button(ending, 'On a real ZooKeeper').click();
  await expect(ending.getByRole('alert')).toContainText('didn’t load');
  await page.unrouteAll();
  await button(ending, 'On a real ZooKeeper').click();
  await expect(ending.getByRole('heading', { name: /^Recorded on Apache ZooKeeper \d/ })).toHaveCount(2);
  await expect(ending.getByText(/Expiring session 0x\w+, timeout of 10000ms exceeded/).first()).toBeVisible();
  await button(ending, 'Copy').last().click();
  await expect(button(ending, 'Copied')).toBeVisible();
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(
    'npx --offline zootrope run two-holders/corrected --on 127.0.0.1:2181',
  );
});

test('the tested code says what it was tested with, and has a test for the reader’s own code', async ({ page }) => {
  await openFigure(page, 'timing-not-load.html#end');
  await page.locator('#app details.aside').evaluateAll((all) => all.forEach((each) => each.setAttribute('open', '')));
  await button(page, 'Curator').click();
  await expect(page.getByText(/^Tested against this fault with Curator \d/)).toBeVisible();
  await button(page, 'Test yours').click();
  await expect(page.getByRole('region', { name: 'A test for your own code' })).toContainText('zootrope');
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 360, height: 740 }, hasTouch: true });

  test('a finger drags the fault, with the verdict in view', async ({ page, context }) => {
    const figure = await openFigure(page, 'lease.html#fixes?option=margin');
    const { x, y, width, height } = (await sliderIn(figure).boundingBox())!;
    const screen = await context.newCDPSession(page);
    for (const share of [0.3, 0.5, 0.8, 1]) {
      const touchPoints = [{ x: x + share * width, y: y + height / 2 }];
      await screen.send('Input.dispatchTouchEvent', { type: share === 0.3 ? 'touchStart' : 'touchMove', touchPoints });
    }
    await screen.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    await expect(verdictIn(figure)).toHaveAttribute('data-mark', 'harm');
    await untilAtRest(figure);
    await expect(verdictIn(figure)).toBeInViewport({ ratio: 0.99 });
    expect(await violations(page)).toEqual([]);
  });

  test('the whole state machine is two presses away', async ({ page }) => {
    const figure = await openFigure(page, 'lease.html#fixes');
    await button(figure, 'State machine').tap();
    await button(figure, 'Whole machine').tap();
    await expect(page.getByRole('dialog').locator('svg').first()).toBeInViewport();
  });
});
