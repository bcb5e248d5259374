import { drawCells } from './draw-cells.ts';
import { type Canvas, hatch, rect } from '../shapes/canvas.ts';
import { type Sheet, x } from './sheet.ts';
import type { Span } from './timeline.ts';
import { type LanePosition, thinPart } from './plan.ts';
import { type Box, px } from '../shapes/shape.ts';

export function drawSpans(sheet: Sheet, place: LanePosition): void {
  if (place.lane.cells) return drawCells(sheet, place);
  if (place.lane.rows > 1) return drawStack(sheet, place);
  for (const span of place.lane.spans) {
    if (span.fromMs >= sheet.nowMs || span.look === 'none') continue;
    const box = boxOf(sheet, place, span);
    if (span.look !== 'thin' || !isSpeck(span, box))
      drawSpan(sheet, span, box, sheet.room.explains, sheet.room.isCard ? 1.5 : 3);
    drawTears(sheet, span, box);
    sheet.bars.push(box);
  }
}

/** A timeline that explains itself draws a thin span as a bar, which can carry its label. */
export function isLine({ room }: Sheet, { look }: Span): boolean {
  return look === 'thin' && !room.explains;
}

/** Whether a timeline that explains itself shows only the beginning of a span. */
export function isGrowing({ room, nowMs, plan }: Sheet, { toMs }: Span): boolean {
  return room.explains === true && nowMs < Math.min(toMs, plan.axis.toMs);
}

/** A bar that has just begun already has this width, so that a still picture shows the change. */
const stubWidth = 9;

/** @returns a span's box in its lane, up to the current instant and without torn edges. */
export function boxOf(sheet: Sheet, { y, height }: LanePosition, span: Span): Box {
  const left = x(sheet, span.fromMs);
  const stubEnd = isGrowing(sheet, span) ? left + stubWidth : left;
  const right = Math.min(x(sheet, span.toMs), Math.max(x(sheet, sheet.nowMs), stubEnd));
  const thin = isLine(sheet, span) ? Math.max(3, height * thinPart) : height;
  const { from, to } = tearsOf(span, right - left);
  const width = Math.max(right - left - from - to, span.isTimed ? 3 : 0);
  return { x: left + from, y: y + (height - thin) / 2, width, height: thin };
}

const tear = 9;

/** @returns the width of its torn edges: zero if they would leave too little between them. */
function tearsOf({ isTorn = {} }: Span, width: number): { from: number; to: number } {
  const isLong = width > 3 * tear;
  return { from: isLong && isTorn.from ? tear : 0, to: isLong && isTorn.to ? tear : 0 };
}

/** Green is for a holder that is running, and right. */
export function toneOf({ look, tone, wrong }: Span): Span['tone'] {
  return tone === 'holds' && (wrong || look === 'hatched' || look === 'ghost') ? 'waits' : tone;
}

/** Slivers outside the box, the thinner one further away. */
function drawTears(sheet: Sheet, span: Span, { x: left, y, width, height }: Box): void {
  const { axis } = sheet.plan;
  for (const [out, wide] of [
    [2, 3],
    [7, 1.5],
  ] as const) {
    const sliver = (at: number) => rect(sheet, `pale ${toneOf(span)}`, { x: at, y, width: wide, height });
    if (span.isTorn?.from && left > axis.left) sliver(left - out - wide);
    if (span.isTorn?.to && left + width < axis.right) sliver(left + width + out);
  }
}

/** Whether a span is too short to be told from its neighbours' edges. One whose length is the point never is. */
export function isSpeck({ look, isTimed }: Span, { width }: Box): boolean {
  return !isTimed && width <= (look === 'thin' ? 5 : 4);
}

/** @param isLight for bars that carry their labels, which are hard to read on a full colour or on hatching. */
export function drawSpan(sheet: Canvas, span: Span, box: Box, isLight = false, radius = 2): void {
  const { look, wrong } = span;
  const tone = toneOf(span);
  const inner = { x: box.x + 0.75, y: box.y + 0.75, width: box.width - 1.5, height: box.height - 1.5 };
  if (look === 'ground') return rect(sheet, tone === 'done' ? 'paper' : `ground ${tone}`, inner, radius);
  // Among labelled bars, amber is kept for what may go wrong.
  if (look === 'thin' && isLight) return rect(sheet, `ground ${tone === 'waits' ? 'done' : tone}`, inner, radius);
  if (look === 'gap') return rect(sheet, `${span.isTimed ? 'hollow under ' : ''}dashed ${tone}`, inner, radius);
  if (isLight && (look === 'bar' || look === 'ghost'))
    return rect(sheet, `${wrong ? 'dashed' : 'line'} light ${tone}`, inner, radius);
  if (look === 'bar' && !wrong) return rect(sheet, `fill ${tone}`, box, radius);
  if (look === 'thin') return rect(sheet, `fill ${tone}`, box, radius);
  // A belief that has become false is hollow: there is nothing behind it any more.
  const isHollow = wrong === true || look === 'ghost';
  rect(sheet, `hollow ${wrong ? 'dashed' : isHollow ? '' : 'under'} ${tone}`, inner, radius);
  if (look !== 'bar') hatch(sheet, `hatch ${tone}${isHollow ? ' thinly' : ''}`, inner);
}

export function rowLookOf({ look, tone }: Span): string {
  return `${look === 'bar' ? 'fill' : 'pale'} ${tone}`;
}

/** One path for all rows that look alike: a stack has hundreds of stretches. */
function drawStack(sheet: Sheet, { lane, y, height }: LanePosition): void {
  const row = height / lane.rows;
  // Rows that are too thin for a gap meet on whole pixels: blurred edges would add up to stripes.
  const hasGaps = row > 2.5;
  const edge = (index: number) => (hasGaps ? y + index * row : Math.round(y + index * row));
  // Where each row has one short call, a hairline would hide its colour.
  const least = sheet.room.explains ? 2 : 0;
  const paths = new Map<string, string>();
  const add = (look: string, index: number, from: number, to: number, rows = 1) => {
    const top = edge(index);
    const high = hasGaps ? rows * row - 0.8 : Math.max(edge(index + rows) - top, least);
    if (high <= 0) return;
    paths.set(look, `${paths.get(look) ?? ''}M${px(from)} ${px(top)}H${px(to)}v${px(high)}H${px(from)}z`);
  };
  for (const span of lane.spans) {
    const { fromMs, toMs, look, row: index = 0, rows } = span;
    if (fromMs >= sheet.nowMs || look === 'none') continue;
    const [from, to] = [x(sheet, fromMs), x(sheet, Math.min(toMs, sheet.nowMs))];
    add(rowLookOf(span), index, from, to, rows);
  }
  for (const { atMs, tone, row: index = 0 } of lane.marks)
    if (atMs <= sheet.nowMs) add(`fill ${tone}`, index, x(sheet, atMs), x(sheet, atMs) + 1.5);
  for (const [look, d] of paths) sheet.shapes.push({ is: 'path', look, d });
  const left = x(sheet, Math.min(...lane.spans.map(({ fromMs }) => fromMs)));
  const right = x(sheet, Math.min(sheet.nowMs, Math.max(...lane.spans.map(({ toMs }) => toMs))));
  sheet.bars.push({ x: left, y, width: Math.max(0, right - left), height });
}
