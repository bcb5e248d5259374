/** What a stage can have in place of the plain arrangement of boxes. */
import { closeUpFrames, closeUpOf } from './close-up.ts';
import { pathFrames, pathOf } from './plan-path.ts';
import type { DrawingPainter, StoryDrawing } from './scene.ts';
import type { Stage } from '../stage.ts';

/** An open run never leaves its thread, so its stage can bring a drawing along, and needs no painter. */
export interface DrawnStage extends Stage {
  ownDrawing?: StoryDrawing | undefined;
}

/** @throws if the stage has a drawing and its painter is missing. A builder removes things that plain boxes would need. */
export function drawingOf(stage: DrawnStage, painter: DrawingPainter | undefined): StoryDrawing | undefined {
  if (!stage.drawing) return stage.ownDrawing ?? builtInLayoutOf(stage);
  if (!painter) throw new Error(`this stage needs the painter of "${stage.drawing.name}"; pass painterOf(stage)`);
  return painter(stage, stage.drawing.data as never);
}

function builtInLayoutOf(stage: Stage): StoryDrawing | undefined {
  if (closeUpOf(stage)) {
    const frames: StoryDrawing['frames'] = (room) => closeUpFrames(stage, room);
    // The plain plan would find the column of two processes and their clients too full.
    return stage.boxes.filter(({ kind }) => kind === 'card').length > 1 ? { columns: 'always', frames } : { frames };
  }
  const path = pathOf(stage);
  return path && { columns: 'always', frames: (room) => pathFrames(path, room) };
}
