import { counted } from '../../text/count.ts';
import type { Lane } from './timeline.ts';
import { labelSize, type LanePosition } from './plan.ts';
import { type Box, px, smallest } from '../shapes/shape.ts';
import { area, line, type Canvas, type Point, rect, type TextAnchor } from '../shapes/canvas.ts';
import { keepClear, spotsAlong, write, mention, x, type Sheet } from './sheet.ts';

/** A countdown under the lane that others wait for: a wedge that narrows to nothing. */
export function drawWedges(sheet: Sheet, { lane, y, height }: LanePosition): void {
  const thick = sheet.plan.wedge;
  const top = y + height + thick * 0.4;
  for (const { fromMs, toMs, stoppedMs = toMs } of lane.wedges) {
    if (fromMs >= sheet.nowMs) continue;
    const [seenMs, untilMs] = [Math.max(fromMs, sheet.plan.axis.fromMs), Math.min(stoppedMs, sheet.nowMs)];
    const foot = (atMs: number) => top + (thick * (toMs - atMs)) / (toMs - fromMs);
    const [from, to] = [x(sheet, seenMs), x(sheet, untilMs)];
    area(sheet, 'wedge', [from, top], [from, foot(seenMs)], [to, foot(untilMs)], [to, top]);
    sheet.taken.push({ x: from, y: top, width: to - from, height: thick });
  }
}

/** Labels the countdowns, and what happens at the end of one that runs out. */
export function nameWedges(sheet: Sheet, place: LanePosition): void {
  const size = labelSize(sheet, place);
  const foot = place.y + place.height;
  const below = foot + sheet.plan.wedge * 1.4 + 13;
  for (const { fromMs, toMs, stoppedMs = toMs, label, short, ending } of place.lane.wedges) {
    if (fromMs >= sheet.nowMs) continue;
    const left = x(sheet, fromMs);
    const right = x(sheet, Math.min(stoppedMs, sheet.nowMs));
    if (ending && stoppedMs === toMs && toMs <= sheet.nowMs)
      nameEnding(sheet, ending, [right, foot], below, size, toMs);
    const isLabelled = write(sheet, [label, short], spotsAlong(sheet, [left, below], left, right), {
      size,
      look: 'halo done',
    });
    mention(sheet, { look: 'wedge', text: label, atMs: fromMs, isLabelled: !!isLabelled, draw: drawWedgeSample });
  }
}

function drawWedgeSample(canvas: Canvas, { x: left, y, width, height }: Box): void {
  area(canvas, 'wedge', [left, y + 2], [left, y + height], [left + width, y + 2]);
}

/** A flag that hangs from the tip of the wedge. */
function nameEnding(sheet: Sheet, text: string, [at, foot]: Point, base: number, size: number, atMs: number): void {
  const spots: TextAnchor[] = [
    [at + 6, base],
    [at - 6, base, 'end'],
  ];
  const box = write(sheet, [text], spots, { size, look: 'strong halo ink' });
  if (box) keepClear(sheet, box);
  if (box || sheet.room.explains) drawPin(sheet, at, foot, box ? base + 2 - foot : 10);
  const draw = (canvas: Canvas, sample: Box) => drawPin(canvas, sample.x + sample.width - 7, sample.y, 10);
  mention(sheet, { look: 'ending', text, atMs, isLabelled: !!box, draw });
}

function drawPin(canvas: Canvas, at: number, top: number, height: number): void {
  line(canvas, 'line ink', [at, top], [at, top + height]);
  rect(canvas, 'fill ink', { x: at - 3.5, y: top + 1, width: 7, height: 7 }, 3.5);
}

