import type { Check } from '../../../core/check/verdict.ts';
import { streams } from '../../../core/sim/server/streams.ts';
import type { Knobs, Trace } from '../../../core/trace/record.ts';
import type { Danger } from '../knobs.ts';
import type { Lesson } from '../lesson.ts';
import type { Variant } from '../model.ts';
import { choicesOf, play } from '../run.ts';

/** @returns a random value for each knob in `danger`. */
function drawDanger(danger: Danger<string>, seed: number): Knobs {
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

/** How one of the fifty runs ended. `late`: no harm, but it took too long. */
export type RunGrade = 'well' | 'late' | 'harm';

export function gradeOf({ story: { goal, inTime } }: Lesson, trace: Trace): RunGrade {
  if (goal(trace).verdict !== 'holds') return 'harm';
  return inTime && inTime(trace).verdict !== 'holds' ? 'late' : 'well';
}

/** The result of one of the fifty runs, with all that is needed to reproduce it. */
export interface GradedRun {
  seed: number;
  /** The knobs that vary between runs. */
  knobs: Knobs;
  /** The value of the knob that the runs are sorted by. */
  danger: number;
  outcome: RunGrade;
  /** What else the lesson compares: the run's duration, or the number of refusals. */
  cost?: Amount | undefined;
}

export interface Amount {
  amount: number;
  unit: string;
}

/** Runs a variant many times with random danger knobs, least dangerous first. */
export function* gradedRuns(lesson: Lesson, variant: Variant, runs: number): Generator<GradedRun> {
  const names = Object.keys(lesson.story.danger);
  const dangers = Array.from({ length: runs }, (_, i) => ({
    seed: i + 1,
    danger: drawDanger(lesson.story.danger, i + 1),
  }));
  dangers.sort(({ danger: a }, { danger: b }) => {
    const differing = names.find((name) => a[name] !== b[name]) ?? '';
    return (a[differing] ?? 0) - (b[differing] ?? 0);
  });
  for (const { seed, danger } of dangers) {
    const trace = play(lesson, choicesOf(lesson, variant, danger, seed));
    const outcome = gradeOf(lesson, trace);
    const cost = amountBy(lesson.story.takes, trace);
    yield { seed, knobs: danger, danger: danger[names[0]!]!, outcome, cost };
  }
}

function amountBy(check: Check | undefined, trace: Trace): Amount | undefined {
  const { measured, unit = '' } = check?.(trace) ?? {};
  return measured === undefined ? undefined : { amount: measured, unit };
}
