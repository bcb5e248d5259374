import type { Cells } from './timeline.ts';
import type { LanePosition } from './plan.ts';
import { type Box, px, type Shape } from '../shapes/shape.ts';
import { x, type Sheet } from './sheet.ts';

/** Rows of cells that fill up in reading order: each answer takes the next one. */
export function drawCells(sheet: Sheet, { lane, y, height }: LanePosition): void {
  if (!lane.cells || lane.cells.count === 0) return;
  const { left, right } = sheet.plan.axis;
  const { pitch, columns } = gridIn(right - left, height, lane.cells.count);
  sheet.shapes.push(...cellShapes(lane.cells, sheet.nowMs, { x: left, y, width: right - left, height }));
  sheet.bars.push({ x: x(sheet, sheet.plan.axis.fromMs), y, width: columns * pitch, height });
}

export function cellShapes(cells: Cells, nowMs: number, { x: left, y, width, height }: Box): Shape[] {
  const { pitch, columns } = gridIn(width, height, cells.count);
  // Rounded to a tenth of a pixel, so that a cell’s path is the same text at any position and compresses well.
  const paths = new Map<string, string>();
  for (const [look, from, to] of runsOf(cells, nowMs, columns)) {
    const part = look === 'pale harm' ? 0.7 : 0.85;
    const side = px(pitch * part);
    const inset = (pitch - side) / 2;
    const atX = px(left + (from % columns) * pitch + inset);
    const atY = px(y + Math.floor(from / columns) * pitch + inset);
    const cell = `h${side}v${side}h-${side}z`;
    const next = `m${pitch} 0${cell}`;
    paths.set(look, `${paths.get(look) ?? ''}M${atX} ${atY}${cell}${next.repeat(to - from - 1)}`);
  }
  return [...paths].map(([look, d]) => ({ is: 'path', look, d }));
}

/** @returns the largest square cells at which this many fit. */
function gridIn(width: number, height: number, count: number): { pitch: number; columns: number } {
  let pitch = Math.floor(Math.sqrt((width * height) / count) * 10) / 10;
  while (pitch > 0.1 && Math.floor(width / pitch) * Math.floor(height / pitch) < count) pitch = px(pitch - 0.1);
  return { pitch, columns: Math.max(1, Math.floor(width / pitch)) };
}

/** Runs of adjacent cells that look alike, as half-open ranges. */
function* runsOf(cells: Cells, nowMs: number, columns: number): Generator<[look: string, from: number, to: number]> {
  const looks = cellsAt(cells, nowMs);
  const lookOf = (at: number) => ({ '+': 'fill holds', '-': 'pale harm' })[looks[at] ?? ''] ?? 'band done';
  for (let from = 0, to = 1; from < cells.count; from = to++) {
    while (to < cells.count && to % columns !== 0 && lookOf(to) === lookOf(from)) to++;
    yield [lookOf(from), from, to];
  }
}

/** @returns a sign for each answer so far, in order of arrival: `+`, or `-` for an empty answer. */
export function cellsAt({ answers }: Cells, nowMs: number): string {
  return answers
    .filter(({ atMs }) => atMs <= nowMs)
    .map(({ got }) => got)
    .join('');
}
