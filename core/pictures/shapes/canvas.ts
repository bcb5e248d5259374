import { type Box, px, type Shape, textWidth } from './shape.ts';

/** Anything that collects shapes. */
export interface Canvas {
  shapes: Shape[];
}

/** Something that is drawn, and its words. */
export interface Mention {
  /** The same for things that look alike. */
  look: string;
  text: string;
  /** What it has in common with others of its look: `the lock is held`, for `held by Ana` and `held by Bo`. */
  means?: string | undefined;
  /** When it first appears. */
  atMs: number;
  isLabelled: boolean;
  /** Draws a sample of it. A remark has none. */
  draw?: (canvas: Canvas, box: Box) => void;
}

export function rect(sheet: Canvas, look: string, { x, y, width, height }: Box, radius = 0): void {
  const size = { width: px(Math.max(0, width)), height: px(Math.max(0, height)) };
  const rounded = Math.max(0, Math.min(radius, px(width / 2)));
  sheet.shapes.push({ is: 'rect', look, x: px(x), y: px(y), ...size, radius: rounded });
}

export type Point = readonly [x: number, y: number];

export function line(sheet: Canvas, look: string, ...points: readonly Point[]): void {
  sheet.shapes.push({ is: 'path', look, d: `M${points.map(([x, y]) => `${px(x)} ${px(y)}`).join('L')}` });
}

export function area(sheet: Canvas, look: string, ...points: readonly Point[]): void {
  sheet.shapes.push({ is: 'path', look, d: `M${points.map(([x, y]) => `${px(x)} ${px(y)}`).join('L')}z` });
}

/** Places a text unconditionally, whatever else is there. */
export function placeText(sheet: Canvas, look: string, text: string, size: number, spot: TextAnchor): void {
  const [x, y, anchor = 'start'] = spot;
  sheet.shapes.push({ is: 'text', look, x: px(x), y: px(y), size, text, anchor });
}

/** A lost message, or a dead process. */
export function cross(sheet: Canvas, look: string, [x, y]: Point, reach: number): void {
  const [left, right, top, bottom] = [px(x - reach), px(x + reach), px(y - reach), px(y + reach)];
  sheet.shapes.push({ is: 'path', look, d: `M${left} ${top}L${right} ${bottom}M${left} ${bottom}L${right} ${top}` });
}

/** Slanting lines, cut off at the edges of the box; they stay in place while the box grows. */
export function hatch(sheet: Canvas, look: string, { x: left, y, width, height }: Box): void {
  const step = Math.max(5, Math.min(8, height / 2.5));
  let d = '';
  for (let foot = Math.floor((left - height) / step + 1) * step; foot < left + width; foot += step) {
    const [from, to] = [Math.max(foot, left), Math.min(foot + height, left + width)];
    if (to - from > 0.5) d += `M${px(from)} ${px(y + height - from + foot)}L${px(to)} ${px(y + height - to + foot)}`;
  }
  if (d !== '') sheet.shapes.push({ is: 'path', look, d });
}

/** A candidate position for a text: its baseline and anchor. */
export type TextAnchor = readonly [x: number, y: number, anchor?: 'start' | 'middle' | 'end'];

export function textBox(text: string, x: number, y: number, size: number, anchor: string, isBold: boolean): Box {
  const width = textWidth(text, size, isBold);
  const left = anchor === 'end' ? x - width : anchor === 'middle' ? x - width / 2 : x;
  return { x: left, y: y - size * 0.9, width, height: size * 1.25 };
}
