import { drawLeaseTerms } from './draw-lease-terms.ts';
import { drawLockRows } from './draw-lock-rows.ts';
import { drawOrders } from './draw-orders.ts';
import type { LockBoard } from './lock-board.ts';
import type { Scene } from './scene.ts';

export function drawLockBoard(scene: Scene, board: LockBoard): void {
  if (board.is === 'terms') drawLeaseTerms(scene, board);
  else if (board.is === 'rows') drawLockRows(scene, board);
  else drawOrders(scene, board);
}
