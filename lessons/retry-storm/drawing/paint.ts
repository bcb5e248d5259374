import type { StoryDrawing } from '../../../core/pictures/stage/paint/scene.ts';
import type { Stage } from '../../../core/pictures/stage/stage.ts';
import { hasCrowd, type StageCascade } from './data.ts';
import { drawCascade } from './draw-cascade.ts';
import { cascadeFrames } from './layout.ts';
import { layerFacts, pageFact } from './words.ts';

export default function paintCascade(_stage: Stage, cascade: StageCascade): StoryDrawing {
  return {
    columns: 'always',
    frames: (room) => cascadeFrames(cascade, room),
    draw: (scene, drawBoxes) => drawCascade(scene, cascade, drawBoxes),
    facts({ id, kind }, now, usual) {
      if (kind === 'card') return layerFacts(cascade, id, now);
      return id === cascade.callers && hasCrowd(cascade) ? [...usual(), pageFact(cascade, now)] : undefined;
    },
  };
}
