import type { StoryDrawing } from '../../frame/stage/scene.ts';
import type { Stage } from '../../frame/stage/stage.ts';
import type { LockBoard } from './data.ts';
import { drawLeaseTerms } from './draw-lease-terms.ts';
import { drawLockRows } from './draw-lock-rows.ts';
import { drawOrders } from './draw-orders.ts';
import { lockBoardFrames } from './layout.ts';

export default function paintLockBoard(_stage: Stage, board: LockBoard): StoryDrawing {
  return {
    frames: (room) => lockBoardFrames(board, room),
    draw(scene, drawBoxes) {
      if (board.is === 'terms') drawLeaseTerms(scene, board, drawBoxes);
      else if (board.is === 'rows') drawLockRows(scene, board, drawBoxes);
      else drawOrders(scene, board, drawBoxes);
    },
    drawTraffic: null,
  };
}
