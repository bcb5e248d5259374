import { drawTimelineNotes } from './draw-notes.ts';
import { tickText, ticksOf } from './axis.ts';
import { drawArrows, explainArrows, nameArrows } from './draw-arrows.ts';
import { drawBands, nameBands } from './draw-bands.ts';
import { drawFaults, nameFaults, nameNotes } from './draw-faults.ts';
import { drawMarks, nameMarks } from './draw-marks.ts';
import { drawStairs, drawWedges, nameStairs, nameWedges } from './draw-counts.ts';
import { drawHead, drawSettings } from './draw-head.ts';
import { drawAhead, drawGrip, drawNow } from './draw-now.ts';
import { drawSpans, isLine } from './draw-spans.ts';
import type { Timeline, Lane } from './timeline.ts';
import { drawLegend, type Legend, legendHeight, legendOf, withHeight } from '../shapes/legend.ts';
import { nameLeftOverSpans, nameSpans } from './name-spans.ts';
import { planOf, type Room } from './plan.ts';
import { type Shape, textWidth, pinned, smallest } from '../shapes/shape.ts';
import { line, placeText, textBox } from '../shapes/canvas.ts';
import { x, type Sheet } from './sheet.ts';

/**
 * @returns what to draw of a timeline at an instant, in a space of this size. It is laid out again for each size, never
 * scaled: bars and gaps shrink, type stays legible, and labels that don't fit are left out or go to the legend.
 */
export function shapesOf(timeline: Timeline, room: Room): Shape[] {
  if (room.explains) return explainedShapes(timeline, room, rememberedLegend(timeline, room));
  const { shapes } = sheetOf(timeline, room);
  return timeline.keepsNames ? pinned(shapes) : shapes;
}

/** Such a timeline goes into other people's pages, whose font may be wider than ours. @param room includes the legend. */
export function explainedShapes(timeline: Timeline, room: Room, legend: Legend): Shape[] {
  const height = room.height - legend.height;
  const sheet = sheetOf(timeline, { ...room, height, explains: true });
  drawLegend(sheet, legend, height, sheet.nowMs);
  return pinned(sheet.shapes);
}

/** @returns the legend for lanes of this size. It is that of the whole run, so that the lanes stay put as it plays. */
export function legendFor(timeline: Timeline, { width, height }: Room): Legend {
  return legendOf(sheetOf(timeline, { width, height, explains: true }).mentions, width);
}

/** The lanes keep at least this share of a room whose height is fixed. */
const leastLanesShare = 0.65;

const fittedLegends = new WeakMap<Timeline, Pick<Room, 'width' | 'height'> & { legend: Legend }>();

/** A timeline that plays is drawn at the same size many times. */
function rememberedLegend(timeline: Timeline, { width, height }: Room): Legend {
  const last = fittedLegends.get(timeline);
  const legend =
    last?.width === width && last.height === height ? last.legend : fittedLegend(timeline, { width, height });
  fittedLegends.set(timeline, { width, height, legend });
  return legend;
}

/**
 * The legend takes its height from the lanes, which may then have room for fewer labels.
 * @returns the lowest that is complete, or else the one that lacks the fewest entries.
 */
function fittedLegend(timeline: Timeline, { width, height }: Room): Legend {
  let best: Legend = { height: 0, entries: [] };
  let fewestMissing = Infinity;
  for (let rows = 0; fewestMissing > 0 && legendHeight(rows) <= (1 - leastLanesShare) * height; rows++) {
    const whole = legendFor(timeline, { width, height: height - legendHeight(rows) });
    const legend = withHeight(whole, legendHeight(rows));
    const missing = whole.entries.length - legend.entries.length;
    if (missing >= fewestMissing) continue;
    best = legend;
    fewestMissing = missing;
  }
  return best;
}

/** @returns the shapes of the lanes, with the areas that they occupy. */
export function sheetOf(timeline: Timeline, room: Room): Sheet {
  const plan = planOf(timeline, room);
  const nowMs = Math.min(room.nowMs ?? timeline.endMs, plan.axis.toMs);
  const places = plan.places.map((place) => ({ ...place, lane: hideAnswer(place.lane, room) }));
  const sheet: Sheet = {
    plan: { ...plan, places },
    room,
    nowMs,
    shapes: [],
    bars: [],
    lines: [],
    taken: [],
    mentions: [],
  };
  drawAxis(sheet, timeline);
  drawTimelineNotes(sheet, timeline);
  drawBands(sheet, timeline);
  for (const place of places) drawSpans(sheet, place);
  for (const place of places) for (const draw of [drawWedges, drawStairs, drawMarks]) draw(sheet, place);
  const arrows = drawArrows(sheet, timeline.arrows);
  drawAhead(sheet);
  if (room.isCard) return sheet;
  for (const place of places) drawFaults(sheet, place, timeline);
  drawNow(sheet);
  const heads = places.map((place) => drawHead(sheet, place));
  drawGrip(sheet);
  // Each label takes room from those that follow it.
  for (const place of places) for (const name of [nameFaults, nameNotes]) name(sheet, place, timeline);
  const spanLabels = places.flatMap((place) => nameSpans(sheet, place, timeline));
  for (const place of places) nameStairs(sheet, place);
  nameArrows(sheet, arrows);
  nameBands(sheet, timeline);
  if (room.explains) for (const place of places) nameMarks(sheet, place);
  for (const place of places) nameWedges(sheet, place);
  nameLeftOverSpans(sheet, spanLabels);
  if (room.explains) explainArrows(sheet, arrows);
  for (const head of heads) if (head) drawSettings(sheet, head);
  return sheet;
}

/** Hides the count that a question asks about. Stairs reveal theirs even without a label. */
function hideAnswer(lane: Lane, { asks }: Room): Lane {
  const { counts: _, ...uncounted } = lane;
  return lane.id === asks && lane.stairs.length === 0 ? uncounted : lane;
}

function drawAxis(sheet: Sheet, { startedAtMs, clockMs }: Timeline): void {
  const { axis, places, top, bottom } = sheet.plan;
  for (const { lane, y, height } of places)
    if (lane.rows === 1 && lane.spans.some((span) => span.look === 'none' || isLine(sheet, span)))
      line(sheet, 'hair', [axis.left, y + height / 2], [axis.right, y + height / 2]);
  if (sheet.room.isCard) return;
  const size = smallest;
  // An axis with times of day names the time zone once.
  const zone = startedAtMs === undefined ? '' : ' UTC';
  const widest = textWidth(`${tickText(axis.toMs, axis)}${zone}`, size);
  // A label at the edge moves inwards by half its width, which is more for a time of day.
  const ticks = ticksOf(
    axis,
    widest + (sheet.plan.isWide && !sheet.room.explains ? 50 : clockMs === undefined ? 20 : widest * 0.65),
  );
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
