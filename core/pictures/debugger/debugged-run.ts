import type { Timeline } from '../timeline/timeline.ts';
import { indexWithMoments, keySteps, type NarratedIndex } from './moments.ts';
import type { CauseIndex } from '../stage/why.ts';
import type { Stage } from '../stage/stage.ts';
import type { Run } from '../stage/read/run.ts';
import { stageWithCauses } from '../stage/read/stage-of.ts';

/** What the debugger shows of a lesson, a text or an exercise. Plain data, since a worker or the build computes it. */
export interface DebuggedRun {
  stage: Stage;
  figure: Timeline;
  why: CauseIndex;
  keySteps: readonly number[];
  /** Only needed to add faults. */
  index?: NarratedIndex;
}

/** @param figure the timeline to show. */
export function debuggedRun(run: Run, figure: Timeline): Required<DebuggedRun> {
  const { stage, why } = stageWithCauses(run);
  const index = indexWithMoments(run.trace, figure);
  return { stage, figure, why, keySteps: keySteps(stage.steps, index.moments), index };
}
