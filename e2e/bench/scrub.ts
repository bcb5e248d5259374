import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { chromium, type Page } from 'playwright';
import { findChromium } from '../servers/find-browsers.ts';
import { quietChromium } from '../servers/quiet-chromium.ts';
import { serveFolder } from '../servers/serve-folder.ts';
import { interleaved, ratio, type Measure } from './rounds.ts';

const root = join(import.meta.dirname, '../..');
const views = ['Stage', 'Messages'];
/** Instants to go to, as parts of the run, back and forth. */
const instants = Array.from({ length: 61 }, (_, i) => ((i * 37) % 61) / 60);

/**
 * The browser's work when a reader drags the time slider, by view: script, style, layout and paint. A frame is drawn from the
 * trace and an instant, so a run with ten times as many callers should cost little more.
 */
export async function benchScrub(rounds: number, progress: (line: string) => void) {
  const { found, missing } = findChromium();
  if (missing !== undefined) throw new Error(missing);
  execFileSync('npm', ['run', '--silent', 'build:site'], { cwd: root, stdio: ['ignore', 'ignore', 'inherit'] });
  const server = await serveFolder(join(root, 'dist/site'));
  const browser = await chromium.launch({ executablePath: found.executablePath, args: [...quietChromium] });
  const results: Record<string, unknown> = { unit: 'ms a frame' };
  try {
    const open = async (callers: number) => openRun(await browser.newPage(), server.origin, callers);
    const [few, many] = [await open(5), await open(50)];
    for (const view of views) {
      progress(`  ${view}`);
      const measures = { '5 callers': scrubbing(few, view), '50 callers': scrubbing(many, view) };
      const measured = await interleaved(measures, rounds, progress);
      const growth = ratio(measured['50 callers'], measured['5 callers']);
      results[view] = { ...measured, ratios: { '50 callers / 5 callers': growth } };
    }
  } finally {
    await browser.close();
    server.close();
  }
  return results;
}

async function openRun(page: Page, origin: string, callers: number): Promise<Page> {
  await page.goto(`${origin}/explore.html#/timing-not-load/lock?callers=${callers}`);
  await page.getByRole('slider', { name: 'Timeline' }).waitFor();
  return page;
}

function scrubbing(page: Page, view: string): Measure {
  return async () => {
    await page.bringToFront();
    await page.getByRole('button', { name: view, exact: true }).click();
    const client = await page.context().newCDPSession(page);
    await client.send('Performance.enable', { timeDomain: 'threadTicks' });
    const workMs = async () => {
      const { metrics } = await client.send('Performance.getMetrics');
      return 1000 * metrics.find(({ name }) => name === 'TaskDuration')!.value;
    };
    const before = await workMs();
    await scrub(page);
    const took = (await workMs()) - before;
    await client.detach();
    return took / instants.length;
  };
}

/** Drags to one instant a frame; over when the last of them has been drawn. */
async function scrub(page: Page): Promise<void> {
  const { x, y, width } = (await page.getByRole('slider', { name: 'Timeline' }).boundingBox())!;
  await page.mouse.move(x + width / 2, y + 10);
  await page.mouse.down();
  for (const part of instants) {
    await page.mouse.move(x + part * width, y + 10);
    await page.evaluate(() => new Promise(requestAnimationFrame));
  }
  await page.mouse.up();
}
