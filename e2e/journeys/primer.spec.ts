/** A primer's figures, whose systems keep running. `every-lesson.spec.ts` measures each, and `lesson.spec.ts` has their page. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, type Locator, test } from 'playwright/test';
import { primers } from '../../lessons/primers.ts';
import { sampleOf } from '../suite/sampled.ts';
import { button, nextLink, openFigure, playFigure, unit, units, untilAtRest, verdictIn } from './column-page.ts';
import { isMoving } from './is-moving.ts';
import { watchForTrouble } from './page.ts';

const retry = 'how-retries-work.html#retry';
const control = (figure: Locator, id: string) => figure.locator(`[data-control=${id}]`);

test('a reader meets a goal, finds the play again, and rewinds', { tag: ['@ci', '@engines'] }, async ({ page }) => {
  const trouble = watchForTrouble(page);
  const figure = await openFigure(page, retry);
  await expect(control(figure, 'send')).toHaveClass(/pointed/);
  // A paused run goes on only by steps, so that a busy machine can't miss the moment.
  await figure.locator('[data-area=send]').click();
  await button(figure, 'Pause').click();
  while (!(await control(figure, 'healthy').getAttribute('class'))!.includes('pointed')) {
    await button(figure, 'Step').click();
    await untilAtRest(figure);
  }
  await control(figure, 'healthy').click();
  await button(figure, 'Faster').click();
  await expect(verdictIn(figure)).toHaveAttribute('data-mark', 'holds');
  await expect(button(figure, 'Go on')).toBeVisible();
  const said = (await verdictIn(figure).textContent())!;
  await untilAtRest(figure);
  const atMs = await figure.locator('.figure').getAttribute('data-at-ms');
  await expect(page).toHaveURL(new RegExp(`#retry\\?at=${atMs}&.*do=.*;send=1@\\d+;service=0@\\d+$`));
  await page.reload();
  await expect(verdictIn(figure)).toHaveText(said);
  await figure.getByRole('slider', { name: 'Timeline' }).press('Home');
  await expect(verdictIn(figure)).toBeEmpty();
  await expect(figure).toHaveAttribute('data-done', 'true');
  expect(trouble).toEqual([]);
});

test('a miss is explained, and the reader can try again', async ({ page }) => {
  const figure = await openFigure(page, `${retry}?at=30000&do=send=1@1`);
  await expect(verdictIn(figure)).not.toBeEmpty();
  await expect(figure).toHaveAttribute('data-done', 'false');
  await button(figure, 'Try again').click();
  await expect(verdictIn(figure)).toBeEmpty();
});

test('a figure says so if the simulator doesn’t load', async ({ page }) => {
  await page.route('**/open-beat*', (route) => route.abort());
  await page.goto(retry);
  await expect(unit(page, 'retry').getByRole('alert')).toContainText('didn’t load');
});

test('“Show me” presses the controls in sight', async ({ page }) => {
  const figure = await openFigure(page, retry);
  const pressed = page.waitForFunction(() => document.querySelector('#retry [data-control=send].pressed'));
  await button(figure, 'Show me').click();
  await pressed;
});

test('a figure stands still while it is hidden, out of view or paused', async ({ page }) => {
  const figure = await openFigure(page, 'how-retries-work.html#backoff');
  const moves = () => isMoving(figure.locator('.run-stage'));
  await expect.poll(moves).toBe(true);
  for (const value of [true, false]) {
    await page.evaluate((value) => {
      Object.defineProperty(document, 'hidden', { value, configurable: true });
      document.dispatchEvent(new Event('visibilitychange'));
    }, value);
    await expect.poll(moves).toBe(!value);
  }
  await page.evaluate(() => scrollTo(0, 0));
  await expect.poll(moves).toBe(false);
  await figure.evaluate((element) => element.scrollIntoView());
  await button(figure, 'Pause').click();
  await expect.poll(moves).toBe(false);
});

test('a bad link and the end of a play each get a message', async ({ page }) => {
  const figure = unit(page, 'retry');
  for (const [query, message] of [
    ['at=soon', 'isn’t a number'],
    ['at=5000&edition=99', 'needs edition 99'],
    ['at=900001', 'at most 15 minutes'],
    ['do=send=9999@5', '“send=9999@5” isn’t an action'],
    ['do=%', '“%” isn’t an action'],
    [`do=${Array(1001).fill('send=1@5').join(';')}`, 'at most 1000 actions'],
    ['at=900000', 'Start again'],
  ] as const) {
    await page.goto(`${retry}?${query}`);
    await expect(figure.getByRole('alert')).toContainText(message);
  }
  await button(figure, 'Start again').click();
  await expect(figure.getByRole('alert')).toBeHidden();
});

test.describe('with reduced motion', () => {
  test.use({ reducedMotion: 'reduce' });

  test('a guess is judged with the result', async ({ page }) => {
    const figure = await openFigure(page, 'how-locks-work.html#two-workers');
    await figure.locator('.choices button').first().click();
    await expect(verdictIn(figure)).toBeEmpty();
    await playFigure(figure);
    await expect(verdictIn(figure)).toContainText('You guessed');
  });

  test('a copied link is the same run on the command line and in Explore', async ({ page, context }) => {
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    const figure = await openFigure(page, `${retry}?at=5000&do=send=1@1`);
    await button(figure, 'Step').click();
    await control(figure, 'healthy').click();
    while ((await verdictIn(figure).textContent()) === '') await button(figure, 'Step').click();
    await button(figure, 'Copy link').click();
    const link = new URLSearchParams((await page.evaluate(() => navigator.clipboard.readText())).split('?')[1]);
    const decisions = [`end@${link.get('at')}`, ...link.get('do')!.split(';')].flatMap((text) => ['--decide', text]);
    const command = ['dist/core/node/cli.js', 'run', 'how-retries-work/retry', ...decisions];
    const out = test.info().outputPath('run.ndjson');
    const report = execFileSync(process.execPath, [...command, '--out', out], { encoding: 'utf8' });
    const records = readFileSync(out, 'utf8')
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line) as { kind: string; actor: string });
    const tries = records.filter(({ kind, actor }) => kind === 'send' && actor.startsWith('ana'));
    await expect(verdictIn(figure)).toContainText(`try ${tries.length}`);
    await page.getByRole('link', { name: 'Explore this run' }).click();
    await expect(page.getByRole('heading', { level: 1 })).toContainText('The only finished call is answered.');
    expect(report).toContain('The only finished call is answered.');
  });

  test.describe('on a phone', () => {
    test.use({ viewport: { width: 360, height: 660 }, hasTouch: true });

    for (const { id } of sampleOf(primers, 1))
      test(`a clicker plays every figure of ${id}, whose controls are large enough for a finger`, async ({ page }) => {
        const trouble = watchForTrouble(page);
        await page.goto(`${id}.html`);
        await expect(async () => {
          await page.keyboard.press('PageDown');
          expect(await nextLink(page).count()).toBe(1);
        }).toPass({ intervals: [50] });
        await expect(page.locator('#app main > figure.unit[data-done=false]')).toHaveCount(0);
        expect(await units(page).locator('button:not(.term), input').evaluateAll(smallTargets)).toEqual([]);
        expect(trouble).toEqual([]);
      });
  });
});

/** Runs in the page. */
function smallTargets(targets: Element[]): string[] {
  return targets.flatMap((target) => {
    const { width, height, right } = target.getBoundingClientRect();
    const isShown = target.checkVisibility({ visibilityProperty: true });
    return isShown && (Math.min(width, height) < 40 || right > innerWidth) ? target.outerHTML : [];
  });
}