/** A count above its lane, and the threshold line at which something happens. */
export function drawStairs(sheet: Sheet, { lane, y }: LanePosition): void {
  const unit = unitOf(sheet, lane);
  const foot = y - 3;
  if (lane.limit) {
    const { left, right } = sheet.plan.axis;
    let height = foot - lane.limit.count * unit;
    const corners = (lane.limit.changes ?? []).flatMap(({ atMs, count }): Point[] => {
      if (atMs > sheet.nowMs || x(sheet, atMs) > right) return [];
      const [at, before] = [Math.max(left, x(sheet, atMs)), height];
      height = foot - count * unit;
      return [
        [at, before],
        [at, height],
      ];
    });
    line(sheet, 'dashed ink', [left, foot - lane.limit.count * unit], ...corners, [right, height]);
    if (corners.length === 0) sheet.lines.push({ x: left, y: height, width: right - left, height: 1 });
  }
  let d = '';
  lane.stairs.forEach(({ atMs, count }, i) => {
    const untilMs = Math.min(lane.stairs[i + 1]?.atMs ?? Infinity, sheet.nowMs);
    // A count that starts again the moment it reaches the threshold would never be seen to reach it.
    const isPeak = atMs === untilMs && lane.stairs[i + 1]?.atMs === atMs && count >= (lane.limit?.count ?? Infinity);
    if (count === 0 || (atMs >= untilMs && !isPeak)) return;
    const right = x(sheet, untilMs);
    const left = isPeak ? Math.max(sheet.plan.axis.left, right - 5) : x(sheet, atMs);
    d += `M${px(left)} ${px(foot)}V${px(foot - count * unit)}H${px(right)}V${px(foot)}z`;
    sheet.taken.push({ x: left, y: foot - count * unit, width: right - left, height: count * unit });
  });
  if (d !== '') sheet.shapes.push({ is: 'path', look: 'wedge', d });
}

/** Labels the threshold and, if the lane names what it counts, each flight of stairs that reaches it or is still rising. */
export function nameStairs(sheet: Sheet, { lane, y }: LanePosition): void {
  const { stairs, limit, counts, peak } = lane;
  const unit = unitOf(sheet, lane);
  const wording = { size: smallest, look: 'halo done' };
  if (limit) {
    const { left, right } = sheet.plan.axis;
    const above = y - 8 - limit.count * unit;
    const spots: TextAnchor[] = [
      [left + 2, above],
      [right - 2, above, 'end'],
    ];
    const box = write(sheet, [limit.label], spots, wording);
    if (box) keepClear(sheet, box);
  }
  if (peak && peak.atMs <= sheet.nowMs) {
    const [at, above] = [x(sheet, peak.atMs), y + 16 - sheet.plan.stairs];
    const spots = (['middle', 'end', 'start'] as const).map((anchor): TextAnchor => [at, above, anchor]);
    write(sheet, [peak.label], spots, wording);
  }
  const rising = stairs.find(({ atMs, count }) => count > 0 && atMs <= sheet.nowMs);
  const draw = (canvas: Canvas, box: Box) => rect(canvas, 'wedge', box);
  if (rising)
    mention(sheet, { look: 'stairs', text: lane.stairsAre ?? '', atMs: rising.atMs, isLabelled: false, draw });
  if (counts === undefined) return;
  stairs.forEach(({ atMs, count }, i) => {
    const next = stairs[i + 1];
    const isGoing = !next || next.atMs > sheet.nowMs;
    const isOver = next !== undefined && next.count < count && count >= (limit?.count ?? 0);
    if (count === 0 || atMs > sheet.nowMs || !(isGoing || isOver)) return;
    const above = y - 8 - count * unit;
    const spots: TextAnchor[] = [[x(sheet, atMs) - 5, above, 'end']];
    // The space above stairs without a threshold is free.
    if (!limit) spots.push([x(sheet, atMs) + 2, above]);
    // The threshold's label already has that number.
    if (count !== limit?.count) write(sheet, [counted(count, counts)], spots, wording);
  });
}

/** The height of one step, shared with a neighbouring timeline that counts the same thing, so that the two can be compared. */
function unitOf({ plan, room }: Sheet, { id, stairs, limit, counts }: Lane): number {
  const height = Math.max(0, plan.stairs - (room.isCard ? 4 : 24));
  const beside = room.beside?.lanes.find((lane) => lane.id === id && lane.counts === counts)?.stairs ?? [];
  return height / Math.max(1, limit?.count ?? 0, ...[...stairs, ...beside].map(({ count }) => count));
}
