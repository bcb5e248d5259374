/**
 * The service, under its queue. The bottom row has a place for each call that can be answered before its timeout. The rows above it
 * have ever smaller places, so that one scale shows both a queue of five and one of five hundred.
 */
import type { Point } from '../../../core/pictures/shapes/canvas.ts';
import type { Box } from '../../../core/pictures/shapes/shape.ts';
import { drawPlate } from '../../../core/pictures/stage/paint/draw-card.ts';
import { wasteTone } from '../../../core/pictures/stage/paint/parts/work.ts';
import {
  baseline,
  clamp,
  frameOf,
  inset,
  isAlive,
  type Scene,
  writeFitting,
} from '../../../core/pictures/stage/paint/scene.ts';
import type { PanelBox, PartOf } from '../../../core/pictures/stage/stage.ts';
import { hasHappened, valueAt } from '../../../core/pictures/stage/track.ts';
import { formatCount } from '../../../core/text/count.ts';
import { formatDuration } from '../../../core/text/duration.ts';
import { hasCrowd, outcomeAt, type StageCascade } from './data.ts';

/** Above the bottom row, there is room for this many rows before they get lower. */
const usualRows = 12;
/** The bottom row leaves the rest of the width to the timeout's label. */
const labelWidth = 84;

/** @param row counts from the one above the bottom row. */
const placesInRow = (row: number): number => 10 + 8 * row;

interface Pile {
  /** In the order in which the calls are served. */
  places: Box[];
  /** The top of the bottom row. */
  timeoutY: number;
}

/** @returns the level at which a new call lands. */
export function drawService(scene: Scene, cascade: StageCascade, panel: PanelBox): number {
  const { pen, now } = scene;
  const frame = frameOf(scene, panel.id);
  const slots = panel.parts.find((part) => part.is === 'slots')!;
  const inner = inset(frame, 7, 4);
  const footHeight = clamp(frame.height * 0.2, 20, 44);
  const foot = { ...inner, y: inner.y + inner.height - footHeight, height: footHeight };
  const room = { ...inner, y: inner.y + 3, height: Math.max(0, inner.height - footHeight - 4) };
  const count = valueAt(slots.queue!.length, now) ?? 0;
  const abandoned = valueAt(slots.queue!.abandoned ?? [], now) ?? 0;
  const { places, timeoutY } = pileOf(cascade, room, Math.max(count, cascade.waitingRoom ?? 0));
  const waste = wasteTone(scene);
  drawPlate(scene, panel, frame, false);
  for (const [index, { x, y, width, height }] of places.slice(0, hasCrowd(cascade) ? Infinity : count).entries())
    pen.bar(index < abandoned ? `fill ${waste}` : index < count ? 'fill calls' : 'trough', x, y, width, height);
  drawWorker(scene, panel, slots, foot);
  const surfaceY = places[count]?.y ?? places.at(-1)?.y ?? timeoutY;
  if (!hasCrowd(cascade)) return surfaceY;
  drawTimeout(scene, cascade, room, timeoutY);
  drawWait(scene, cascade, count, foot);
  if (cascade.waitingRoom !== undefined) drawCap(scene, cascade, { ...room, height: places.at(-1)!.y - room.y - 7 });
  return surfaceY;
}

