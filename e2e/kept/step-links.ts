/** `step-links.json`: links to steps of a text's run. Steps may be added, folded or reworded, so a link's instant is what counts. */
import { lazy, type Probe } from './probe.ts';
import { jsonOf, type Project } from './project.ts';
import type { Observation, Release } from './release.ts';
import type { Tab } from './tab.ts';

export interface StepLinks {
  what: string;
  text: string;
  steps: number[];
}

interface PrintedRun {
  steps: { atMs: number; text: string }[];
}

export function stepLinks(release: Release, tab: Tab, project: Project): Probe[] {
  const all = (release.json('step-links.json') ?? []) as StepLinks[];
  return all.flatMap(({ what, text, steps }) => {
    const print = lazy(async () => jsonOf(await project.zootrope('run - --steps --json', text)) as PrintedRun);
    return steps.map((step): Probe => {
      async function observe(expected?: Observation): Promise<Observation> {
        await tab.open(linkToStep(text, step));
        return tab.watch(async () => ({ atMs: Math.round(await instantIn(tab, print)) }), expected);
      }
      return [`link to step ${step} of ${what}`, observe];
    });
  });
}

export function linkToStep(text: string, step: number): string {
  return `write.html#${new URLSearchParams({ text }).toString()}&step=${step}`;
}

async function instantIn({ page }: Tab, print: () => Promise<PrintedRun>): Promise<number> {
  const { atMs, step, shown } = await page
    .locator('[data-step]')
    .evaluate(({ dataset, textContent }) => ({ atMs: dataset['atMs'], step: dataset['step'], shown: textContent }));
  if (atMs !== undefined) return Number(atMs);
  // The page of 79a3ab71 doesn't give its instant, but its command line prints the same steps with theirs.
  const printed = (await print()).steps[Number(step)];
  if (!printed || !shown.includes(printed.text)) throw new Error(`--steps doesn't print the page's step ${step}`);
  return printed.atMs;
}
