import type { RunView } from '../frame/figure/run.ts';
import { timesOf } from './judge/happened.ts';
import { occurrences } from './judge/occurrences.ts';
import { readExpected } from './parse/parse-expectation.ts';
import { perform, type Played, type Simulate } from './run.ts';
import { settle } from './build/validate.ts';
import { stageOf } from './build/setups.ts';
import { tokensOf } from './parse/tokens.ts';
import { understand } from './diagnose.ts';

export { runIn, type Played, type Simulate } from './run.ts';

/**
 * From a text to its run: nothing but the text and the seed decides it.
 *
 * @param without the line of a fault that is left out.
 * @param draws false to leave out the figure, which takes longer than the run.
 */
export function play(text: string, simulate: Simulate, { seed = 7, without = 0, draws = true } = {}): Played {
  const { told: whole, mistakes } = understand(text);
  if (mistakes.length > 0) return { told: whole, mistakes };
  const told = { ...whole, strikes: whole.strikes.filter(({ line }) => line !== without) };
  const settled = settle(told, stageOf);
  const { stage } = settled;
  if (!stage || settled.mistakes.length > 0) return { told, mistakes: settled.mistakes };
  return perform(told, stage, simulate, { seed, draws });
}

/** @returns the lines of faults that make no difference to the run: their author meant something else. */
export function vainFaults(text: string, simulate: Simulate, { run, told }: Played): number[] {
  const stepsIn = (view: RunView | undefined) =>
    JSON.stringify(
      view?.trace.records.flatMap((record) => (record.kind === 'step' ? [[record.actor, record.atMs, record.to]] : [])),
    );
  const all = stepsIn(run);
  const lines = told.strikes.map(({ line }) => line);
  return lines.filter((line) => stepsIn(play(text, simulate, { without: line, draws: false }).run) === all);
}

/** @returns when something was first so that can stand after `expect`: `bo holds the lock`, `a late write`. */
export function happenedFirst(what: string, { told, run, stage }: Played): number | undefined {
  const names = told.casts.flatMap((cast) => cast.names).concat(stage?.names ?? []);
  const { claim } = readExpected(`expect ${what}`, tokensOf(`expect ${what}`), names);
  if (!run || !stage) return undefined;
  if ('thing' in claim) return occurrences(claim.thing, run, stage)[0]?.atMs;
  return timesOf(claim.happening, run, stage)[0]?.fromMs;
}
