/** All painters, for Node. A page loads only the one that it needs, with `web/stage/load-painter.ts`. */
import type { DrawingPainter } from '../core/pictures/stage/paint/scene.ts';
import type { DrawingData, DrawingName } from './drawing-builders.ts';
import cacheTiers from './latency-aware-cache/drawing/paint.ts';
import cascade from './retry-storm/drawing/paint.ts';
import dashboard from './two-holders/drawing/paint.ts';
import doorway from './timing-not-load/drawing/paint.ts';
import election from './leader-election/drawing/paint.ts';
import ledger from '../core/pictures/drawings/ledger/paint.ts';
import lockBoard from '../core/pictures/drawings/lock-board/paint.ts';
import tickets from '../core/pictures/drawings/tickets/paint.ts';
import twoReplicas from './clocks/drawing/paint.ts';
import workerPool from './kazoo-retry/drawing/paint.ts';

const painters: { [Name in DrawingName]: DrawingPainter<DrawingData<Name>> } = {
  'cache-tiers': cacheTiers,
  cascade,
  dashboard,
  doorway,
  election,
  ledger,
  'lock-board': lockBoard,
  tickets,
  'two-replicas': twoReplicas,
  'worker-pool': workerPool,
};

/** Takes a stage or a scene. @throws {RangeError} if its drawing has no row. */
export function painterOf({ drawing }: { drawing?: { name: string } } = {}): DrawingPainter | undefined {
  if (!drawing) return undefined;
  if (Object.hasOwn(painters, drawing.name)) return painters[drawing.name as DrawingName];
  throw new RangeError(`The drawing "${drawing.name}" needs a row in lessons/drawing-painters.ts`);
}
