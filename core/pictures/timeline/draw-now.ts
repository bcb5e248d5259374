import { nowText } from './axis.ts';
import { isInside, px, textWidth, touch } from '../shapes/shape.ts';
import { line, placeText, rect } from '../shapes/canvas.ts';
import { lanePosition, write, x, type Sheet } from './sheet.ts';

/** The playhead: the line that moves as the run plays, labelled with the time. */
export function drawNow(sheet: Sheet): void {
  const { showsNow, showsCursor } = sheet.room;
  if (!showsNow && !showsCursor) return;
  const at = x(sheet, sheet.nowMs);
  const { top, bottom, axis } = sheet.plan;
  line(sheet, 'line ink', [at, top - 10], [at, bottom]);
  if (showsNow) drawPill(sheet, nowText(sheet.nowMs, axis), at, top - 33);
  sheet.lines.push({ x: at - 3, y: top - 10, width: 6, height: bottom - top + 10 });
}

/** Draws at the first height with free space, shifted right if necessary. */
function drawPill(sheet: Sheet, text: string, at: number, ...heights: number[]): void {
  const width = textWidth(text, 14, true) + 24;
  const left = Math.min(Math.max(0, at - width / 2), sheet.room.width - width);
  const after = sheet.taken.map((box) => box.x + box.width + 4).filter((x) => x > left && x < at + width / 2);
  const lefts = [left, ...after.sort((a, b) => a - b)];
  const boxes = heights.flatMap((y) => lefts.map((x) => ({ x, y, width, height: 25 })));
  const space = { x: 0, y: 0, width: sheet.room.width, height: sheet.room.height };
  const box = boxes.find((box) => isInside(box, space) && !sheet.taken.some((other) => touch(box, other)));
  if (!box) return;
  rect(sheet, 'fill ink', box, 12.5);
  placeText(sheet, 'strong onpill', text, 14, [box.x + width / 2, box.y + 17.5, 'middle']);
  sheet.taken.push(box);
}

/** Outlines what is asked about, where it would appear. */
export function drawAhead(sheet: Sheet): void {
  const place = lanePosition(sheet, sheet.room.asks ?? '');
  if (!place) return;
  // A lane that is only a count is drawn above its position.
  const y = place.y - (place.height === 0 ? sheet.plan.stairs : 0);
  const height = place.y + place.height - y;
  // Cells have no time of their own, so a question about one covers them all.
  const [left, right] = [x(sheet, place.lane.cells ? sheet.plan.axis.fromMs : sheet.nowMs) + 2, sheet.plan.axis.right];
  if (right - left < 6) return;
  const box = { x: left, y: y + 0.75, width: right - left - 1, height: height - 1.5 };
  rect(sheet, 'dashed ink', box, 3);
  // A question mark is as large as its lane allows.
  const size = Math.max(14, Math.min(22, Math.floor((height - 2) / 1.42)));
  const spots = [[(left + right) / 2, y + height / 2 + size * 0.36, 'middle']] as const;
  const wording = { size, look: 'strong ink', isOnBar: true, isName: true, isBacked: true };
  write(sheet, ['?'], spots, wording);
  sheet.bars.push(box);
}

/** A handle, taller than its lane. */
export function drawGrip(sheet: Sheet): void {
  const { grip } = sheet.room;
  const place = grip && lanePosition(sheet, grip.lane);
  if (!place) return;
  const at = x(sheet, grip.atMs);
  const over = sheet.plan.isWide ? 7 : 4;
  const box = { x: px(at - 6), y: px(place.y - over), width: 12, height: px(place.height + 2 * over) };
  drawPill(sheet, grip.label, at, box.y - 14 - 2 * over, box.y + box.height + 3);
  rect(sheet, 'grip', box, 6);
  sheet.handle = box;
  sheet.taken.push(box);
}
