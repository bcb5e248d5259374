/** ZooKeeper under a pool of workers, and the client that shares it with them. */

import type { Box } from '../../../shapes/shape.ts';
import type { Point } from '../../../shapes/canvas.ts';
import { poolWords } from '../call-words.ts';
import { divide } from '../divide.ts';
import { drawCaption } from '../draw-caption.ts';
import { snake } from './draw-herd.ts';
import { wasteTone } from '../parts/work.ts';
import { markOf } from '../pen.ts';
import { roomsOf } from '../rooms.ts';
import { baseline, boxesOfKind, centreOf, frameOf, inset, isAlive, type Scene, writeFitting } from '../scene.ts';
import type { StageBox, StagePool, Status, ZooKeeperBox } from '../../stage.ts';
import { valueAt } from '../../track.ts';

/** The least number of places, so that the scale holds through a run. */
const places = 24;

/** The task list, where the workers' watches end, and the queue in which the neighbour's request waits with theirs. */
export function drawPool(scene: Scene, zookeeper: ZooKeeperBox, whole: StagePool): void {
  const { now } = scene;
  const pool = withoutTravelling(scene, whole);
  const { body, foot } = roomsOf(scene, zookeeper);
  const [list, hall] = pool.tasks ? listAndHall(scene, body) : [undefined, body];
  const words = poolWords(pool, now);
  if (list) drawTasks(scene, pool, list, words[0]!);
  if (!pool.queue) return;
  drawRequests(scene, pool, drawCaption(scene, hall, words.slice(-1), 'strong ink', true));
  const read = valueAt(pool.read ?? [], now);
  if (read && foot.height > 0) drawRead(scene, read, foot);
}

/** It also says whose mark that is. */
function drawRead(scene: Scene, { text, short, tone }: Status, room: Box): void {
  const { isTight, sizes } = scene.plan;
  const radius = isTight ? 8 : 10;
  const indent = 2 * radius + 7;
  const [, y] = centreOf(room);
  const { name } = neighbourOf(scene);
  drawNeighbour(scene, [room.x + radius + 2, y], radius, tone === 'harm');
  writeFitting(scene, [`${name}: ${text}`, `${name}: ${short}`, short], [room.x + indent, baseline(y, sizes.text)], {
    look: `strong ${tone}`,
    size: sizes.text,
    width: room.width - indent,
  });
}

function neighbourOf({ stage }: Scene): StageBox {
  return [...boxesOfKind(stage, 'card'), ...boxesOfKind(stage, 'panel')][0]!;
}

function listAndHall(scene: Scene, body: Box): Box[] {
  const { stage, plan } = scene;
  if (!plan.isAcross) return divide(body, [1, 1], 4);
  const [, level] = centreOf(frameOf(scene, boxesOfKind(stage, 'crowd')[0]!.id));
  const height = level - plan.lane + (plan.isTight ? 16 : 30) - body.y;
  return [
    { ...body, height },
    { ...body, y: body.y + height + 2, height: body.height - height - 2 },
  ];
}

/** A square for each task, which is green once claimed. One that came late has a label. */
function drawTasks(scene: Scene, pool: StagePool, list: Box, words: string): void {
  const { pen, now, plan } = scene;
  const [tasks = 0, claims = 0] = [pool.tasks, pool.claims].map((track) => valueAt(track ?? [], now));
  pen.rect('paper', list, 6);
  const shelf = inset(drawCaption(scene, list, [words], 'ink', true), 4, 3);
  const count = Math.max(1, ...pool.tasks!.map(([, , length]) => length));
  const { pitch, spot } = snake(shelf, count, plan.isTight ? 22 : 44);
  const half = pitch * 0.38;
  for (let nth = 0; nth < tasks; nth++) {
    const [x, y] = spot(nth);
    pen.bar(nth < claims ? 'ground holds' : 'ground waits', x - half, y - half, 2 * half, 2 * half);
  }
  const lateAt = valueAt(pool.added ?? [], now) ? tasks - 1 : -1;
  if (lateAt >= 0 && pitch >= 40) pen.text(lateAt < claims ? 'strong holds' : 'strong waits', spot(lateAt), 'new');
}

function drawRequests(scene: Scene, pool: StagePool, hall: Box): void {
  const { pen, now } = scene;
  const queue = valueAt(pool.queue ?? [], now) ?? '';
  const length = Math.max(places, queue.length);
  const { pitch, spot } = snake(hall, length, 34);
  pen.line(`channel o4 ${pitch >= 21 ? '' : 'slim'}`, ...Array.from({ length }, (_, nth) => spot(nth)));
  for (let nth = 0; nth < queue.length; nth++)
    if (queue[nth] === 'w') pen.dot('fill calls', spot(nth), Math.min(7, pitch * 0.3));
    else drawNeighbour(scene, spot(nth), Math.min(12, pitch * 0.5), queue[nth] === 'x');
}

function drawNeighbour(scene: Scene, at: Point, radius: number, hasTimedOut: boolean): void {
  const { pen, stage } = scene;
  pen.mark(markOf(stage, neighbourOf(scene).id), at, radius, hasTimedOut ? wasteTone(scene) : 'ink');
}

/** In continuous time, a request joins the queue when its flight ends. */
function withoutTravelling({ stage: { clock, flights = [] }, now }: Scene, pool: StagePool): StagePool {
  if (!clock || !pool.queue) return pool;
  const queue = valueAt(pool.queue, now) ?? '';
  const { length } = flights.filter((flight) => !flight.isReply && flight.to && isAlive(flight, now));
  return { ...pool, queue: [[0, 0, queue.slice(0, Math.max(0, queue.length - length))]] };
}
