/** No other file of the language imports this one, so a page loads the stage's code only when it shows one. */
import { figureOf } from '../frame/figure/figure-of.ts';
import type { Stage } from '../frame/stage/stage.ts';
import type { Run } from '../stage/run.ts';
import { stageOf } from '../stage/stage-of.ts';
import { harmsOf } from './judge/harms.ts';
import type { TextRun } from './run.ts';

/** @returns the stage of a text's run; undefined for a text with diagnostics, which has no run. */
export function stageOfText({ run, setup }: Pick<TextRun, 'run' | 'setup'>): Stage | undefined {
  return run && setup && stageOf(stagedRunOfText({ run, setup }));
}

export function stagedRunOfText({ run, setup }: Required<Pick<TextRun, 'run' | 'setup'>>): Run {
  const harms = harmsOf(run, setup);
  // The text's own figure may end before the run does, and a figure leaves out what happens at its very end.
  const spec = { lanes: setup.lanes, bands: setup.bands, words: run.words, harms, naming: run, endMs: run.endMs + 1 };
  return { ...run, harms, actors: setup.actors, figure: figureOf(run.trace, spec) };
}
