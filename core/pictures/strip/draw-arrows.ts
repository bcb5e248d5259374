import type { Arrow } from '../timeline/timeline.ts';
import type { Box } from '../shapes/shape.ts';
import { cross, type Point } from '../shapes/canvas.ts';
import type { Pen } from '../stage/paint/pen.ts';
import { clamp } from '../stage/paint/scene.ts';
import { drawNote, noteBox } from './notes.ts';
import type { StripPlan, StripSheet } from './plan-strip.ts';

interface PlacedArrow {
  arrow: Arrow;
  from: Box;
  to: Box;
  sentAt: number;
  at: number;
}

/** More would hide the rows. */
const leastWidthPerArrow = 24;
const headReach = 4;

/** @returns the arrows that have been seen, between rows that are shown. */
export function arrowsOf({ strip: { arrows = [], seenMs }, rows, axis, x }: StripPlan): PlacedArrow[] {
  const boxOf = (id: string): Box | undefined => rows.find(({ row }) => row.id === id)?.box;
  const isCrowded = arrows.length * leastWidthPerArrow > axis.right - axis.left;
  return arrows.flatMap((arrow) => {
    const from = boxOf(arrow.from);
    const to = boxOf(arrow.to);
    const atMs = arrow.arrivedMs ?? arrow.sentMs;
    const isSeen = atMs >= axis.fromMs && atMs <= Math.min(seenMs, axis.toMs);
    if (!from || !to || !isSeen || (isCrowded && arrow.tone !== 'harm')) return [];
    return { arrow, from, to, sentAt: x(arrow.sentMs), at: x(atMs) };
  });
}

/** @returns for each arrow that passes through a strip of this height, where it does, from left to right. */
export function crossingsOf(arrows: readonly PlacedArrow[], { y, height }: Box): Point[] {
  return arrows.flatMap((placed): Point[] => {
    const { sentAt, at } = placed;
    const [start, end] = endsOf(placed);
    if (Math.max(start, end) + headReach < y || Math.min(start, end) - headReach > y + height) return [];
    const xs = [y, y + height].map((edge) => sentAt + (at - sentAt) * clamp((edge - start) / (end - start), 0, 1));
    return [[Math.min(...xs) - headReach, Math.max(...xs) + headReach]];
  });
}

/** @returns the heights at which it starts and ends. */
function endsOf({ from, to }: PlacedArrow): Point {
  return [from.y + from.height / 2, to.y > from.y ? to.y : to.y + to.height];
}

/** Each label stands beside its arrow, if there is a place where no other arrow could be meant. */
export function drawArrowLabels(sheet: StripSheet, arrows: readonly PlacedArrow[]): void {
  for (const placed of arrows) {
    const { label, short, tone } = placed.arrow;
    const others = arrows.filter((other) => other !== placed);
    const isClear = (box: Box): boolean =>
      crossingsOf(others, box).every(([left, right]) => right + 4 < box.x || left - 4 > box.x + box.width);
    for (const text of [label, short])
      if (text && drawNote(sheet, tone, text, placesBeside(placed, text).filter(isClear))) break;
  }
}

function placesBeside(placed: PlacedArrow, text: string): Box[] {
  const [start, end] = endsOf(placed);
  return [0, 0.85, 0.5].flatMap((share) => {
    const y = start + (end - start) * share;
    const [left, right] = crossingsOf([placed], noteBox(text, [0, y], 'start'))[0]!;
    return [noteBox(text, [right + 3, y], 'start'), noteBox(text, [left - 3, y], 'end')];
  });
}

/** It ends in a head, in a bar if it was refused, or in a cross if it was lost. */
export function drawArrow(pen: Pen, placed: PlacedArrow): void {
  const { arrow, from, to, sentAt, at } = placed;
  const { tone, refused, arrivedMs } = arrow;
  const direction = Math.sign(to.y - from.y);
  const [start, end] = endsOf(placed);
  pen.dot(`fill ${tone}`, [sentAt, start], Math.min(4, from.height / 5));
  pen.line(`line ${tone}`, [sentAt, start], [at, end]);
  if (arrivedMs === null) cross(pen, `line ${tone}`, [at, end], 4);
  else if (refused) pen.line(`line medium round ${tone}`, [at - 7, end], [at + 7, end]);
  else
    pen.polygon(
      `fill ${tone}`,
      [at - 5, end - 4 * direction],
      [at + 5, end - 4 * direction],
      [at, end + 3 * direction],
    );
}
