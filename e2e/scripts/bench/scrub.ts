import type { Browser, Locator, Page } from 'playwright';
import { playFigure } from '../../journeys/column-page.ts';
import { openMeter } from './meter.ts';
import { interleaved, measured } from './rounds.ts';
import { figureOn, openPage, withServer, withSite } from './site.ts';

/** In a lesson, the question's run, once its fault has been caused. */
const addresses = {
  'Explore, 3 workers': 'explore.html#/lock-recipe/as-written',
  'Explore, 50 callers': 'explore.html#/timing-not-load/as-written',
  'lesson, 3 workers': 'lock-recipe.html#1',
  'lesson, 50 callers': 'timing-not-load.html#1',
};
/** A lesson doesn't number its steps. */
const lessonMoves = 20;
/** Places to drag to, as shares of the timeline's width, back and forth. */
const dragShares = Array.from({ length: 11 }, (_, i) => ((i * 7) % 11) / 10);

type Action = () => Promise<void>;

/**
 * CPU time of the browser's main thread for one move on the stage: script, style, layout and paint. Every figure includes
 * the cost of sending the input and waiting for the frame, which `unbound key` measures by itself.
 */
export async function benchScrub(rounds: number, progress: (line: string) => void, against?: string) {
  const results: Record<string, unknown> = { unit: 'ms of CPU' };
  await withSite(async (browser, origin) => {
    for (const [name, address] of Object.entries(addresses)) {
      progress(`  ${name}`);
      const benchAt = (site: string) => benchPage(browser, `${site}/${address}`, rounds, progress);
      results[name] = await benchAt(origin);
      if (against !== undefined) results[`${name}, in the other checkout`] = await withServer(against, benchAt);
    }
  });
  return results;
}

async function benchPage(browser: Browser, url: string, rounds: number, progress: (line: string) => void) {
  const isLesson = !url.includes('explore.html');
  const { page, timeline } = await (isLesson ? openLesson : openExplore)(browser, url);
  const moveCount = isLesson ? lessonMoves : (await stepCount(page)) - 1;
  const { x, y, width, height } = (await timeline.boundingBox())!;
  const timesOf = await createMeter(page);
  const medianMs = async (actions: Action[]) => measured(await timesOf(actions)).median;
  const presses = (key: string): Action[] => Array.from({ length: moveCount }, () => () => page.keyboard.press(key));

  async function stepThrough(): Promise<number[]> {
    await timeline.press('Home');
    return timesOf([...presses('ArrowRight'), ...presses('ArrowLeft')]);
  }

  async function drag(): Promise<number> {
    await page.mouse.move(x + width / 2, y + Math.min(height / 2, 20));
    await page.mouse.down();
    const tookMs = await medianMs(dragShares.map((share) => () => page.mouse.move(x + share * width, y + 10)));
    await page.mouse.up();
    return tookMs;
  }

  const measures = {
    'median step': async () => measured(await stepThrough()).median,
    'slowest step': async () => Math.max(...(await stepThrough())),
    'median frame of a drag': drag,
    'unbound key': () => medianMs(presses('x')),
  };
  const result = await interleaved(measures, rounds, progress);
  await page.close();
  return result;
}

/** With reduced motion, a step is painted in a single frame. */
async function openExplore(browser: Browser, url: string): Promise<{ page: Page; timeline: Locator }> {
  const viewport = { width: 1280, height: 800 };
  const page = await browser.newPage({ viewport, reducedMotion: 'reduce', serviceWorkers: 'block' });
  await page.goto(url);
  return { page, timeline: page.getByRole('slider', { name: 'Timeline' }) };
}

async function openLesson(browser: Browser, url: string): Promise<{ page: Page; timeline: Locator }> {
  const page = await openPage(browser, url, 'reduce');
  const figure = await figureOn(page);
  await playFigure(figure);
  return { page, timeline: figure.getByRole('slider', { name: /^Time(line)?$/ }).last() };
}

/** Reads the debugger's “1 of 23”. */
async function stepCount(page: Page): Promise<number> {
  const text = await page.locator('.sentence .count').textContent();
  return Number(/of\s+(\d+)/.exec(text!)![1]);
}

/** @returns a function that performs actions, one a frame, and gives the CPU time of each. */
async function createMeter(page: Page): Promise<(actions: Action[]) => Promise<number[]>> {
  const meter = await openMeter(page);
  const painted = () => page.evaluate(() => new Promise((done) => requestAnimationFrame(() => setTimeout(done))));
  return async (actions) => {
    const times: number[] = [];
    await painted();
    for (const act of actions) times.push(await meter.cpuMs(() => act().then(painted)));
    return times;
  };
}
