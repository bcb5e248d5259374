import { groupBy } from '../../collections/group-by.ts';
import { counted } from '../../text/count.ts';
import type { Lane, Mark } from './timeline.ts';
import { type LanePosition, labelSize } from './plan.ts';
import { textWidth } from '../shapes/shape.ts';
import { type Canvas, cross, type Point, rect, type TextAnchor } from '../shapes/canvas.ts';
import { keepClear, type Sheet, write, mention, x } from './sheet.ts';

export function drawMarks(sheet: Sheet, place: LanePosition): void {
  const { lane, y, height } = place;
  if (lane.rows > 1) return;
  const middle = y + height / 2;
  const reach = reachOf(place);
  let freeX = 0;
  for (const mark of lane.marks) {
    if (mark.atMs > sheet.nowMs) continue;
    const half = Math.max(reach, 1);
    const at = Math.min(Math.max(x(sheet, mark.atMs), half, freeX), sheet.room.width - half);
    // The reader has to be able to count a few charges, however close together they are.
    if (mark.look === 'dot' && lane.counts !== undefined && lane.marks.length <= 5) freeX = at + 2 * reach + 1;
    drawMark(sheet, mark, [at, middle], reach, height);
    const tall = mark.look === 'tick' ? height : 2 * reach;
    sheet.taken.push({ x: at - reach, y: middle - tall / 2, width: 2 * reach, height: tall });
  }
}

/** Marks are small when a lane has many; a decisive one is not. */
function reachOf({ lane, height }: LanePosition): number {
  return lane.marks.length > 3 ? Math.min(4, height * 0.28) : Math.min(8, height * 0.45);
}

function drawMark(canvas: Canvas, { look, tone }: Mark, [at, middle]: Point, reach: number, height: number): void {
  const ink = tone === 'done' ? 'ink' : tone;
  const box = { x: at - reach, y: middle - reach, width: 2 * reach, height: 2 * reach };
  if (look === 'dot') rect(canvas, `fill halo ${tone}`, box, reach);
  else if (look === 'tick') rect(canvas, `fill ${tone}`, { x: at - 1, y: middle - height / 2, width: 2, height });
  else if (look === 'stop')
    rect(canvas, `fill ${ink}`, { x: at - reach / 4, y: middle - 1.5 * reach, width: reach / 2, height: 3 * reach });
  else cross(canvas, `line ${ink}${reach > 5 ? ' thick' : ''}`, [at, middle], reach);
}

/** Marks get labels if their lane has few of their kind. The others go to the legend. */
export function nameMarks(sheet: Sheet, place: LanePosition): void {
  const { lane } = place;
  const shown = lane.marks.filter(({ atMs }) => atMs <= sheet.nowMs);
  for (const same of groupBy(shown, (mark) => `${mark.look} ${mark.tone} ${mark.means ?? mark.says}`).values()) {
    const mark = same[0]!;
    const text = wordsOf(mark, lane);
    const isNoted = same.every(({ atMs }) => lane.notes?.some((note) => note.atMs === atMs));
    if (isNoted) continue;
    const isFew = same.length <= mostLabelled && lane.rows === 1;
    mention(sheet, {
      look: `${mark.look} ${mark.tone}`,
      text: mark.means ?? text,
      atMs: mark.atMs,
      isLabelled: isFew && same.map((each) => writeBesideMark(sheet, place, each, wordsOf(each, lane))).includes(true),
      draw: (canvas, box) => drawMark(canvas, mark, [box.x + box.width - 7, box.y + box.height / 2], 4.5, box.height),
    });
  }
}

const mostLabelled = 4;

const usualWords: Readonly<Record<Mark['look'], string>> = {
  dot: 'done',
  cross: 'crashes',
  stop: 'gives up',
  tick: 'a request',
};

function wordsOf({ says, look }: Mark, { counts }: Lane): string {
  const isCounted = counts !== undefined && (look === 'dot' || look === 'tick');
  return says ?? (isCounted ? counted(1, counts).replace('1', 'one') : usualWords[look]);
}

function writeBesideMark(sheet: Sheet, place: LanePosition, { atMs, look, tone }: Mark, text: string): boolean {
  const size = labelSize(sheet, place);
  const at = x(sheet, atMs);
  const spots: TextAnchor[] = [
    [at + reachOf(place) + 6, place.y + place.height / 2 + size * 0.36],
    [at, place.y - 5, 'middle'],
    [at - 1, place.y - 5],
    [at + 1, place.y - 5, 'end'],
    [at, place.y + place.height + size + 1, 'middle'],
    [at + 6, place.y - 5],
    [at - reachOf(place) - 10, place.y + place.height / 2 + size * 0.36, 'end'],
  ];
  // Ticks come in series, whose labels go on one line, and clear of the names.
  const isClear = ([, , anchor]: TextAnchor) =>
    !anchor || at - textWidth(text, size, true) / (anchor === 'end' ? 1 : 2) > sheet.plan.axis.left - 8;
  const box = write(sheet, [text], spots.slice(look === 'tick' ? 1 : 0).filter(isClear), {
    size,
    look: `strong halo ${tone === 'done' ? 'ink' : tone}`,
  });
  if (box) keepClear(sheet, box);
  return box !== undefined;
}
