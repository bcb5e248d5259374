/** The wall: what its limit counts, and the line that waits at it. */
import type { Box } from '../../../core/pictures/shapes/shape.ts';
import { cross, type Point } from '../../../core/pictures/shapes/canvas.ts';
import { drawCaption } from '../../../core/pictures/stage/paint/draw-caption.ts';
import { polar } from '../../../core/pictures/stage/paint/pen.ts';
import {
  baseline,
  centreOf,
  frameOf,
  inset,
  middleOf,
  type Scene,
  writeFitting,
} from '../../../core/pictures/stage/paint/scene.ts';
import { valueAt } from '../../../core/pictures/stage/track.ts';
import { doorwayId, type DoorwayLimit, hasLine, type StageDoorway } from './data.ts';
import { wallParts } from './layout.ts';
import { countIn, holderAt, limitNames, limitWords, lineWords, phasesAt } from './words.ts';

type Limit<Is extends DoorwayLimit['is']> = DoorwayLimit & { is: Is };

/** A larger quota has several calls to a cell. */
const mostCells = 300;

export function drawDoorway(scene: Scene, doorway: StageDoorway): void {
  const { pen, plan, now } = scene;
  const { limit } = doorway;
  const { lintel, opening, sill } = wallParts(frameOf(scene, doorwayId), doorway);
  const { head, name: size, padding } = plan.sizes;
  const middle = middleOf(lintel);
  const whole = { ...lintel, height: sill.y + sill.height - lintel.y };
  pen.rect(limit.is === 'none' ? 'dashed o2' : 'box', inset(whole, 0.75), 10);
  const lettering = { look: 'strong ink', size, width: lintel.width - 12 };
  writeFitting(scene, limitNames(limit), [middle, baseline(lintel.y + head / 2 + 2, size), 'middle'], lettering);
  const isLined = hasLine(doorway);
  const captioned = drawCaption(scene, isLined ? inset(lintel, 2) : inset(sill, 2, 6), limitWords(limit, now), 'ink');
  const above = isLined ? captioned : inset(lintel, 2);
  const room = inset({ ...above, y: above.y + head, height: above.height - head }, padding - 4, 1);
  if (limit.is === 'none') return;
  if (limit.is === 'quota') drawQuota(scene, limit, room);
  if (limit.is === 'pace') drawPace(scene, limit, room);
  if (limit.is === 'local') drawLocalLimits(scene, limit, room);
  if (limit.is === 'shared') drawPermits(scene, limit, room);
  if (!isLined) return;

  const phases = phasesAt(doorway, now);
  const waiting = countIn(phases, 'in-line');
  const words = waiting > 0 || !plan.isTight ? lineWords(phases) : [];
  const line = drawCaption(scene, inset(sill, 2, 4), words, waiting > 0 ? 'strong waits' : '');
  const { pitch, spots } = gridIn(inset({ ...line, y: line.y + 3 }, padding - 4, 3), phases.length, 10);
  for (const [place, spot] of spots.entries())
    pen.dot(place < waiting ? 'fill waits' : 'trough', spot, pitch * (place < waiting ? 0.38 : 0.13));
  if (waiting > 0) pen.line('line thick dotted waits', [middle, opening.y + 2], [middle, sill.y]);
}

/** Square cells, row by row, centred in the room. */
function gridIn(room: Box, count: number, mostColumns: number): { pitch: number; spots: Point[] } {
  const columns = Math.min(count, mostColumns);
  const rows = Math.ceil(count / columns);
  const pitch = Math.max(0, Math.min(room.width / columns, room.height / rows));
  const [x, y] = centreOf(room);
  const spotOf = (_: unknown, cell: number): Point => [
    x + ((cell % columns) - (columns - 1) / 2) * pitch,
    y + (Math.floor(cell / columns) - (rows - 1) / 2) * pitch,
  ];
  return { pitch, spots: Array.from({ length: count }, spotOf) };
}

/** A cell for each call. They are whole rows with lines across, which is far less to paint. */
function drawQuota({ pen, now }: Scene, { quota, used }: Limit<'quota'>, room: Box): void {
  const cells = Math.min(quota, mostCells);
  const filled = ((valueAt(used, now) ?? 0) * cells) / quota;
  const columns = Math.min(cells, 25);
  const rows = Math.ceil(cells / columns);
  const pitch = Math.min(room.width / columns, room.height / rows);
  const { x, y } = inset(room, (room.width - columns * pitch) / 2, (room.height - rows * pitch) / 2);
  for (let row = 0; row < rows; row++) {
    const widthOf = (count: number): number => pitch * Math.min(columns, count - row * columns);
    pen.bar('trough', x, y + row * pitch, widthOf(cells), pitch - 1);
    pen.bar('fill calls', x, y + row * pitch, widthOf(filled), pitch - 1);
  }
  for (let column = 1; column < columns; column++) pen.bar('box', x + column * pitch - 0.5, y, 1, rows * pitch);
}

/** A clock whose hand goes round once a second, and lets a call in at each mark. */
function drawPace({ pen, now }: Scene, { intervalMs, passedMs }: Limit<'pace'>, room: Box): void {
  const centre = centreOf(room);
  const radius = Math.min(room.width, room.height) * 0.42;
  const marks = Math.ceil(1000 / intervalMs);
  const latest = passedMs.findLastIndex((atMs) => atMs <= now.atMs);
  const since = Math.min(1, (now.atMs - (passedMs[latest] ?? -Infinity)) / intervalMs);
  pen.dot('paper', centre, radius);
  pen.line('line round ink', centre, polar(centre, radius * 0.7, (latest + since) / marks));
  pen.layer();
  for (let mark = 0; mark < marks; mark++) {
    const isLit = since < 1 && mark === latest % marks;
    pen.dot(isLit ? 'fill calls' : 'ground calls', polar(centre, radius, mark / marks), radius * 0.17);
  }
}

function drawLocalLimits({ pen, now }: Scene, { permits, used }: Limit<'local'>, room: Box): void {
  const { pitch, spots } = gridIn(room, used.length, 10);
  const side = pitch * 0.8;
  for (const [member, [x, y]] of spots.entries()) {
    const level = (side * (valueAt(used[member]!, now) ?? 0)) / permits;
    pen.bar('trough', x - side / 2, y - side / 2, side, side);
    pen.bar('fill calls', x - side / 2, y + side / 2 - level, side, level);
  }
}

/** A padlock for each permit. That of a dead holder is black and crossed. */
function drawPermits(scene: Scene, { permits }: Limit<'shared'>, room: Box): void {
  const { pen, now } = scene;
  const { pitch, spots } = gridIn(room, permits.length, 10);
  const half = Math.min(pitch * 0.42, room.height * 0.3);
  for (const [permit, [x, y]] of spots.entries()) {
    const holder = holderAt(permits[permit]!, now);
    const isOrphaned = now.atMs >= (holder?.diedMs ?? Infinity);
    const tone = isOrphaned ? 'ink' : 'holds';
    const shackle = { x: x - half * 0.55, y: y - half * 1.3, width: half * 1.1, height: half * 1.8 };
    const body = { x: x - half, y: y - half * 0.4, width: 2 * half, height: half * 1.7 };
    pen.rect(holder ? `line ${tone}` : 'wire', shackle, half * 0.55);
    pen.rect(holder ? `fill ${tone}` : 'paper', body, half * 0.3);
    if (isOrphaned) cross(scene, 'line round scored', centreOf(body), half * 0.42);
  }
}
