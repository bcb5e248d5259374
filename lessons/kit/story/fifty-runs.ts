import { streams } from '../../../core/sim/server/streams.ts';
import type { Knobs, Trace } from '../../../core/trace/record.ts';
import type { Danger } from '../knobs.ts';
import type { Lesson } from '../lesson.ts';
import type { Variant } from '../model.ts';
import { choicesOf, play } from '../run.ts';

/**
 * @param draw gives numbers in [0, 1): the randomness of one run.
 * @returns the knobs that make this run dangerous in its own way.
 */
function drawDanger(danger: Danger<string>, draw: () => number): Knobs {
  return Object.fromEntries(
    Object.entries(danger).map(([knob, range = [0, 0]]) => {
      const [least, most, mostly] = range;
      const drawn = draw();
      const part = mostly === 'low' ? drawn * drawn * drawn : drawn;
      return [knob, Math.floor(least + part * (most - least + 1))];
    }),
  );
}

/** How one of the fifty runs ended. `late`: nobody was harmed, but it took longer than it should. */
export type RunGrade = 'well' | 'late' | 'harm';

export function gradeRun(lesson: Lesson, trace: Trace): RunGrade {
  return endingOf(lesson, trace).outcome;
}

/** @returns how a run ended, and the instant that decided it: where it went wrong, else its end. */
export function endingOf({ story: { goal, inTime } }: Lesson, trace: Trace): { outcome: RunGrade; atMs: number } {
  const found = goal(trace);
  const late = found.verdict === 'holds' ? inTime?.(trace) : undefined;
  const outcome = found.verdict !== 'holds' ? 'harm' : late && late.verdict !== 'holds' ? 'late' : 'well';
  const { records = [] } = outcome === 'harm' ? found : outcome === 'late' ? late! : {};
  return { outcome, atMs: trace.records[records.at(-1) ?? trace.records.length - 1]?.atMs ?? 0 };
}

/** One of many runs, and all that is needed to open it. */
export interface Stroke {
  seed: number;
  /** Those that differ from run to run. */
  knobs: Knobs;
  /** The value of the knob that the runs are sorted by. */
  danger: number;
  outcome: RunGrade;
  /** The instant that decided it. */
  atMs: number;
  /** What else the lesson compares: the run's duration, or the number of refusals. */
  cost?: { amount: number; unit: string } | undefined;
}

/** Runs a variant many times, each with its own danger, least dangerous first. */
export function* strokesOf(lesson: Lesson, variant: Variant, runs: number): Generator<Stroke> {
  const names = Object.keys(lesson.story.danger);
  const dangers = Array.from({ length: runs }, (_, i) => {
    return { seed: i + 1, danger: drawDanger(lesson.story.danger, streams(i + 1)('danger')) };
  });
  dangers.sort(({ danger: one }, { danger: other }) => {
    const differing = names.find((name) => one[name] !== other[name]) ?? '';
    return (one[differing] ?? 0) - (other[differing] ?? 0);
  });
  for (const { seed, danger } of dangers) {
    const trace = play(lesson, choicesOf(lesson, variant, danger, seed));
    const ending = endingOf(lesson, trace);
    yield { seed, knobs: danger, danger: danger[names[0]!]!, ...ending, cost: costOf(lesson, trace) };
  }
}

function costOf({ story }: Lesson, trace: Trace): Stroke['cost'] {
  const { measured, unit = '' } = story.takes?.(trace) ?? {};
  return measured === undefined ? undefined : { amount: measured, unit };
}
