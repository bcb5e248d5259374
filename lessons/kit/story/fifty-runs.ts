import { streams } from '../../../core/simulator/sim/server/streams.ts';
import type { Knobs, Trace } from '../../../core/trace/record.ts';
import type { Danger } from '../knobs.ts';
import type { Lesson } from '../lesson.ts';
import type { Variant } from '../model.ts';
import { whatHappened } from '../outcome/outcome.ts';
import { choicesOf, play } from '../run.ts';

/** How many runs score a remedy. */
export const scoredRuns = 50;

/** @returns a random value for each knob in `danger`. */
export function drawDanger(danger: Danger<string>, seed: number): Knobs {
  const draw = streams(seed)('danger');
  return Object.fromEntries(
    Object.entries(danger).map(([knob, range = [0, 0]]) => {
      const [least, most, mostly] = range;
      const drawn = draw();
      const part = mostly === 'low' ? drawn * drawn * drawn : drawn;
      return [knob, Math.floor(least + part * (most - least + 1))];
    }),
  );
}

/** How one of the fifty runs ended. `late`: no harm, but it took too long or left work undone. */
export type RunGrade = 'well' | 'late' | 'harm';

export function gradeOf(lesson: Lesson, trace: Trace): RunGrade {
  const { goal, alsoScored, work, inTime } = lesson.story;
  if (goal(trace).verdict !== 'holds') return 'harm';
  if (alsoScored && alsoScored.check(trace).verdict !== 'holds') return 'harm';
  if (whatHappened(lesson, trace).isHarmed) return 'harm';
  return [work, inTime].some((check) => check && check(trace).verdict !== 'holds') ? 'late' : 'well';
}

/** The result of one of the fifty runs, with all that is needed to reproduce it. */
export interface GradedRun {
  seed: number;
  /** The knobs that vary between runs. */
  knobs: Knobs;
  outcome: RunGrade;
}

/** Runs a variant many times with random danger knobs. */
export function* gradedRuns(lesson: Lesson, variant: Variant, runs: number): Generator<GradedRun> {
  for (let seed = 1; seed <= runs; seed++) {
    const knobs = drawDanger(lesson.story.danger, seed);
    yield { seed, knobs, outcome: gradeOf(lesson, play(lesson, choicesOf(lesson, variant, knobs, seed))) };
  }
}
