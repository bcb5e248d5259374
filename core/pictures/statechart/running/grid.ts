/** Places the states of a chart on a grid, so that its arrows are short and straight, and cross nothing. */
import type { Point } from '../../shapes/canvas.ts';

export interface Grid {
  columns: number;
  rows: number;
}

/** An arrow, by the indexes of its states. */
export interface Link {
  from: number;
  to: number;
  /** How much it matters that it is straight. */
  weight: number;
}

export interface Placement {
  /** The column and row of each state. */
  cells: Point[];
  cost: number;
}

const costs = { column: 1, row: 1.4, diagonal: 0.4, backwards: 0.7, crossing: 5, blocked: 9, lateStart: 1.5 };
const beamWidth = 60;

/**
 * A beam search that adds one state at a time.
 *
 * @param count of the states, which are numbered in the order in which the machine reaches them.
 * @returns the best first.
 */
export function placementsOn({ columns, rows }: Grid, count: number, links: readonly Link[]): Placement[] {
  const all = Array.from({ length: columns * rows }, (_, i): Point => [i % columns, Math.floor(i / columns)]);
  let beam = all.map((cell) => ({ cells: [cell], cost: (cell[0] + cell[1]) * costs.lateStart }));
  for (let next = 1; next < count; next++) {
    const drawn = links.filter(({ from, to }) => Math.max(from, to) < next);
    const added = links.filter(({ from, to }) => Math.max(from, to) === next);
    const longer = beam.flatMap(({ cells, cost }) =>
      all
        .filter((cell) => !cells.includes(cell))
        .map((cell) => [...cells, cell])
        .map((more) => ({ cells: more, cost: cost + costOfLast(more, added, drawn) })),
    );
    beam = longer.sort((a, b) => a.cost - b.cost).slice(0, beamWidth);
  }
  return beam;
}

function costOfLast(cells: readonly Point[], added: readonly Link[], drawn: readonly Link[]): number {
  let cost = 0;
  for (const { from, to } of drawn) if (isBetween(cells.at(-1)!, cells[from]!, cells[to]!)) cost += costs.blocked;
  for (const { from, to, weight } of added) {
    const [a, b] = [cells[from]!, cells[to]!];
    const [dx, dy] = [b[0] - a[0], b[1] - a[1]];
    cost += weight * (Math.abs(dx) * costs.column + Math.abs(dy) * costs.row + (dx && dy ? costs.diagonal : 0));
    if (from < to && (dx < 0 || dy < 0)) cost += weight * costs.backwards;
    if (cells.some((cell) => isBetween(cell, a, b))) cost += costs.blocked;
    for (const other of drawn) if (cross(a, b, cells[other.from]!, cells[other.to]!)) cost += costs.crossing;
  }
  return cost;
}

/** Whether a cell is in the way from `a` to `b`. An arrow between neighbouring rows or columns runs in the gap between them. */
export function isBetween(cell: Point, a: Point, b: Point): boolean {
  return liesWithin(cell[0], a[0], b[0]) && liesWithin(cell[1], a[1], b[1]);
}

function liesWithin(value: number, a: number, b: number): boolean {
  return a === b ? value === a : (value - a) * (value - b) < 0;
}

/** Whether the lines `ab` and `cd` cross, other than at their ends. */
export function cross(a: Point, b: Point, c: Point, d: Point): boolean {
  return sideOf(c, a, b) * sideOf(d, a, b) < 0 && sideOf(a, c, d) * sideOf(b, c, d) < 0;
}

function sideOf(point: Point, a: Point, b: Point): number {
  return (b[0] - a[0]) * (point[1] - a[1]) - (b[1] - a[1]) * (point[0] - a[0]);
}
