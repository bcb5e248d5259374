import type { Box } from '../../../core/pictures/shapes/shape.ts';
import type { Point } from '../../../core/pictures/shapes/canvas.ts';
import { drawLatencies } from '../../../core/pictures/stage/paint/parts/cache.ts';
import {
  baseline,
  drawTag,
  frameOf,
  inset,
  middleOf,
  type Scene,
  writeFitting,
} from '../../../core/pictures/stage/paint/scene.ts';
import { cachePartOf, isSkipping } from './bypass.ts';
import {
  countBy,
  countOf,
  type Fate,
  fatesAt,
  freshnessAt,
  hasHung,
  isHanging,
  patienceMs,
  queueAt,
  type StageTiers,
} from './data.ts';

/** The same in every run that fits, so that runs can be compared by eye. */
const places = { customers: 420, queue: 190 };

/** In a lower box, a third tally would leave no room for the marks. */
const lowestForThreeTallies = 180;

/** After a refusal, the database is said to be at its limit for this long, so that its label doesn't flicker. */
const refusalShownMs = 3000;

const tallyLooks: Record<Fate, string> = {
  served: 'holds',
  waiting: 'waits',
  late: 'strong harm',
  refused: 'strong ink',
};

const spacingOf = ({ plan }: Scene): { pad: number; line: number } =>
  plan.isTight ? { pad: 4, line: 15 } : { pad: 10, line: 19 };

/** Writes the first text that fits, centred in the frame. */
function write(scene: Scene, frame: Box, y: number, look: string, texts: string[], wideSize = 15): void {
  const size = scene.plan.isTight ? 13 : wideSize;
  const width = frame.width - (scene.plan.isTight ? 9 : 14);
  writeFitting(scene, texts, [middleOf(frame), baseline(y, size), 'middle'], { look, size, width });
}

/** Draws a box with its name and a line under it. @returns the room between those and `footLines` lines at its foot. */
function drawFrame(scene: Scene, frame: Box, look: string, names: string[], about: string[], footLines: number): Box {
  const { pad, line } = spacingOf(scene);
  scene.pen.rect(look, inset(frame, 0.75), 10);
  write(scene, frame, frame.y + pad + line / 2, 'strong ink', names, 17);
  if (about.length > 0) write(scene, frame, frame.y + pad + 1.5 * line, '', about, 14);
  const top = pad + line * (about.length > 0 ? 2 : 1) + 3;
  const height = Math.max(0, frame.height - top - footLines * line - pad - 3);
  return { x: frame.x + pad, y: frame.y + top, width: frame.width - 2 * pad, height };
}

function footY(scene: Scene, { y, height }: Box, linesBelow = 0): number {
  const { pad, line } = spacingOf(scene);
  return y + height - pad - (linesBelow + 0.5) * line;
}

interface Grid {
  pitch: number;
  height: number;
  centreOf: (index: number) => Point;
}

/** The largest square cells of which this many fit, centred across the room. Slightly smaller ones win if they fill every row. */
function gridOf(room: Box, count: number): Grid {
  const pitchWith = (across: number): number => Math.min(room.width / across, room.height / Math.ceil(count / across));
  const merit = (across: number): number => pitchWith(across) * (count % across === 0 ? 1.15 : 1);
  let columns = 1;
  for (let across = 2; across <= count; across++) if (merit(across) > merit(columns)) columns = across;
  const pitch = pitchWith(columns);
  const left = middleOf(room) - (columns * pitch) / 2;
  return {
    pitch,
    height: Math.ceil(count / columns) * pitch,
    centreOf: (index) => [
      left + pitch * ((index % columns) + 0.5),
      room.y + pitch * (Math.floor(index / columns) + 0.5),
    ],
  };
}

function drawFate({ pen }: Scene, fate: Fate, [x, y]: Point, pitch: number): void {
  if (fate === 'late') pen.bar('fill harm', x - pitch * 0.43, y - pitch * 0.43, pitch * 0.86, pitch * 0.86);
  else if (fate === 'refused') pen.diamond('fill ink', [x, y], pitch * 0.37);
  else pen.dot(fate === 'served' ? 'fill holds' : 'fill waits', [x, y], pitch * 0.36);
}

/** A mark for each customer, in the order in which they came. */
export function drawCustomers(scene: Scene, tiers: StageTiers): void {
  const { atMs } = scene.now;
  const frame = frameOf(scene, tiers.boxes.customers);
  const about = hasHung(tiers, atMs) ? ['since the hang', 'since hang'] : ['so far'];
  const hasRoomForWaiting = frame.height > lowestForThreeTallies;
  const room = drawFrame(scene, frame, 'box', ['Customers'], about, hasRoomForWaiting ? 3 : 2);
  const fates = fatesAt(tiers, atMs);
  const { pitch, centreOf } = gridOf(room, Math.max(places.customers, fates.length));
  for (const [index, fate] of fates.entries()) drawFate(scene, fate, centreOf(index), pitch);
  const served = countOf(fates, 'served');
  const late = countOf(fates, 'late');
  const refused = countOf(fates, 'refused');
  const waiting = countOf(fates, 'waiting');
  if (hasRoomForWaiting && late > 0 && refused > 0) drawTally(scene, frame, 2, 'refused', [`${refused} refused`]);
  else if (hasRoomForWaiting && waiting > 0 && !scene.plan.isTight)
    drawTally(scene, frame, 2, 'waiting', [`${waiting} waiting`]);
  drawTally(scene, frame, 1, 'served', [`${served} in time`]);
  if (late > 0) drawTally(scene, frame, 0, 'late', [`${late} over 1 s`, `${late} late`]);
  else if (refused > 0) drawTally(scene, frame, 0, 'refused', [`${refused} refused`]);
}

