import type { DrawingBuilder } from '../../core/pictures/stage/read/drawing-builder.ts';
import type { DrawingName } from '../../lessons/drawing-builders.ts';

const builders: Record<DrawingName, () => Promise<{ default: DrawingBuilder }>> = {
  'cache-tiers': () => import('../../lessons/latency-aware-cache/drawing/build.ts'),
  cascade: () => import('../../lessons/retry-storm/drawing/build.ts'),
  dashboard: () => import('../../lessons/two-holders/drawing/build.ts'),
  doorway: () => import('../../lessons/timing-not-load/drawing/build.ts'),
  election: () => import('../../lessons/leader-election/drawing/build.ts'),
  ledger: () => import('../../core/pictures/drawings/ledger/build.ts'),
  'lock-board': () => import('../../core/pictures/drawings/lock-board/build.ts'),
  tickets: () => import('../../core/pictures/drawings/tickets/build.ts'),
  'two-replicas': () => import('../../lessons/clocks/drawing/build.ts'),
  'worker-pool': () => import('../../lessons/kazoo-retry/drawing/build.ts'),
};

/** Downloads one drawing's builder. Without a name, it downloads nothing. */
export async function loadBuilder(name: string | undefined): Promise<DrawingBuilder | undefined> {
  return name === undefined ? undefined : (await builders[name as DrawingName]()).default;
}
