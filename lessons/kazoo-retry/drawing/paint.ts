import type { StoryDrawing } from '../../../core/pictures/stage/paint/scene.ts';
import type { Stage } from '../../../core/pictures/stage/stage.ts';
import { countCustomers, countWorkers, queueAt, type StageWorkerPool } from './data.ts';
import { drawCustomers, drawQueue, drawThreads } from './draw-queue.ts';
import { drawWorkers } from './draw-workers.ts';
import { framesOf } from './layout.ts';

export default function paintPool(stage: Stage, pool: StageWorkerPool): StoryDrawing {
  const { workers, zookeeper, customers } = pool.boxes;
  const painters = { [workers]: drawWorkers, [zookeeper]: drawQueue, [customers]: drawCustomers };
  return {
    columns: 'always',
    frames: (room) => framesOf(pool, room),
    draw(scene, drawBoxes) {
      drawBoxes(stage.boxes, (own, { id }) => painters[id]?.(own, pool));
      drawThreads(scene, pool);
    },
    drawTraffic: null,
    facts: ({ id }, { atMs }) => factsOf(pool, id, atMs),
  };
}

function factsOf(pool: StageWorkerPool, id: string, atMs: number): string[] {
  if (id === pool.boxes.zookeeper) return [`${queueAt(pool, atMs).length} queued`];
  if (id === pool.boxes.customers)
    return [`${countCustomers(pool, 'served', atMs)} served`, `${countCustomers(pool, 'left', atMs)} gave up`];
  return [
    `${countWorkers(pool, 'works', atMs)} working`,
    `${countWorkers(pool, 'waits', atMs)} waiting`,
    `${countWorkers(pool, 'backs off', atMs)} backing off`,
  ];
}
