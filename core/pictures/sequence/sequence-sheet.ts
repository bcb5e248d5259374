import type { Box } from '../shapes/shape.ts';
import { type Canvas, rect } from '../shapes/canvas.ts';
import { clamp } from '../stage/paint/scene.ts';

/** A sequence diagram under construction, from the top down. Its own shapes are the front layer. */
export interface SequenceSheet extends Canvas {
  /** The room beside the times. */
  left: number;
  right: number;
  /** By column id, from left to right. */
  lifelines: ReadonlyMap<string, number>;
  /** Patches that interrupt lifelines. They lie under the tints, so they don't show as holes in one. */
  masks: Canvas;
  tints: Canvas;
  /** How far the bars of the current row extend from a lifeline. */
  reach: (column: string, side: Direction) => number;
  y: number;
}

/** Leftwards or rightwards. */
export type Direction = -1 | 1;

export interface RowSides {
  left: number;
  right: number;
}

/** Where a row has been drawn. Its `anchor` is the height of its arrow, or of its note's middle. */
export interface RowExtent extends RowSides {
  anchor: number;
}

export interface RowPlace {
  top: number;
  anchor: number;
  bottom: number;
  /** Where a bar begins that starts just before this row, and where one ends that stops just after it. */
  barsFrom: number;
  barsTo: number;
}

/** Between a text and a lifeline or a bar. */
export const clearance = 6;

/** @returns the free room beside a lifeline in the current row, up to the next one or to the edge. */
export function laneOf(sheet: SequenceSheet, column: string, side: Direction): RowSides {
  const ids = [...sheet.lifelines.keys()];
  const edgeOf = (id: string, towards: Direction): number =>
    sheet.lifelines.get(id)! + towards * (sheet.reach(id, towards) + clearance);
  const next = ids[ids.indexOf(column) + side];
  return side > 0
    ? { left: edgeOf(column, 1), right: next === undefined ? sheet.right - 2 : edgeOf(next, -1) }
    : { left: next === undefined ? sheet.left + 2 : edgeOf(next, 1), right: edgeOf(column, -1) };
}

/** @returns all the room of a row. */
export function insideOf({ left, right }: SequenceSheet): RowSides {
  return { left: left + 2, right: right - 2 };
}

export function widthOf({ left, right }: RowSides): number {
  return right - left;
}

/** @returns the left edge of something that is centred on `x` as far as the sides allow. */
export function leftWithin({ left, right }: RowSides, x: number, width: number): number {
  return clamp(x - width / 2, left, right - width);
}

/** Interrupts whatever runs down through a box. A bar is cut across its whole width, or not at all. */
export function mask(sheet: SequenceSheet, box: Box): void {
  let left = box.x - 2;
  let right = box.x + box.width + 2;
  for (const [id, x] of sheet.lifelines) {
    const from = x - sheet.reach(id, -1) - 1;
    const to = x + sheet.reach(id, 1) + 1;
    if (to < left || right < from) continue;
    left = Math.min(left, from);
    right = Math.max(right, to);
  }
  rect(sheet.masks, 'backdrop', { ...box, x: left, width: right - left });
}