/** @param count how many places it needs. The bottom row is always whole. */
function pileOf({ capacity, layers }: StageCascade, room: Box, count: number): Pile {
  const usualRate = Math.max(...capacity.map(([, , rate]) => rate));
  // One more call is with the worker.
  const inTime = clamp(Math.floor(((layers.at(-1)!.timeoutMs ?? Infinity) * usualRate) / 1000 + 1e-9) - 1, 0, 40);
  const frontHeight = clamp(room.height * 0.2, Math.min(room.height, 17), 36);
  const timeoutY = room.y + room.height - frontHeight;
  const places: Box[] = [];
  function addRow(y: number, height: number, width: number, across: number, used: number): void {
    const pitch = width / across;
    const joint = clamp(Math.min(pitch, height) * 0.15, 0.5, 3);
    for (let place = 0; place < used; place++)
      places.push({ x: room.x + place * pitch, y, width: pitch - joint, height: height - joint });
  }
  addRow(timeoutY + 3, frontHeight - 3, room.width - labelWidth, Math.max(inTime, 5), inTime);
  let rows = 0;
  for (let left = count - inTime; left > 0; rows++) left -= placesInRow(rows);
  const rowHeight = Math.max(0, timeoutY - 1 - room.y) / Math.max(usualRows, rows);
  for (let row = 0; row < rows; row++) {
    const across = placesInRow(row);
    addRow(
      timeoutY - 1 - (row + 1) * rowHeight,
      rowHeight,
      room.width,
      across,
      Math.min(across, count - places.length),
    );
  }
  return { places, timeoutY };
}

function drawTimeout({ pen }: Scene, { layers }: StageCascade, room: Box, y: number): void {
  const { timeoutMs } = layers.at(-1)!;
  if (timeoutMs === undefined) return;
  pen.line('dashed ink', [room.x, y], [room.x + room.width, y]);
  pen.text('ink', [room.x + room.width, y + 10], `timeout ${Number((timeoutMs / 1000).toFixed(1))} s`, 13, 'end');
}

const footSize = ({ width, height }: Box): number => (width > 300 && height > 28 ? 18 : 14);

/** How long a new call would take at the service's present speed. */
function drawWait(scene: Scene, { capacity, layers }: StageCascade, count: number, foot: Box): void {
  const waitMs = (1000 * (count + 1)) / (valueAt(capacity, scene.now) ?? Infinity);
  const wait = formatDuration(waitMs < 10_000 ? Math.round(waitMs / 50) * 50 : Math.round(waitMs / 1000) * 1000);
  const look = `strong ${waitMs > (layers.at(-1)!.timeoutMs ?? Infinity) ? wasteTone(scene) : 'ink'}`;
  const size = footSize(foot);
  const y = baseline(foot.y + foot.height / 2 + 1, size);
  writeFitting(scene, [`wait: ${wait}`, wait], [foot.x + foot.width, y, 'end'], {
    look,
    size,
    width: foot.width * 0.36,
  });
}

/** A lid on the queue, under a count of the calls that have found it full. */
function drawCap(scene: Scene, { leaves }: StageCascade, above: Box): void {
  const { pen, now } = scene;
  const lidY = above.y + above.height;
  const refused = leaves.flat().filter((call) => outcomeAt(call, now) === 'failed').length;
  pen.line('line heavy ink', [above.x, lidY], [above.x + above.width, lidY]);
  const words = refused > 0 ? `${formatCount(refused)} refused` : 'capped';
  if (above.height > 16) pen.text('strong ink', [above.x, lidY - 13], words, 14, 'start');
}

/** A ring that fills while the service works on a call, beside its health. */
function drawWorker(scene: Scene, { name, status }: PanelBox, { jobs }: PartOf<'slots'>, foot: Box): void {
  const { pen, now } = scene;
  const radius = foot.height * 0.32;
  const centre: Point = [foot.x + radius + 2, foot.y + foot.height / 2 + 1];
  const job = jobs.findLast(({ from }) => hasHappened(from, now));
  pen.layer();
  pen.dot('paper', centre, radius);
  if (job && isAlive(job, now)) {
    const { from, dueMs = Infinity, abandoned } = job;
    const tone = hasHappened(abandoned, now) ? wasteTone(scene) : 'calls';
    pen.arc(`fill ${tone}`, centre, radius, (now.atMs - from.atMs) / (dueMs - from.atMs), true);
  }
  const { text = 'healthy', tone = 'holds' } = valueAt(status, now) ?? {};
  const size = footSize(foot);
  const x = centre[0] + radius + 7;
  const lettering = { look: `strong ${tone}`, size, width: foot.x + foot.width * 0.58 - x };
  writeFitting(scene, [`${name} is ${text}`, `${name}: ${text}`], [x, baseline(centre[1], size)], lettering);
}
