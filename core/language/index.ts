import type { RunView } from '../frame/figure/run.ts';
import { timesOf } from './judge/happened.ts';
import { occurrences } from './judge/occurrences.ts';
import { readExpected } from './parse/parse-expectation.ts';
import { runScript, type RunOptions, type TextRun } from './run.ts';
import { settle } from './build/validate.ts';
import { stageOf } from './build/setups.ts';
import { tokenize } from './parse/tokens.ts';
import { parse } from './suggest/diagnose.ts';

export { parse };
export { runIn, type TextRun, type Simulate } from './run.ts';

/**
 * From a text to its run: nothing but the text and the seed decides it.
 *
 * @param without the line of a fault that is left out.
 */
export function run(text: string, { without, ...options }: RunOptions & { without?: number } = {}): TextRun {
  const { script: whole, diagnostics } = parse(text);
  if (diagnostics.length > 0) return { script: whole, diagnostics };
  const script = { ...whole, faults: whole.faults.filter(({ line }) => line !== without) };
  const settled = settle(script, stageOf);
  const { setup } = settled;
  if (!setup || settled.diagnostics.length > 0) return { script, diagnostics: settled.diagnostics };
  return runScript(script, setup, options);
}

/** @returns the lines of faults that make no difference to the run: their author meant something else. */
export function ineffectiveFaults(text: string, { run: whole, script }: TextRun, options: RunOptions = {}): number[] {
  const stepsIn = (view: RunView | undefined) =>
    JSON.stringify(
      view?.trace.records.flatMap((record) => (record.kind === 'step' ? [[record.actor, record.atMs, record.to]] : [])),
    );
  const all = stepsIn(whole);
  const lines = script.faults.map(({ line }) => line);
  return lines.filter((line) => stepsIn(run(text, { ...options, without: line, draws: false }).run) === all);
}

/** @returns when something was first so that can stand after `expect`: `bo holds the lock`, `a late write`. */
export function happenedFirst(what: string, { script, run: view, setup }: TextRun): number | undefined {
  const names = script.declarations.flatMap((cast) => cast.names).concat(setup?.names ?? []);
  const { claim } = readExpected(`expect ${what}`, tokenize(`expect ${what}`), names);
  if (!view || !setup) return undefined;
  if ('counter' in claim) return occurrences(claim.counter, view, setup)[0]?.atMs;
  return timesOf(claim.event, view, setup)[0]?.fromMs;
}
