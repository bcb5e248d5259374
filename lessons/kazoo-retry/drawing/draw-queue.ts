/** ZooKeeper's queue, the customers, and a thread from each waiting caller to its read. */
import { cross } from '../../../core/pictures/shapes/canvas.ts';
import { fitsIn, inset, type Scene } from '../../../core/pictures/stage/paint/scene.ts';
import { countCustomers, fatesAt, type QueuedRead, queueAt, type StageWorkerPool } from './data.ts';
import { panelOf, rowY, seatOf, seatRadius, slotOf, writeAcross } from './layout.ts';

function lookOf({ of, abandonedMs }: QueuedRead, atMs: number): string {
  if (atMs >= abandonedMs) return 'pale done';
  return of === 'customers' ? 'fill ink' : 'fill calls';
}

export function drawQueue(scene: Scene, pool: StageWorkerPool): void {
  const { pen, now } = scene;
  const panel = panelOf(scene, pool, 'zookeeper');
  pen.rect('box', inset(panel.frame, 0.75), 10);
  writeAcross(scene, panel, panel.headingY, 'strong ink', ['ZooKeeper'], 17);
  if (!panel.isSmall) writeAcross(scene, panel, panel.subheadingY, '', ['one read at a time', 'one at a time'], 13);
  const queue = queueAt(pool, now.atMs);
  for (const [place, read] of queue.entries()) {
    const { x, y, width, height } = slotOf(panel, place, queue.length);
    pen.bar(lookOf(read, now.atMs), x, y, width, height);
  }
  const { x, y, width, height } = panel.body;
  pen.line('wire', [x, y + height + 1], [x + width, y + height + 1]);
  const length = queue.length > 0 ? `${queue.length} queued` : 'idle';
  writeAcross(scene, panel, panel.footY[0], queue.length > 0 ? 'strong calls' : '', [length]);
  const abandoned = queue.filter(({ abandonedMs }) => now.atMs >= abandonedMs).length;
  if (abandoned > 0)
    writeAcross(scene, panel, panel.footY[1], '', [`${abandoned} abandoned`, `${abandoned} unused`], 14);
}

export function drawCustomers(scene: Scene, pool: StageWorkerPool): void {
  const { pen, now } = scene;
  const panel = panelOf(scene, pool, 'customers');
  pen.rect('box', inset(panel.frame, 0.75), 10);
  const size = fitsIn('Customers', panel.frame.width - 4, 17, true) ? 17 : 14;
  writeAcross(scene, panel, panel.headingY, 'strong ink', ['Customers'], size);
  const radius = seatRadius(panel);
  for (const index of pool.customers.keys()) pen.dot('trough', seatOf(panel, index), radius * 0.5);
  for (const [index, fate] of fatesAt(pool, now.atMs).entries()) {
    const [x, y] = seatOf(panel, index);
    pen.layer();
    if (fate === 'left') {
      pen.bar('fill harm', x - radius, y - radius, 2 * radius, 2 * radius);
      cross(scene, 'line round scored', [x, y], radius * 0.45);
    } else pen.dot(fate === 'served' ? 'fill holds' : 'fill calls', [x, y], radius);
    if (fate === 'served') pen.tick('line round scored', [x, y], radius * 0.5);
  }
  const left = countCustomers(pool, 'left', now.atMs);
  if (left === 0 || !panel.isSmall)
    writeAcross(scene, panel, panel.footY[0], 'holds', [`${countCustomers(pool, 'served', now.atMs)} served`]);
  if (left > 0) writeAcross(scene, panel, panel.footY[1], 'strong harm', [`${left} gave up`]);
}

export function drawThreads(scene: Scene, pool: StageWorkerPool): void {
  const { pen, now } = scene;
  const workers = panelOf(scene, pool, 'workers');
  const zookeeper = panelOf(scene, pool, 'zookeeper');
  const customers = panelOf(scene, pool, 'customers');
  const workersX = workers.frame.x + workers.frame.width;
  const queue = queueAt(pool, now.atMs);
  pen.layer();
  for (const [place, { of, index, abandonedMs }] of queue.entries()) {
    if (now.atMs >= abandonedMs) continue;
    const slot = slotOf(zookeeper, place, queue.length);
    const y = slot.y + slot.height / 2;
    if (of === 'workers') pen.line('line thinly calls o2', [workersX, rowY(workers, pool, index)], [slot.x, y]);
    else {
      const [seatX, seatY] = seatOf(customers, index);
      pen.line('line thinly ink o3', [slot.x + slot.width, y], [seatX - seatRadius(customers), seatY]);
    }
  }
}
