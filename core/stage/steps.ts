import type { StageBox, StageStep } from '../frame/stage/stage.ts';
import type { StagedRun } from './roles.ts';

export function stageSteps(_run: StagedRun, boxes: readonly StageBox[]): StageStep[] {
  return [{ atMs: 0, seq: 0, text: 'The run starts.', focus: boxes[0]!.id, messages: [] }];
}
