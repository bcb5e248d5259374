/** A lesson's figure, as a reader uses it: with the mouse, the keyboard and a finger. */
import { expect, type Locator, test } from 'playwright/test';
import { inEachUnit, openFigure, openWhole, sliderIn, untilAtRest, verdictIn } from './column-page.ts';
import { useOurFonts, watchForTrouble } from './page.ts';

const phone = { viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true };

const player = (figure: Locator) => figure.locator('[data-player]');
const button = (figure: Locator, name: string) => figure.getByRole('button', { name });

test.use({ viewport: { width: 1280, height: 800 } });

test('a drag on the picture shows its result at once, and its release plays the run before the verdict returns', async ({
  page,
}) => {
  const trouble = watchForTrouble(page);
  const figure = await openFigure(page, 'lease.html#fixes?option=margin');
  await expect(figure.locator('.side ins')).toBeVisible();
  await figure.locator('[data-handle]').hover();
  await page.mouse.down();
  await page.mouse.move(900, 400, { steps: 3 });
  await expect(verdictIn(figure)).toContainText('overwrites Bo');
  await expect(player(figure)).toHaveAttribute('data-player', 'ended');
  await page.mouse.up();
  await button(figure, 'Pause').click();
  await expect(verdictIn(figure)).not.toContainText('overwrites Bo');
  await figure.getByRole('slider', { name: /^Time/ }).press('End');
  await expect(verdictIn(figure)).toContainText('overwrites Bo');
  await expect(figure.locator('.slider [data-mark=holds]').first()).toBeVisible();
  await expect(figure.locator('.slider [data-mark=harm]').first()).toBeVisible();
  expect(trouble).toEqual([]);
});

test.describe('with reduced motion', () => {
  test.use({ reducedMotion: 'reduce' });

  test('the keyboard steps through a run, and the address keeps the moment', async ({ page }) => {
    const figure = await openFigure(page, 'lease.html#fixes?option=margin');
    const judged = await verdictIn(figure).innerText();
    await button(figure, 'Step back').press('ArrowLeft');
    await expect(verdictIn(figure)).not.toHaveText(judged);
    await expect(page).toHaveURL(/#fixes\?option=margin&at=\d+/);
    const sentence = await verdictIn(figure).innerText();
    await page.reload();
    await expect(verdictIn(figure)).toHaveText(sentence);
  });

  test('a skipped question marks its answer, and marks none as the reader’s', async ({ page }) => {
    const figure = await openFigure(page, 'lease.html#guess');
    await button(figure, 'Skip').click();
    await expect(figure.getByRole('img', { name: 'Right:' })).toBeVisible();
    await expect(figure.locator('.choice[aria-pressed=true]')).toHaveCount(0);
  });

  for (const id of ['lease', 'how-retries-work'])
    test(`read all at once, every figure of ${id} rests on its result`, async ({ page }) => {
      await openWhole(page, id);
      await inEachUnit(page, async (figure) => {
        if ((await figure.locator('> .figure').count()) === 0) return;
        await expect(figure).toHaveAttribute('data-done', 'true');
        await untilAtRest(figure);
        await expect(verdictIn(figure)).not.toBeEmpty();
        await expect(figure.locator('.next .task')).toHaveCount(0);
      });
    });

  test('the reader freezes and wakes Ana on the picture, which finishes the figure', async ({ page }) => {
    const figure = await openFigure(page, 'lease.html#freeze');
    await expect(player(figure)).toHaveAttribute('data-player', 'waiting');
    await figure.locator('[data-target]').click();
    await expect(figure).toContainText('Now press “Wake her up”.');
    await expect(figure).toHaveAttribute('data-done', 'false');
    await figure.locator('[data-target]').click();
    await expect(figure).toHaveAttribute('data-done', 'true');
  });

  test('workers with a retry deadline never back off, and workers with a timeout do', async ({ page }) => {
    const stage = page.locator('#fixes .run-stage');
    await page.goto('kazoo-retry.html#fixes?option=sooner');
    await expect(stage.getByText(/^\d+ gave up$/)).toBeVisible();
    await expect(stage.getByText(/^[1-9]\d* backing off$/)).toHaveCount(0);
    await page.goto('kazoo-retry.html#fixes?option=each');
    await expect(stage.getByText(/^[1-9]\d* backing off$/)).toBeVisible();
  });

  test.describe('on a phone', () => {
    test.use(phone);

    test('a figure fits the screen, a verdict moves no control, and the state machine covers nothing', async ({
      page,
    }) => {
      const figure = await openFigure(page, 'lease.html#fixes');
      await useOurFonts(page);
      await expect.poll(async () => (await figure.boundingBox())!.height).toBeLessThanOrEqual(phone.viewport.height);
      const layout = async () => {
        const [whole, control] = await Promise.all([figure.boundingBox(), sliderIn(figure).boundingBox()]);
        return [whole!.height, control!.y - whole!.y];
      };
      const before = await layout();
      await button(figure, 'Count from the request').tap();
      await expect(verdictIn(figure).locator('strong')).toBeVisible();
      await expect(figure.locator('.side ins').first()).toBeVisible();
      expect(await layout()).toEqual(before);
      await button(figure, 'State machine').tap();
      const machine = (await figure.getByRole('region', { name: /^State machine/ }).boundingBox())!;
      const picture = (await figure.locator('.run-stage').boundingBox())!;
      expect(machine.y).toBeGreaterThanOrEqual(picture.y + picture.height);
      expect(machine.y + machine.height - picture.y).toBeLessThanOrEqual(phone.viewport.height);
    });

    test('a scroll that starts on the slider is a scroll', async ({ page, context }) => {
      const figure = await openFigure(page, 'lease.html#fixes');
      await sliderIn(figure).scrollIntoViewIfNeeded();
      const value = await sliderIn(figure).inputValue();
      const top = await page.evaluate(() => scrollY);
      const { x, y, width } = (await sliderIn(figure).boundingBox())!;
      const session = await context.newCDPSession(page);
      for (const down of [0, 20, 60, 120]) {
        const touchPoints = [{ x: x + width - 20, y: y + 20 + down }];
        await session.send('Input.dispatchTouchEvent', { type: down ? 'touchMove' : 'touchStart', touchPoints });
      }
      await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
      await expect.poll(() => page.evaluate(() => scrollY)).toBeLessThan(top);
      await expect(sliderIn(figure)).toHaveValue(value);
    });
  });
});
