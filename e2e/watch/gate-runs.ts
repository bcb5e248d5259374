/** Plays runs at a gate, and asks every tool about each. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { temporaryFolder } from '../../core/node/recording/temporary-folder.ts';
import { disagreementsIn, report, withLog } from './disagreements.ts';
import { keep } from './keep.ts';
import { lapsesByReceipts, lapsesOf } from './lapses.ts';
import { gatePlanOf, type Plan } from './plan.ts';
import { play, type Played, type Venue } from './play.ts';
import { type ListedBelief, storyIn, type Told, toldOf, type Words, wordsIn } from './told.ts';
import { witnessedServer } from './witnessed-server.ts';

export interface GateRun extends Played, Told {
  plan: Plan;
  disagreements: string[];
}

export interface GateVenue extends Omit<Venue, 'recordings'> {
  /** The `version-2` folder of its server. */
  log?: string;
  /** Is called when the run has ended. @returns the words of the tools that only this venue has. */
  ask?: () => Promise<Words>;
}

/** The ensemble and the report that Playwright's fixture would have. */
async function trialVenue({ path }: Plan): Promise<GateVenue> {
  const startedAtMs = Date.now();
  const server = await witnessedServer([`POST /receipts under ${path}`]);
  return { server, ask: async () => ({ [report]: wordsIn((await server.ensemble!.draw({ startedAtMs })).svg!) }) };
}

/** Plays the seeds at once, since a run mostly waits. The tools run afterwards, because they would stall the servers. */
export async function gateRuns(seeds: readonly number[], venueOf = trialVenue): Promise<GateRun[]> {
  const folders = seeds.map(() => temporaryFolder());
  const files = mkdtempSync(join(tmpdir(), 'zootrope-'));
  try {
    const playing = seeds.map(gatePlanOf).map(async (plan, at) => {
      const venue = await venueOf(plan);
      return { plan, venue, played: await play(plan, { ...venue, recordings: folders[at]! }) };
    });
    await Promise.allSettled(playing);
    const runs: GateRun[] = [];
    for (const [at, { plan, venue, played }] of (await Promise.all(playing)).entries()) {
      const told = await toldOf(played, files, venue.log);
      Object.assign(told.words, await venue.ask?.());
      const disagreements = disagreementsIn(told, plan, played.truth).map((text) => `seed ${plan.seed}: ${text}`);
      if (disagreements.length > 0) {
        const name = `watch-agreement/${venueOf.name}-${plan.seed}`;
        keep(name, folders[at]!, played);
        writeFileSync(`test-results/${name}/told.json`, JSON.stringify({ ...told, disagreements }, null, 1));
      }
      runs.push({ ...played, ...told, plan, disagreements });
    }
    return runs;
  } finally {
    for (const folder of [...folders, files]) rmSync(folder, { recursive: true });
  }
}

const isProven = ({ truth, plan }: GateRun): boolean =>
  lapsesOf(truth, plan.permits).some(({ lengthMs }) => lengthMs[0] > 0);

/** Whether the logs prove a false belief, and `check` has told one. Without an observer, a recording may lack the evidence. */
export const hasFalseBelief = (run: GateRun): boolean => storyIn(run.words['check']!) !== undefined && isProven(run);

/** Whether the tool has any evidence against the culprit of `check`. */
function canSeeCulprit({ words, truth, plan }: GateRun, tool: string): boolean {
  const { who } = storyIn(words['check']!)!;
  const late = lapsesByReceipts(truth, plan.permits);
  return tool !== report || late.some((lapse) => lapse.who === who && lapse.lengthMs[0] > 0);
}

/** @returns the duration that a tool tells: from `--json` if it has that, and otherwise as it is rounded in its words. */
function durationIn({ words, lists }: GateRun, tool: string): number {
  const { who, lengthMs } = storyIn(words[tool]!)!;
  const fits = ({ durationMs: ms }: ListedBelief): boolean => lengthMs[0] <= ms + 0.5 && ms - 0.5 <= lengthMs[1];
  const listed = lists[tool]?.find((belief) => belief.who === who && fits(belief));
  return listed?.durationMs ?? (lengthMs[0] + lengthMs[1]) / 2;
}

/** @returns how a tool with other evidence compares with `check`. */
function comparison(runs: readonly GateRun[], tool: string): string[] {
  const harmed = runs.filter((run) => tool in run.words && hasFalseBelief(run));
  if (harmed.length === 0) return [];
  const seen = harmed.filter((run) => canSeeCulprit(run, tool));
  const lines = [true, false].map((isObserved) => {
    const own = seen.filter(({ plan }) => plan.isObserved === isObserved);
    const same = own.filter(({ words }) => storyIn(words[tool]!)?.who === storyIn(words['check']!)!.who);
    const others = own.filter((run) => !same.includes(run)).map(({ plan }) => plan.seed);
    const differences = same.map((run) => Math.abs(durationIn(run, tool) - durationIn(run, 'check')));
    differences.sort((a, b) => a - b);
    const [median = 0, largest = 0] = [differences[differences.length >> 1], differences.at(-1)];
    const culprits = `the same culprit in ${same.length} of ${own.length} (other seeds: ${others.join(' ') || 'none'})`;
    return `  ${isObserved ? 'observed' : 'unobserved'}: ${culprits}; durations differ by ${median} ms in the median, and ${largest} ms at most`;
  });
  return [`${tool} can see the culprit of check in ${seen.length} of ${harmed.length} runs`, ...lines];
}

export function figuresOf(runs: readonly GateRun[]): string {
  const counts = [1, 2, 3].map((permits) => {
    const own = runs.filter(({ plan }) => plan.permits === permits);
    const [proven, told] = [isProven, hasFalseBelief].map((fits) => own.filter(fits).length);
    return `permits: ${permits}, runs: ${own.length}, with a false belief in the logs: ${proven}, and in check: ${told}`;
  });
  return [...counts, ...comparison(runs, report), ...comparison(runs, withLog)].join('\n');
}