function drawTally(scene: Scene, frame: Box, linesBelow: number, fate: Fate, texts: string[]): void {
  const y = footY(scene, frame, linesBelow);
  const look = tallyLooks[fate];
  if (scene.plan.isTight) return write(scene, frame, y, look, texts);
  drawFate(scene, fate, [frame.x + 13, y], 12);
  writeFitting(scene, texts, [frame.x + 24, baseline(y, 15)], { look, size: 15, width: frame.width - 28 });
}

/** Its prices, under the store's latencies if it acts on them. */
export function drawCache(scene: Scene, tiers: StageTiers): void {
  const frame = frameOf(scene, tiers.boxes.cache);
  const lifetime = `${tiers.ttlMs / 1000} s`;
  const part = cachePartOf(scene.stage);
  const about = part?.bypass ? [] : [`keeps a price for ${lifetime}`, `TTL of ${lifetime}`, `${lifetime} each`];
  const room = drawFrame(scene, frame, 'lit', ['Local cache', 'Cache'], about, 1);
  const chartHeight = part?.bypass ? room.height * 0.62 : 0;
  if (part?.bypass) {
    const { line } = spacingOf(scene);
    drawLatencies(scene, part, part.bypass, { ...room, height: chartHeight - line - 3 });
    const legends = [`last ${part.windowSize} Redis lookups`, 'Redis lookups', 'lookups'];
    write(scene, frame, room.y + chartHeight - line / 2 - 3, '', legends, 14);
  }
  const tiles = freshnessAt(tiers, scene.now.atMs);
  drawTiles(scene, tiles, { ...room, y: room.y + chartHeight, height: room.height - chartHeight });
  const cached = tiles.filter(Boolean).length;
  const share = `${cached} of ${tiles.length}`;
  const look = cached * 2 > tiles.length ? 'strong holds' : 'strong waits';
  write(scene, frame, footY(scene, frame), look, [`${share} prices`, share]);
}

/** A tile for each price, which drains as its lifetime runs out. */
function drawTiles(scene: Scene, tiles: readonly number[], room: Box): void {
  const { pen, plan } = scene;
  const { pitch, height, centreOf } = gridOf(room, tiles.length);
  const side = pitch * 0.84;
  const down = (room.height - height) / 2;
  const squares = tiles.map((left, index) => {
    const [x, y] = centreOf(index);
    return { left, x: x - side / 2, y: y - side / 2 + down };
  });
  // An outline would fill a small tile.
  const empty = side < 12 ? 'trough' : 'wire thinly';
  for (const { left, x, y } of squares) pen.bar(left > 0 ? 'under holds' : empty, x, y, side, side);
  for (const { left, x, y } of squares) pen.bar('fill holds', x, y + side * (1 - left), side, side * left);
  if (!tiles.some(Boolean))
    drawTag(scene, 'Empty', 'waits', [middleOf(room), room.y + room.height / 2, 'middle'], plan.isTight ? 13 : 17);
}

export function drawStore(scene: Scene, tiers: StageTiers): void {
  const { pen, now, stage } = scene;
  const frame = frameOf(scene, tiers.boxes.store);
  const hangs = isHanging(tiers, now.atMs);
  const room = drawFrame(scene, frame, hangs ? 'ailing doubtful' : 'box', ['Redis'], [], 0);
  const y = room.y + room.height / 2;
  if (hangs) {
    const seconds = Math.round((now.atMs - tiers.hang!.fromMs) / 1000);
    pen.rect('line thick dotted doubtful', inset(frame, 1), 10);
    write(scene, frame, y, 'strong doubtful', [`hung ${scene.plan.isTight ? '' : 'for '}${seconds} s`], 17);
  } else if (isSkipping(stage, now)) {
    const { line } = spacingOf(scene);
    write(scene, frame, y - line / 2, 'strong holds', ['healthy'], 17);
    write(scene, frame, y + line / 2, 'strong waits', ['but never asked', 'never asked']);
  } else write(scene, frame, y, 'strong holds', ['healthy'], 17);
}

/** A mark for each query in its line. */
export function drawSource(scene: Scene, tiers: StageTiers): void {
  const { atMs } = scene.now;
  const frame = frameOf(scene, tiers.boxes.source);
  const rate = `${Number(tiers.capacity.toFixed(1))}/s`;
  const room = drawFrame(scene, frame, 'box', ['Database'], [`can answer ${rate}`, `up to ${rate}`], 1);
  const fates = queueAt(tiers, atMs).map(({ fromMs }): Fate => (atMs - fromMs > patienceMs ? 'late' : 'waiting'));
  const { pitch, centreOf } = gridOf(room, Math.max(places.queue, fates.length));
  for (const [index, fate] of fates.entries()) drawFate(scene, fate, centreOf(index), pitch);
  const y = footY(scene, frame);
  const line = `${fates.length} queued`;
  const hasJustRefused = countBy(tiers.refusalsMs, atMs) > countBy(tiers.refusalsMs, atMs - refusalShownMs);
  if (fates.includes('late')) write(scene, frame, y, 'strong harm', [line], 17);
  else if (atMs < (tiers.queriesMs[0] ?? Infinity)) write(scene, frame, y, '', ['stands by']);
  else if (fates.length > tiers.capacity) write(scene, frame, y, 'strong waits', [line]);
  else if (hasJustRefused) write(scene, frame, y, 'strong waits', ['at the limit', 'full']);
  else write(scene, frame, y, 'strong holds', ['keeps up']);
}
