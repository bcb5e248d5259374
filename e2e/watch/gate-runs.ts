/** Plays runs at a gate, and asks every tool about each. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { temporaryFolder } from '../../core/node/recording/temporary-folder.ts';
import { disagreementsIn, report, withLog } from './disagreements.ts';
import { keep } from './keep.ts';
import { lapsesOf } from './lapses.ts';
import { gatePlanOf, type Plan } from './plan.ts';
import { play, type Played, type Venue } from './play.ts';
import { storyIn, type Told, toldOf, type Words, wordsIn } from './told.ts';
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

/** Whether the logs prove a false belief, and `check` has told one. */
export const hasFalseBelief = ({ truth, plan, words }: GateRun): boolean =>
  storyIn(words['check']!) !== undefined && lapsesOf(truth, plan.permits).some(({ lengthMs }) => lengthMs[0] > 0);

/** @returns how a tool with other evidence compares with `check`. */
function comparison(runs: readonly GateRun[], tool: string): string[] {
  const pairs = runs
    .filter((run) => tool in run.words && hasFalseBelief(run))
    .map(({ words, lists, plan }) => ({ own: storyIn(words[tool]!), checked: storyIn(words['check']!)!, lists, plan }));
  if (pairs.length === 0) return [];
  const same = pairs.filter(({ own, checked }) => own?.who === checked.who);
  const silent = pairs.filter(({ own }) => !own);
  const others = pairs.filter((pair) => !same.includes(pair) && !silent.includes(pair));
  const spread = (isObserved: boolean): string => {
    const middle = ({ lengthMs: [least, most] }: { lengthMs: readonly number[] }) => (least! + most!) / 2;
    const differences = same
      .filter(({ plan }) => plan.isObserved === isObserved)
      .map(({ own, checked }) => Math.abs(middle(own!) - middle(checked)));
    const equal = differences.filter((ms) => ms === 0).length;
    return `${equal} of ${differences.length} have the same duration, and the largest difference is ${Math.max(0, ...differences)} ms`;
  };
  return [
    `${tool}: the same culprit as check in ${same.length} runs, none in ${silent.length}, and another in ${others.length} (seeds: ${others.map(({ plan }) => plan.seed).join(' ')})`,
    `  with an observer, ${spread(true)}`,
    `  without one, ${spread(false)}`,
  ];
}

export function figuresOf(runs: readonly GateRun[]): string {
  const counts = [1, 2, 3].map((permits) => {
    const own = runs.filter(({ plan }) => plan.permits === permits);
    return `permits: ${permits}, runs: ${own.length}, with a false belief: ${own.filter(hasFalseBelief).length}`;
  });
  return [...counts, ...comparison(runs, report), ...comparison(runs, withLog)].join('\n');
}
