import type { DrawingPainter } from '../../core/pictures/stage/paint/scene.ts';
import type { DrawingName } from '../../lessons/drawing-builders.ts';

const painters: Record<DrawingName, () => Promise<{ default: DrawingPainter }>> = {
  'cache-tiers': () => import('../../lessons/latency-aware-cache/drawing/paint.ts'),
  cascade: () => import('../../lessons/retry-storm/drawing/paint.ts'),
  dashboard: () => import('../../lessons/two-holders/drawing/paint.ts'),
  doorway: () => import('../../lessons/timing-not-load/drawing/paint.ts'),
  election: () => import('../../lessons/leader-election/drawing/paint.ts'),
  ledger: () => import('../../core/pictures/drawings/ledger/paint.ts'),
  'lock-board': () => import('../../core/pictures/drawings/lock-board/paint.ts'),
  tickets: () => import('../../core/pictures/drawings/tickets/paint.ts'),
  'two-replicas': () => import('../../lessons/clocks/drawing/paint.ts'),
  'worker-pool': () => import('../../lessons/kazoo-retry/drawing/paint.ts'),
};

/** Downloads one drawing's painter. Without a name, it downloads nothing. */
export async function loadPainter(name: string | undefined): Promise<DrawingPainter | undefined> {
  return name === undefined ? undefined : (await painters[name as DrawingName]()).default;
}
