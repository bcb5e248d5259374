import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser } from 'playwright';
import { build } from 'rolldown';
import type { Knobs } from '../../../core/trace/record.ts';
import type { BeatScript } from '../../../lessons/kit/story/story.ts';
import { openMeter } from './meter.ts';
import { compared, type Measure } from './rounds.ts';
import { root, withBrowser } from './site.ts';

interface Sample {
  lesson: string;
  variant: string;
  knobs?: Knobs;
  /** For a remedy, the variant that it fixes. */
  ghost?: string;
  /** Takes in a round. */
  count: number;
}

const flaky = { perSecond: 5, failing: 50, openMs: 10_000, forMs: 65_000, latencyMs: 100 };

/** Each lesson's failure and one of its remedies. They are released runs, so every checkout has the same traces. */
const samples: Sample[] = [
  { lesson: 'two-holders', variant: 'as-written', count: 20 },
  { lesson: 'two-holders', variant: 'corrected', ghost: 'as-written', count: 20 },
  { lesson: 'timing-not-load', variant: 'three-tries', count: 8 },
  { lesson: 'timing-not-load', variant: 'semaphore', ghost: 'three-tries', count: 3 },
  { lesson: 'circuit-breaker', variant: 'as-written', knobs: flaky, count: 4 },
  { lesson: 'circuit-breaker', variant: 'by-rate', knobs: flaky, ghost: 'as-written', count: 4 },
  { lesson: 'retry-storm', variant: 'crowd', count: 1 },
  { lesson: 'retry-storm', variant: 'both', ghost: 'crowd', count: 1 },
];

/** The second is its place in 0.4.0. */
const takeFiles = ['lessons/kit/source/finished/take.ts', 'lessons/kit/story/take.ts'];

/** Defined in the page, by `bundleOf`. */
declare function takeFor(lesson: string, script: Partial<BeatScript>): unknown;

/** CPU time for a take, simulation included. It runs on a blank page's main thread, because a worker's time can't be read. */
export function benchTake(rounds: number, progress: (line: string) => void, against?: string) {
  return withBrowser(async (browser) => {
    const ours = await openCheckout(browser, root);
    const theirs = against === undefined ? undefined : await openCheckout(browser, against);
    const results: Record<string, unknown> = { unit: 'ms of CPU' };
    for (const sample of samples) {
      const name = `${sample.lesson}/${sample.variant}`;
      progress(`  ${name}`);
      results[name] = await compared(ours(sample), theirs?.(sample), rounds, progress);
    }
    return results;
  });
}

async function openCheckout(browser: Browser, checkout: string): Promise<(sample: Sample) => Measure> {
  const page = await browser.newPage();
  await page.addScriptTag({ content: await bundleOf(checkout) });
  const meter = await openMeter(page);
  return (sample) => async () => (await meter.cpuMs(() => page.evaluate(buildTakes, sample))) / sample.count;
}

async function buildTakes({ lesson, variant, knobs = {}, ghost, count }: Sample): Promise<void> {
  const noWords = { options: [], stops: [], captions: [], replies: [], goals: [], shown: {} };
  for (let take = 0; take < count; take++) {
    // The meter counts only the page's own tasks.
    await new Promise((next) => setTimeout(next));
    takeFor(lesson, { ...noWords, variant, knobs, ghost, fromMs: 0, speed: 3 });
  }
}

async function bundleOf(checkout: string): Promise<string> {
  const takeFile = takeFiles.map((file) => join(checkout, file)).find(existsSync);
  if (takeFile === undefined) throw new Error(`${checkout} is not a checkout of 0.4.0 or later`);
  const entry = `
    import { lessons } from ${JSON.stringify(join(checkout, 'lessons/index.ts'))};
    import { takeOf } from ${JSON.stringify(takeFile)};
    globalThis.takeFor = (lesson, script) => takeOf(lessons.find(({ id }) => id === lesson), script, {});`;
  const { output } = await build({
    input: 'entry',
    plugins: [
      { name: 'entry', resolveId: (id) => (id === 'entry' ? id : null), load: (id) => (id === 'entry' ? entry : null) },
    ],
    output: { format: 'iife', strict: true },
    write: false,
  });
  return output[0].code;
}
