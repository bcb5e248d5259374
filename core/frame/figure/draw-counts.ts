import { counted, formatCount } from '../../text/count.ts';
import type { Lane } from './figure.ts';
import { smallest, type LanePosition } from './plan.ts';
import { px } from './shape.ts';
import { area, cross, line, type Point, rect, write, x, type Sheet, type TextAnchor } from './sheet.ts';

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

/** Labels the countdowns. Other labels between two lanes take priority. */
export function nameWedges(sheet: Sheet, { lane, y, height }: LanePosition): void {
  const size = height >= 24 && sheet.plan.isWide ? 14 : smallest;
  const below = y + height + sheet.plan.wedge * 1.4 + 14;
  for (const { fromMs, label, short } of lane.wedges) {
    if (fromMs >= sheet.nowMs) continue;
    const left = x(sheet, fromMs);
    // At its start, or else after an edge drawn there.
    const edge = sheet.lines.find((line) => line.x > left - 4 && line.x < left + 24);
    const spots = [left, ...(edge ? [edge.x + edge.width + 4] : [])].map((at) => [at, below] as const);
    write(sheet, [label, short], spots, { size, look: 'halo done' });
  }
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
    // A count beside it must not read as part of it.
    if (box) sheet.taken.push({ ...box, x: box.x - 8, width: box.width + 16 });
  }
  if (peak && peak.atMs <= sheet.nowMs) {
    const [at, above] = [x(sheet, peak.atMs), y + 16 - sheet.plan.stairs];
    const spots = (['middle', 'end', 'start'] as const).map((anchor): TextAnchor => [at, above, anchor]);
    write(sheet, [peak.label], spots, wording);
  }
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
    write(sheet, [counted(count, counts), formatCount(count)], spots, wording);
  });
}

/** The height of one step, shared with a neighbouring figure that counts the same thing, so that the two can be compared. */
function unitOf({ plan, room }: Sheet, { id, stairs, limit, counts }: Lane): number {
  const height = Math.max(0, plan.stairs - (room.isCard ? 4 : 24));
  const beside = room.beside?.lanes.find((lane) => lane.id === id && lane.counts === counts)?.stairs ?? [];
  return height / Math.max(1, limit?.count ?? 0, ...[...stairs, ...beside].map(({ count }) => count));
}

export function drawMarks(sheet: Sheet, { lane, y, height }: LanePosition): void {
  if (lane.rows > 1) return;
  const middle = y + height / 2;
  // Marks are small when a lane has many; a decisive one is not.
  const reach = lane.marks.length > 3 ? Math.min(4, height * 0.28) : Math.min(8, height * 0.45);
  let freeX = 0;
  for (const { atMs, look, tone } of lane.marks) {
    if (atMs > sheet.nowMs) continue;
    const half = Math.max(reach, 1);
    const at = Math.min(Math.max(x(sheet, atMs), half, freeX), sheet.room.width - half);
    // The reader has to be able to count a few charges, however close together they are.
    if (look === 'dot' && lane.counts !== undefined && lane.marks.length <= 5) freeX = at + 2 * reach + 1;
    const ink = tone === 'done' ? 'ink' : tone;
    const box = { x: at - reach, y: middle - reach, width: 2 * reach, height: 2 * reach };
    if (look === 'dot') rect(sheet, `fill halo ${tone}`, box, reach);
    else if (look === 'tick') rect(sheet, `fill ${tone}`, { x: at - 1, y, width: 2, height });
    else if (look === 'stop')
      rect(sheet, `fill ${ink}`, { x: at - reach / 4, y: middle - 1.5 * reach, width: reach / 2, height: 3 * reach });
    else cross(sheet, `line ${ink}${reach > 5 ? ' thick' : ''}`, [at, middle], reach);
    sheet.taken.push(box);
  }
}
