import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, test, type Page } from 'playwright/test';
import { sampleOf } from '../suite/sampled.ts';
import { readScreen } from './labels.ts';
import { watchForTrouble } from './page.ts';
import { atRest, button, expectPlayer, reply } from './story-page.ts';
import { violations } from './violations.ts';

const primers = ['retries', 'breakers', 'sessions', 'locks'].map((name) => `how-${name}-work`);
const retries = 'how-retries-work.html';
const control = (page: Page, id: string) => page.locator(`[data-control=${id}]`);

async function open(page: Page, address: string): Promise<void> {
  await page.goto(address);
  await expectPlayer(page, /^(?!loading)/);
}

test('a reader meets a goal, rewinds, and finds the play again', { tag: '@engines' }, async ({ page }) => {
  const trouble = watchForTrouble(page);
  await page.clock.pauseAt(60_000);
  await open(page, retries);
  await button(page, 'Go on').click();
  await expect(page).toHaveURL(/#retry$/);
  await expect(control(page, 'send')).toHaveClass(/pointed/);
  await page.locator('[data-area=send]').click();
  await button(page, 'Faster').click();
  await page.clock.runFor(700);
  await control(page, 'healthy').click();
  await button(page, 'Faster').click();
  await page.clock.runFor(1000);
  await expect(reply(page)).toContainText('try 2');
  await button(page, 'Go on').click();
  await expectPlayer(page, 'playing');
  await page.evaluate(() => history.back());
  await expect(reply(page)).toContainText('try 2');
  await expectPlayer(page, 'waiting');
  await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('ArrowLeft');
  await expect(reply(page)).toBeHidden();
  expect(await page.evaluate(() => localStorage.getItem('zootrope:seen:how-retries-work/story'))).toBe('storm');
  expect(trouble).toEqual([]);
});

test.describe('with normal motion', () => {
  test('the first picture needs no script, and a press before the scripts arrive is kept', async ({ page }) => {
    let release = () => {};
    const released = new Promise<void>((resolve) => (release = resolve));
    await page.route('**/*.js', (route) => released.then(() => route.continue()));
    await page.goto(retries, { waitUntil: 'commit' });
    await expect(page.getByRole('img', { name: /Ana/ })).toBeVisible();
    await control(page, 'send').click();
    release();
    await expect(page).toHaveURL(/do=send=1@1$/);
  });

  test('the page says so if the simulator doesn’t load', async ({ page }) => {
    const html = readFileSync(`dist/site/${retries}`, 'utf8');
    const scripts = html.match(/assets\/[\w.-]+\.js/g)!;
    await page.route(
      ({ pathname }) => pathname.endsWith('.js') && !scripts.includes(pathname.slice(1)),
      (route) => route.abort(),
    );
    await page.goto(retries);
    await expect(page.getByRole('alert')).toContainText('didn’t load');
  });

  test('“Show me” presses the controls in sight, and a hidden or paused figure stands still', async ({ page }) => {
    await page.clock.pauseAt(60_000);
    await open(page, `${retries}#retry`);
    await button(page, 'Show me').click();
    await page.clock.runFor(800);
    await expect(control(page, 'send')).toHaveClass(/pressed/);
    const moves = async () => {
      const before = await page.locator('.stage').innerHTML();
      await page.clock.runFor(200);
      return before !== (await page.locator('.stage').innerHTML());
    };
    for (const value of [true, false]) {
      await page.evaluate((value) => {
        Object.defineProperty(document, 'hidden', { value, configurable: true });
        document.dispatchEvent(new Event('visibilitychange'));
      }, value);
      expect(await moves()).toBe(!value);
    }
    await button(page, 'Pause').click();
    expect(await moves()).toBe(false);
  });

  test('a bad link and the end of a play each get a message', async ({ page }) => {
    for (const [hash, message] of [
      ['nothing', 'no such part'],
      ['retry?at=soon', 'isn’t a number'],
      ['retry?at=5000&edition=99', 'needs edition 99'],
      ['retry?at=900001', 'at most 15 minutes'],
      ['retry?do=send=9999@5', '“send=9999@5” isn’t an action'],
      ['retry?do=%', '“%” isn’t an action'],
      [`retry?do=${Array(1001).fill('send=1@5').join(';')}`, 'at most 1000 actions'],
      ['retry?at=900000', 'Start again'],
    ]) {
      await open(page, `${retries}#${hash}`);
      await expect(page.getByRole('alert')).toContainText(message);
    }
    await button(page, 'Start again').click();
    await expect(page.getByRole('alert')).toBeHidden();
  });

  test('a copied link is the same run on the command line and in Explore', async ({ page, context }) => {
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await open(page, `${retries}#retry?at=5000&do=send=1@1`);
    await page.keyboard.press('ArrowRight');
    await control(page, 'healthy').click();
    while (await reply(page).isHidden()) await button(page, 'Step').click();
    await button(page, 'Copy link').click();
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
    await expect(reply(page)).toContainText(`try ${tries.length}`);
    await page.getByRole('link', { name: 'Explore this run' }).click();
    await expect(page.getByRole('heading', { level: 1 })).toContainText('The only finished call is answered.');
    expect(report).toContain('The only finished call is answered.');
  });
});

test.describe('with reduced motion, on a touch screen', () => {
  test.use({ contextOptions: { reducedMotion: 'reduce' }, hasTouch: true });

  for (const [index, id] of sampleOf(primers, 1).entries())
    test(`${id} opens simply, and a clicker gets through beats that fit a phone and pass axe`, async ({ page }) => {
      const trouble = watchForTrouble(page);
      await page.emulateMedia({ colorScheme: index % 2 ? 'dark' : 'light' });
      await open(page, `${id}.html`);
      const { words } = await readScreen(page);
      expect.soft(words.length, words.join(' ')).toBeLessThanOrEqual(60);
      // A person's mark is a single letter.
      const labels = await page.locator('main text', { hasText: /../ }).allTextContents();
      expect.soft(labels.length, labels.join(', ')).toBeLessThanOrEqual(8);
      await page.setViewportSize({ width: 360, height: 660 });
      while (!page.url().endsWith('#end')) {
        await atRest(page);
        while (await page.locator('.strong.modest').isVisible()) {
          expect.soft(await misfits(page), page.url()).toEqual([]);
          await page.keyboard.press('PageDown');
        }
        expect.soft([...(await misfits(page)), ...(await violations(page))], page.url()).toEqual([]);
        await page.keyboard.press('PageDown');
      }
      await expect(page.getByRole('button', { name: /^Copy/ })).toBeInViewport();
      await expect(page.getByRole('main').getByRole('listitem').last()).toBeInViewport();
      expect([...trouble, ...(await violations(page))]).toEqual([]);
    });
});

/** @returns targets that are too small or off the screen, and a figure that is squeezed or leaves the words too little room. */
function misfits(page: Page): Promise<string[]> {
  return page.evaluate(async () => {
    for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
    const words = document.querySelector('.words')!;
    const boxOf = (selector: string) => document.querySelector(selector)!.getBoundingClientRect();
    const targets = [...document.querySelectorAll('main :is(button:not(.term), input)')].filter((target) => {
      const { width, height, right, bottom } = target.getBoundingClientRect();
      return width > 0 && (Math.min(width, height) < 40 || right > innerWidth || bottom > innerHeight);
    });
    const isSqueezed = boxOf('.stage').height < 140 || words.scrollHeight > words.clientHeight + 1;
    return [
      ...targets.map(({ outerHTML }) => outerHTML),
      ...(isSqueezed ? [`a stage of ${boxOf('.stage').height} px`] : []),
    ];
  });
}
