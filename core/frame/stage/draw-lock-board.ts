import { drawLeaseTerms } from './draw-lease-terms.ts';
import type { LockBoard } from './lock-board.ts';
import type { Scene } from './scene.ts';

export function drawLockBoard(scene: Scene, board: LockBoard): void {
  drawLeaseTerms(scene, board);
}
