import { drawCells } from './draw-cells.ts';
import { drawNumber, hatch, line, type Point, rect, type Sheet, type TextAnchor, write, x } from './sheet.ts';
import type { Figure, Span } from './figure.ts';
import { type LanePosition, smallest, thinPart } from './plan.ts';
import { type Box, px, textWidth, touch } from './shape.ts';

export function drawSpans(sheet: Sheet, place: LanePosition): void {
  if (place.lane.cells) return drawCells(sheet, place);
  if (place.lane.rows > 1) return drawStack(sheet, place);
  for (const span of place.lane.spans) {
    if (span.fromMs >= sheet.nowMs || span.look === 'none') continue;
    const box = boxOf(sheet, place, span);
    drawSpan(sheet, span, box);
    drawTears(sheet, span, box);
    sheet.bars.push(box);
  }
}

/** @returns a span's box in its lane, up to the current instant and without torn edges. */
function boxOf(sheet: Sheet, { y, height }: LanePosition, span: Span): Box {
  const [left, right] = [x(sheet, span.fromMs), x(sheet, Math.min(span.toMs, sheet.nowMs))];
  const thin = span.look === 'thin' ? Math.max(3, height * thinPart) : height;
  const { from, to } = tearsOf(span, right - left);
  return { x: left + from, y: y + (height - thin) / 2, width: right - left - from - to, height: thin };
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

function drawSpan(sheet: Sheet, span: Span, box: Box): void {
  const [{ look, wrong }, tone] = [span, toneOf(span)];
  const radius = sheet.room.isCard ? 1.5 : 3;
  const inner = { x: box.x + 0.75, y: box.y + 0.75, width: box.width - 1.5, height: box.height - 1.5 };
  if (look === 'ground') return rect(sheet, tone === 'done' ? 'paper' : `ground ${tone}`, inner, radius);
  if (look === 'gap') return rect(sheet, `dashed ${tone}`, inner, radius);
  if (look === 'bar' && !wrong) return rect(sheet, `fill ${tone}`, box, radius);
  // A very short wait would only be a speck.
  if (look === 'thin') return box.width > 5 ? rect(sheet, `fill ${tone}`, box, radius) : undefined;
  // A belief that has become false is hollow: there is nothing behind it any more.
  const isHollow = wrong === true || look === 'ghost';
  rect(sheet, `hollow ${wrong ? 'dashed' : isHollow ? '' : 'under'} ${tone}`, inner, radius);
  if (look !== 'bar') hatch(sheet, `hatch ${tone}${isHollow ? ' thinly' : ''}`, inner);
}

/** One path for all rows that look alike: a stack has hundreds of stretches. */
function drawStack(sheet: Sheet, { lane, y, height }: LanePosition): void {
  const row = height / lane.rows;
  // Rows that are too thin for a gap meet on whole pixels: blurred edges would add up to stripes.
  const hasGaps = row > 2.5;
  const edge = (index: number) => (hasGaps ? y + index * row : Math.round(y + index * row));
  const paths = new Map<string, string>();
  const add = (look: string, index: number, from: number, to: number, rows = 1) => {
    const top = edge(index);
    const high = hasGaps ? rows * row - 0.8 : edge(index + rows) - top;
    if (high <= 0) return;
    paths.set(look, `${paths.get(look) ?? ''}M${px(from)} ${px(top)}H${px(to)}v${px(high)}H${px(from)}z`);
  };
  for (const { fromMs, toMs, look, tone, row: index = 0, rows } of lane.spans) {
    if (fromMs >= sheet.nowMs || look === 'none') continue;
    const [from, to] = [x(sheet, fromMs), x(sheet, Math.min(toMs, sheet.nowMs))];
    add(`${look === 'bar' ? 'fill' : 'pale'} ${tone}`, index, from, to, rows);
  }
  for (const { atMs, tone, row: index = 0 } of lane.marks)
    if (atMs <= sheet.nowMs) add(`fill ${tone}`, index, x(sheet, atMs), x(sheet, atMs) + 1.5);
  for (const [look, d] of paths) sheet.shapes.push({ is: 'path', look, d });
  const left = x(sheet, Math.min(...lane.spans.map(({ fromMs }) => fromMs)));
  const right = x(sheet, Math.min(sheet.nowMs, Math.max(...lane.spans.map(({ toMs }) => toMs))));
  sheet.bars.push({ x: left, y, width: Math.max(0, right - left), height });
}

/** Notes go above the lane. If the opening note doesn't fit, the closing one is left out too. */
function drawNotes(sheet: Sheet, { lane, y }: LanePosition, size: number): void {
  for (const { atMs, text, short } of lane.notes ?? []) {
    if (atMs > sheet.nowMs) continue;
    const at = x(sheet, atMs);
    // The longer label yields to its neighbours.
    const next = [
      ...lane.spans.flatMap(({ label, fromMs }) => (label ? [fromMs] : [])),
      ...lane.notes!.map((note) => note.atMs),
    ];
    const nextMs = Math.min(...next.filter((ms) => ms > atMs));
    const isRoomy = short === undefined || at + 5 + textWidth(text, size, true) + size < x(sheet, nextMs);
    const style = { size, look: 'strong halo ink', isName: true };
    const box = write(sheet, [isRoomy ? text : short], [[at + 5, y - 5]], style);
    if (!box) return;
    // Leave a gap, so that the next label doesn't read as part of this one.
    sheet.taken.push({ ...box, width: box.width + size / 2 });
    line(sheet, 'line ink', [at, y - size], [at, y]);
  }
}

/** Labels go on stored values, and above beliefs. */
export function nameSpans(sheet: Sheet, place: LanePosition, { keepsNames }: Figure): void {
  if (place.lane.rows > 1) return nameRows(sheet, place);
  const size = place.height >= 24 && sheet.plan.isWide ? 14 : smallest;
  drawNotes(sheet, place, size);
  const { spans } = place.lane;
  // Where not all labels fit, those of harm stay.
  for (const span of [...spans.filter(isHarm), ...spans.filter((span) => !isHarm(span))]) {
    if (span.fromMs >= sheet.nowMs || span.look === 'none') continue;
    const box = boxOf(sheet, place, span);
    const base = box.y + box.height / 2 + size * 0.36;
    const tone = span.tone === 'done' ? 'ink' : toneOf(span);
    if (span.look === 'ground' || span.look === 'ghost') {
      const on = { ...box, x: box.x + 4, width: box.width - 8 };
      // At the beginning, clear of a mark there, or else after an arrow that crosses it.
      const crossing = sheet.lines.filter((line) => touch(line, on)).map((line) => line.x + line.width + 4);
      const isMarked = place.lane.marks.some(({ atMs }) => Math.abs(x(sheet, atMs) - box.x) < 8);
      const first = isMarked ? [box.x + 14, box.x + 8] : [box.x + 8];
      const spots = [...first, ...crossing.sort((a, b) => a - b)].map((at) => [at, base] as const);
      const look = `${span.look === 'ghost' ? 'halo onhatch ' : ''}${tone}`;
      const text = write(sheet, [span.label, span.short], spots, { size, look, within: on, isOnBar: true });
      const after = text ? text.x + text.width + 16 : box.x + 14;
      if (span.number !== undefined) drawNumber(sheet, span.number, [[after, box.y + box.height / 2]], [], box);
    } else if (!nameAbove(sheet, span, [box.x, place.y - 6], box.width, size) && keepsNames) {
      // A long name has taken the room above the bar.
      if (span.look === 'hatched' && !span.wrong)
        write(sheet, [span.label, span.short], [[box.x + 8, base]], {
          size,
          look: 'ink',
          within: box,
          isOnBar: true,
          isBacked: true,
        });
    }
  }
}

function isHarm({ tone }: Span): boolean {
  return tone === 'harm';
}

/** In a narrow figure, labels share a line with the lane's name, and must not run into it or into each other. */
function afterGap({ plan, taken }: Sheet, [left, y]: Point): number {
  if (plan.isWide) return left;
  const before = taken.filter((box) => box.y < y - 4 && y - 4 < box.y + box.height && box.x + box.width <= left);
  // A long name needs more, since a fallback font may be wider than measured.
  return Math.max(left, ...before.map((box) => box.x + box.width + 5 + 0.15 * box.width));
}

function nameAbove(sheet: Sheet, span: Span, [left, y]: Point, width: number, size: number): boolean {
  const wording = { size, look: span.wrong ? 'strong halo ink' : 'halo done' };
  const spots = [left, left + 12].map((at): TextAnchor => [afterGap(sheet, [at, y]), y]);
  const text = span.short ?? span.label ?? '';
  // In a narrow figure, a long lane name may cover the start of the span but leave room further on.
  const name = sheet.taken.find((box) => box.x < 4 && touch(box, { x: left, y: y - 4, width: 1, height: 1 }));
  const afterName = name && !sheet.plan.isWide ? afterGap(sheet, [name.x + name.width, y]) : Infinity;
  if (afterName + textWidth(text, size, span.wrong) < left + width) spots.push([afterName, y]);
  if (write(sheet, [span.label, span.short], spots, wording)) return true;
  // Harm is named even if that takes crossing a line, or moving in from the edge.
  const last = sheet.room.width - 1.2 * textWidth(text, size, span.wrong) - 1;
  return isHarm(span) && !!write(sheet, [text], [[Math.min(left, last), y]], { ...wording, isName: true });
}

/** In a stack, a label appears once, on the rows with the most room for it: `waiting too long`. */
function nameRows(sheet: Sheet, place: LanePosition): void {
  const size = sheet.plan.isWide ? 14 : smallest;
  const row = place.height / place.lane.rows;
  const count = Math.ceil((size * 1.5) / row);
  const named = place.lane.spans.filter(({ label }) => label !== undefined);
  const roomiest = new Map<string, { box: Box; span: Span }>();
  for (const [i, span] of named.entries()) {
    const { label = '', row: first = 0 } = span;
    const group = named.slice(i, i + count).filter((span, at) => span.label === label && span.row === first + at);
    if (group.length < count) continue;
    const left = x(sheet, Math.max(...group.map(({ fromMs }) => fromMs)));
    const right = x(sheet, Math.min(...group.map(({ toMs }) => toMs)));
    const box = { x: left, y: place.y + first * row, width: right - left, height: count * row };
    if (box.width > (roomiest.get(label)?.box.width ?? 0)) roomiest.set(label, { box, span });
  }
  for (const [label, { box, span }] of roomiest) {
    // The label stays put as the run plays, and appears only once there are rows under all of it.
    const within = { ...box, width: Math.min(box.width, x(sheet, sheet.nowMs) - box.x) };
    const look = span.look === 'bar' ? `strong onrows ${span.tone}` : 'strong ink';
    write(sheet, [label], [[box.x + 8, box.y + box.height / 2 + size * 0.36]], { size, look, within, isOnBar: true });
  }
}
