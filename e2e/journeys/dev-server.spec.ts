/** The site as `npm start` serves it, from a copy of the checkout that the journeys may edit. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { expect, test, type Page } from 'playwright/test';
import { waitingPage } from '../../web/build/plugins/waiting.ts';
import { copyCheckout } from '../suite/copy-checkout.ts';
import { openFigure, playFigure, verdictIn } from './column-page.ts';
import { watchForTrouble } from './page.ts';
import { lastingPort } from '../servers/free-port.ts';
import { violations } from './violations.ts';

let root: string;
let server: ChildProcess;
let site: string;
let page: Page;
let trouble: string[];

// One server and one page, so that the browser loads each module once.
// The server compiles a page's modules on its first visit, which can take a busy machine longer than an assertion waits.
test.describe.configure({ mode: 'serial', timeout: 600_000 });

test.beforeAll(async ({ browser }) => {
  root = copyCheckout();
  const port = await lastingPort();
  site = `http://127.0.0.1:${port}/`;
  const args = ['node_modules/vite/bin/vite.js', '--host', '127.0.0.1', '--port', String(port), '--strictPort'];
  server = spawn(process.execPath, args, { cwd: root, stdio: ['ignore', 'pipe', 'inherit'] });
  for await (const line of createInterface(server.stdout!)) if (line.includes('Local')) break;
  server.stdout!.resume();
  page = await browser.newPage({ baseURL: site, reducedMotion: 'reduce' });
  trouble = watchForTrouble(page);
});

test.afterEach(() => expect(trouble.splice(0)).toEqual([]));

test.afterAll(async () => {
  await page.close();
  if (server.kill()) await once(server, 'close');
  rmSync(root, { recursive: true });
});

test('the home page leads to a lesson, which runs in a worker', { tag: '@ci' }, async () => {
  await page.goto('');
  await page.getByRole('link', { name: 'Two holders' }).first().click();
  await expect(page).toHaveURL(/two-holders\.html/);
  await page.locator('#app figure').first().waitFor({ state: 'attached' });
  const figure = await openFigure(page, 'two-holders.html#5');
  await playFigure(figure);
  await expect(verdictIn(figure)).toHaveAttribute('data-mark');
});

test('Explore shows a recording beside the run', { tag: '@ci' }, async () => {
  await page.goto('explore.html#/two-holders/as-written?v=1&beside=recorded');
  await page.getByRole('heading', { name: /^On Apache ZooKeeper \d/ }).waitFor();
});

// The search waits for every story to be made.
test('the home page’s search leads to a lesson', async () => {
  await page.goto('');
  await page.getByRole('textbox', { name: 'What happened to you?' }).fill('fencing token');
  await page.getByRole('list', { name: 'Found' }).getByRole('link', { name: 'Two holders' }).click();
  await expect(page).toHaveURL(/two-holders\.html/);
});

test('a map is there, and so is a text’s run', async () => {
  await page.goto('two-holders-map.html');
  await expect(page.getByRole('application', { name: 'The code as it is: harm from 13 s' })).toBeVisible();
  await page.goto('write.html');
  await expect(page.getByText('True. Ana writes the report over Bo’s')).toBeVisible();
});

test('the manual’s embedded figure plays, and runs another seed', async () => {
  await page.goto('manual-embed-element.html');
  const figure = page.getByRole('figure', { name: 'Two holders' });
  await figure.getByRole('button', { name: 'Back' }).click();
  await expect(figure.getByText('Ana wakes up, and runs her next line.')).toBeVisible();
  await page.evaluate(() => {
    document.body.innerHTML = '<zootrope-figure lesson="lease" seed="3"></zootrope-figure>';
  });
  await expect(page.getByRole('figure').getByRole('img')).toBeVisible();
});

test('texts and pictures are made on demand, and other addresses aren’t found', async () => {
  expect(await (await page.request.get('lease.md')).text()).toMatch(/^# .*\blease\b/s);
  expect((await (await page.request.get('lease.png')).body()).toString('latin1', 1, 4)).toBe('PNG');
  expect((await page.request.get('no-such-lesson.html')).status()).toBe(404);
});

test('an open lesson follows an edit of its story', { tag: '@ci' }, async () => {
  await page.goto('lease.html#1');
  await expect(page.getByRole('button').first()).toBeVisible();
  const file = join(root, 'lessons/lease/story.md');
  const word = `Edit${Date.now()}`;
  writeFileSync(file, readFileSync(file, 'utf8').replace('::: ask: ', `::: ask: ${word}. `));
  await expect(page.getByRole('figure', { name: word })).toBeVisible();
});

test('the waiting page says what it waits for, and opens the beat that was asked for', async () => {
  let finish!: () => void;
  const isReady = new Promise<void>((resolve) => (finish = resolve));
  let isFirst = true;
  await page.route('clocks.html', async (route) => {
    if (!isFirst) return isReady.then(() => route.fallback());
    isFirst = false;
    return route.fulfill({ status: 202, contentType: 'text/html', body: waitingPage });
  });
  await page.goto('clocks.html#2');
  await expect(page.getByRole('heading')).toContainText('Running the lessons');
  expect(await violations(page)).toEqual([]);
  finish();
  await expect(page).toHaveTitle('Clocks · Zootrope');
  await expect(page.locator('#app figure#guess')).toBeInViewport();
});

test('an open lesson follows an edit of its painter', async () => {
  await page.goto('lease.html#guess');
  const stage = page.locator('#app #guess .run-stage');
  await expect(stage).toBeVisible();
  const file = join(root, 'core/pictures/drawings/lock-board/paint.ts');
  const draw = 'draw(scene, drawBoxes) {';
  writeFileSync(file, readFileSync(file, 'utf8').replace(draw, `${draw} scene.pen.text('ink', [80, 20], 'Edited');`));
  await expect(stage.getByText('Edited')).toBeVisible();
  // The server restarts, and the page fails to reach it meanwhile.
  trouble.length = 0;
});
