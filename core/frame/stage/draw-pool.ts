/** ZooKeeper under a pool of workers, and the client that shares it with them. */

import type { Box } from '../figure/shape.ts';
import { poolWords } from './call-words.ts';
import { drawCaption, winding } from './draw-work.ts';
import { markOf } from './pen.ts';
import { stack } from './plan-across.ts';
import { divide } from './plan.ts';
import { boxesOfKind, centreOf, isAlive, type Scene } from './scene.ts';
import type { PartOf, StagePool } from './stage.ts';
import { valueAt } from './track.ts';

/** The least number of places, so that the scale holds through a run. */
const places = 24;

/** A square for each task, which is green once claimed, and the queue. A neighbour's request bears its mark. */
export function drawPool(scene: Scene, whole: StagePool, room: Box): void {
  const pool = withoutTravelling(scene, whole);
  const { pen, now } = scene;
  if (!pool.tasks) return drawRequests(scene, pool, drawCaption(scene, room, poolWords(pool, now), 'ink', true));
  const rooms = scene.plan.isAcross ? stack(room, [1, 2.4], 4) : divide(room, [1, 1], 4);
  const [shelf, hall] = poolWords(pool, now).map((text, at) => drawCaption(scene, rooms[at]!, [text], 'ink', true));
  const [tasks = 0, claims = 0] = [pool.tasks, pool.claims].map((track) => valueAt(track ?? [], now));
  const count = Math.max(places, tasks);
  const grid = winding(shelf!, count, 20);
  for (let nth = 0; nth < tasks; nth++) {
    const [[x, y], half] = [grid.spot(count - 1 - nth), grid.pitch * 0.36];
    pen.bar(nth < claims ? 'ground holds' : 'solid ink', x - half, y - half, 2 * half, 2 * half);
  }
  if (hall) drawRequests(scene, pool, hall);
}

function drawRequests({ pen, now, stage }: Scene, pool: StagePool, hall: Box): void {
  const queue = valueAt(pool.queue ?? [], now) ?? '';
  const length = Math.max(places, queue.length);
  const { pitch, spot } = winding(hall, length, 34);
  pen.line(pitch >= 21 ? 'channel' : 'channel slim', ...Array.from({ length }, (_, nth) => spot(nth)));
  for (let nth = 0; nth < queue.length; nth++)
    if (queue[nth] === 'w') pen.dot('fill calls', spot(nth), Math.min(7, pitch * 0.3));
    else pen.mark(markOf(stage, boxesOfKind(stage, 'panel')[0]!.id), spot(nth), Math.min(12, pitch * 0.5));
}

/** In continuous time, a request joins the queue when its flight ends. */
function withoutTravelling({ stage: { clock, flights = [] }, now }: Scene, pool: StagePool): StagePool {
  if (!clock || !pool.queue) return pool;
  const queue = valueAt(pool.queue, now) ?? '';
  const { length } = flights.filter((flight) => !flight.isReply && flight.to && isAlive(flight, now));
  return { ...pool, queue: [[0, 0, queue.slice(0, Math.max(0, queue.length - length))]] };
}

export function drawOutcomes({ pen, now }: Scene, { latest }: PartOf<'outcomes'>, room: Box): void {
  const count = Math.max(1, Math.min(12, Math.floor(room.width / 19)));
  const signs = (valueAt(latest, now) ?? '').slice(-count);
  for (const [nth, cell] of divide(room, Array<number>(count).fill(1), 0).slice(0, signs.length).entries())
    if (signs[nth] === '+') pen.tick('line round holds', centreOf(cell), 5.5);
    else pen.diamond('fill harm', centreOf(cell), 6);
}
