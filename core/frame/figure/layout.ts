import { drawFigureNotes } from './draw-notes.ts';
import { tickText, ticksOf } from './axis.ts';
import { drawArrows, nameArrows } from './draw-arrows.ts';
import { drawBands, nameBands } from './draw-bands.ts';
import { drawMarks, drawStairs, drawWedges, nameStairs, nameWedges } from './draw-counts.ts';
import { drawHead } from './draw-head.ts';
import { drawAhead, drawGrip, drawNow } from './draw-now.ts';
import { drawSpans, nameSpans } from './draw-spans.ts';
import type { Figure, Lane } from './figure.ts';
import { planOf, smallest, type Room } from './plan.ts';
import { type Shape, textWidth, pinned } from './shape.ts';
import { line, placeText, textBox, x, type Sheet } from './sheet.ts';

/**
 * @returns what to draw of a figure at an instant, in a space of this size. It is laid out again for each size, never
 * scaled: bars and gaps shrink, type stays legible, and labels that don't fit are left out.
 */
export function shapesOf(figure: Figure, room: Room): Shape[] {
  const { shapes } = sheetOf(figure, room);
  return figure.keepsNames ? pinned(shapes) : shapes;
}

/** @returns the same shapes, with the areas that they occupy. */
export function sheetOf(figure: Figure, room: Room): Sheet {
  const plan = planOf(figure, room);
  const nowMs = Math.min(room.nowMs ?? figure.endMs, plan.axis.toMs);
  const places = plan.places.map((place) => ({ ...place, lane: hideAnswer(place.lane, room) }));
  const sheet: Sheet = { plan: { ...plan, places }, room, nowMs, shapes: [], bars: [], lines: [], taken: [] };
  drawAxis(sheet, figure);
  drawFigureNotes(sheet, figure);
  drawBands(sheet, figure);
  for (const place of places) drawSpans(sheet, place);
  for (const place of places) for (const draw of [drawWedges, drawStairs, drawMarks]) draw(sheet, place);
  const arrows = drawArrows(sheet, figure.arrows);
  drawAhead(sheet);
  if (!room.isCard) {
    drawNow(sheet);
    for (const place of places) drawHead(sheet, place);
    drawGrip(sheet);
    for (const place of places) for (const name of [nameSpans, nameStairs]) name(sheet, place, figure);
    nameArrows(sheet, arrows);
    nameBands(sheet, figure);
    for (const place of places) nameWedges(sheet, place);
  }
  return sheet;
}

/** Hides the count that a question asks about. Stairs reveal theirs even without a label. */
function hideAnswer(lane: Lane, { asks }: Room): Lane {
  const { counts: _, ...uncounted } = lane;
  return lane.id === asks && lane.stairs.length === 0 ? uncounted : lane;
}

function drawAxis(sheet: Sheet, { startedAtMs, clockMs }: Figure): void {
  const { axis, places, top, bottom } = sheet.plan;
  for (const { lane, y, height } of places)
    if (lane.rows === 1 && lane.spans.some(({ look }) => look === 'none' || look === 'thin'))
      line(sheet, 'hair', [axis.left, y + height / 2], [axis.right, y + height / 2]);
  if (sheet.room.isCard) return;
  const size = smallest;
  // An axis with times of day names the time zone once.
  const zone = startedAtMs === undefined ? '' : ' UTC';
  const widest = textWidth(`${tickText(axis.toMs, axis)}${zone}`, size);
  // A label at the edge moves inwards by half its width, which is more for a time of day.
  const ticks = ticksOf(axis, widest + (sheet.plan.isWide ? 50 : clockMs === undefined ? 20 : widest * 0.65));
  for (const atMs of ticks) {
    const at = x(sheet, atMs);
    line(sheet, 'hair', [at, top], [at, bottom]);
    const text = `${tickText(atMs, axis)}${atMs === ticks[0] ? zone : ''}`;
    const half = textWidth(text, size) / 2;
    const anchor = at + half > sheet.room.width ? 'end' : at - half < 0 ? 'start' : 'middle';
    const place = anchor === 'end' ? sheet.room.width : anchor === 'start' ? 0 : at;
    placeText(sheet, 'tick', text, size, [place, bottom + 16, anchor]);
    sheet.taken.push(textBox(text, place, bottom + 16, size, anchor, false));
  }
}
