/** What the page shows of a reader's code. The build makes it for the start and the edits, and the worker for anything else. */
import type { Figure } from '../../core/frame/figure/figure.ts';
import type { DebuggedRun } from '../../core/stage/debugged-run.ts';
import type { RunPlan } from '../../core/search/opponent.ts';
import type { ProgramSource } from '../../core/trace/record.ts';
import type { ExerciseTask } from '../../lessons/kit/exercise/exercise.ts';
import type { ExerciseVerdict } from '../../lessons/kit/exercise/judge.ts';

export interface CodeOutcome {
  verdict: ExerciseVerdict;
  /** Absent if the code couldn't run. */
  run?: { plan: RunPlan; figure: Figure; caption?: string | undefined } | undefined;
  debugged?: DebuggedRun | undefined;
}

export interface StagedOutcome extends CodeOutcome {
  debugged: DebuggedRun;
}

/** Both lists are in the order of `preparedSources`. */
export interface PreparedExercise {
  task: ExerciseTask;
  outcomes: readonly CodeOutcome[];
  stages: readonly (() => Promise<{ default: Omit<DebuggedRun, 'figure'> }>)[];
}

export function preparedSources({ start, edits }: ExerciseTask): ProgramSource[] {
  return [start, ...edits.map(({ source }) => ({ ...start, ...source }))];
}

/** @returns for each line of the text, whether the starting code lacks it. */
export function editedLines(text: string, start: string): boolean[] {
  const startLines = start.split('\n').map((line) => line.trim());
  return text.split('\n').map((line) => line.trim() !== '' && !startLines.includes(line.trim()));
}
