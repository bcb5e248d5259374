import type { Stage } from '../frame/stage/stage.ts';
import { boxesOf } from './boxes.ts';
import { thinBoxes } from './boxes/thin.ts';
import { stageMachines } from './machines.ts';
import type { StagedRun } from './roles.ts';
import { stageSteps } from './steps.ts';

/** @returns the stage of any run: simulated or recorded, of a lesson or of a text. */
export function stageOf(run: StagedRun): Stage {
  const { boxes, wires } = boxesOf(run);
  const steps = stageSteps(run, boxes);
  thinBoxes(boxes, steps);
  return { boxes, wires, steps, machines: stageMachines(run, boxes) };
}
