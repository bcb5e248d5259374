/** Fits a flat chart into a room. It tries several grids and wordings, and keeps the one that reads best. */
import { memoizeRecent } from '../../../collections/memoize-recent.ts';
import { type Box, textWidth, wrapLines } from '../../shapes/shape.ts';
import type { Point } from '../../shapes/canvas.ts';
import { arrowKey, wordsBeneathName } from '../chart.ts';
import { type Grid, isBetween, placementsOn } from './grid.ts';
import { type ChartGeometry, grown, placeLabels } from './labels.ts';
import type { ChartOutline } from './outline.ts';
import { chartText } from './text.ts';

export interface FlatLayout extends ChartGeometry {
  wording: Wording;
  /** How many arrows have no room for their words while the others show theirs. */
  unlabelled: number;
  cost: number;
}

/** One way to write all states, and the size of a box that holds any of them. */
interface Wording {
  /** By path. */
  texts: Record<string, { lines: string[]; width: number }>;
  /** The first line of each text is the state's short name. */
  hasNames: boolean;
  fontSize: number;
  width: number;
  height: number;
  cost: number;
}

export const countWidth = 20;
const gaps = { least: { x: 18, y: 17 }, most: { x: 190, y: 72 } };
const costs = { unlabelled: 3, labelLine: 0.3, overflowPx: 2 };
const wordings = [
  { of: 'words', hasNames: true, fontSize: 14, wrapAt: Infinity, padding: [40, 14], cost: -2 },
  { of: 'words', hasNames: true, fontSize: 13, wrapAt: Infinity, padding: [12, 8], cost: -1 },
  { of: 'words', hasNames: true, fontSize: 13, wrapAt: 96, padding: [12, 8], cost: 0 },
  { of: 'words', fontSize: 15, wrapAt: Infinity, padding: [40, 17], cost: 0 },
  { of: 'words', fontSize: 14, wrapAt: Infinity, padding: [22, 15], cost: 0.7 },
  { of: 'words', fontSize: 13, wrapAt: Infinity, padding: [6, 10], cost: 1.5 },
  { of: 'words', fontSize: 13, wrapAt: 96, padding: [6, 5], cost: 3 },
  { of: 'short', fontSize: 13, wrapAt: Infinity, padding: [40, 9], cost: 6 },
  { of: 'short', fontSize: 13, wrapAt: Infinity, padding: [24, 10], cost: 7 },
  { of: 'short', fontSize: 13, wrapAt: Infinity, padding: [4, 7], cost: 8 },
] as const;

/** @returns a layout whose `room` is larger than the one given only if nothing fits. */
export const layOut = memoizeRecent(60, ({ outline, room }: { outline: ChartOutline; room: Box }): FlatLayout => {
  const order = inFlowOrder(outline);
  const links = outline.arrows.map(({ from, to, isSuccess }) => ({
    from: order.indexOf(from),
    to: order.indexOf(to),
    // The way in and the way to success should read from left to right.
    weight: isSuccess || (from === order[0] && to === order[1]) ? 3 : 1,
  }));
  const written = wordings.map((style) => wordingOf(outline, style));
  const labels = outline.arrows.map((arrow) => [arrowKey(arrow), arrow.words] as const);
  let best: FlatLayout | undefined;
  for (const grid of gridsFor(order.length, written.at(-1)!, room))
    for (const placement of placementsOn(grid, order.length, links).slice(0, 5))
      for (const wording of written) {
        const least = placement.cost + wording.cost + overflowOf(grid, wording, room) * costs.overflowPx;
        if (best && least >= best.cost) continue;
        const cells = new Map(order.map((path, i) => [path, placement.cells[i]!]));
        const geometry = geometryOf(outline, withApexCentred(cells, outline), wording, room);
        const placed = [...placeLabels(geometry, labels).values()];
        const unlabelled = labels.length - placed.length;
        const breaks = placed.reduce((sum, { lines, isOnLine }) => sum + lines.length - 1 + Number(isOnLine), 0);
        const cost = least + unlabelled * costs.unlabelled + breaks * costs.labelLine;
        if (!best || cost < best.cost) best = { ...geometry, wording, unlabelled, cost };
      }
  return best!;
});

/** Breadth first from the initial state, then those that it doesn't reach. */
function inFlowOrder(chart: ChartOutline): string[] {
  const paths = chart.states.map(({ path }) => path);
  const reached = new Set(paths.slice(0, 1));
  for (const path of reached) for (const { from, to } of chart.arrows) if (from === path) reached.add(to);
  return [...new Set([...reached, ...paths])];
}

function wordingOf({ states, isCounted }: ChartOutline, style: (typeof wordings)[number]): Wording {
  const { of, fontSize, wrapAt, padding, cost } = style;
  const hasNames = 'hasNames' in style;
  const texts = states.map((state) => {
    const wrap = (text: string): string[] => (wrapAt === Infinity ? [text] : wrapLines(text, wrapAt, fontSize));
    const lines = hasNames
      ? [state.short, ...wordsBeneathName(state.short, state.words).flatMap(wrap)]
      : wrap(state[of]);
    return { lines, width: Math.max(...lines.map((line) => textWidth(line, fontSize, true))) };
  });
  return {
    texts: Object.fromEntries(states.map(({ path }, i) => [path, texts[i]!])),
    hasNames,
    fontSize,
    width:
      Math.ceil(Math.max(0, ...texts.map(({ width }) => width))) + Math.max(padding[0], isCounted ? countWidth + 6 : 0),
    height: Math.max(1, ...texts.map(({ lines }) => lines.length)) * chartText.line + padding[1],
    cost,
  };
}

/** @returns the grids that fit, with at most one row to spare; or else the one that overflows least. */
function gridsFor(count: number, smallest: Wording, room: Box): Grid[] {
  const grids = [1, 2, 3, 4, 5].flatMap((columns) =>
    [0, 1].map((spare) => ({ columns, rows: Math.ceil(Math.max(1, count) / columns) + spare })),
  );
  const least = Math.min(...grids.map((grid) => overflowOf(grid, smallest, room)));
  return grids.filter((grid) => overflowOf(grid, smallest, room) === least);
}

function leastSize({ columns, rows }: Grid, { width, height }: Wording): Point {
  return [columns * (width + gaps.least.x) - gaps.least.x, rows * (height + gaps.least.y) - gaps.least.y];
}

function overflowOf(grid: Grid, wording: Wording, room: Box): number {
  const [width, height] = leastSize(grid, wording);
  const pixels = 4 * Math.max(0, width - room.width) + Math.max(0, height - room.height);
  // Even one pixel makes it scroll.
  return pixels > 0 ? pixels + 50 : 0;
}

/** Three states that are all joined form an even triangle. */
function withApexCentred(cells: Map<string, Point>, { arrows }: ChartOutline): Map<string, Point> {
  const pairs = new Set(arrows.map(({ from, to }) => [from, to].sort().join()));
  const [apex, ...beside] = [...cells].filter(([, [, row]]) => row > 0);
  if (cells.size !== 3 || pairs.size !== 3 || !apex || beside.length > 0) return cells;
  return new Map([...cells, [apex[0], [0.5, 1]]]);
}

function geometryOf({ arrows }: ChartOutline, cells: Map<string, Point>, wording: Wording, given: Box): ChartGeometry {
  const { width, height } = wording;
  const all = [...cells.values()];
  const countAlong = (axis: 0 | 1): number => Math.max(0, ...all.map((cell) => cell[axis])) + 1;
  const [columns, rows] = [countAlong(0), countAlong(1)];
  const least = leastSize({ columns, rows }, wording);
  const room = { ...given, width: Math.max(given.width, least[0]), height: Math.max(given.height, least[1]) };
  const gap: Point = [
    Math.min(rows > 1 ? Infinity : gaps.most.x, (room.width - columns * width) / Math.max(1, columns - 1)),
    Math.min(gaps.most.y, (room.height - rows * height) / Math.max(1, rows - 1)),
  ];
  const centreOf = ([column, row]: Point): Point => [
    room.x + room.width / 2 + (column - (columns - 1) / 2) * (width + gap[0]),
    room.y + room.height / 2 + (row - (rows - 1) / 2) * (height + gap[1]),
  ];
  const boxAround = ([x, y]: Point): Box => ({ x: x - width / 2, y: y - height / 2, width, height });
  const routes = arrows.map((arrow) => {
    const [a, b] = [cells.get(arrow.from)!, cells.get(arrow.to)!];
    const twins = arrows.filter(({ from, to }) => [from, to].every((end) => end === arrow.from || end === arrow.to));
    const lane = twins.indexOf(arrow) - (twins.length - 1) / 2;
    const isBlocked = all.some((cell) => isBetween(cell, a, b));
    // It runs in a gap between two rows, or else between two columns, which is the same with the axes swapped.
    const isBetweenRows = a[0] === b[0] ? !isBlocked : Math.abs(a[1] - b[1]) === 1 || isBlocked;
    const turn = ([x, y]: Point): Point => (isBetweenRows ? [x, y] : [y, x]);
    const inwards = turn(a)[1] === 0 ? 1 : -1;
    const channel = { size: turn([width, height]), gap: turn(gap), lane, isBlocked, inwards };
    return [arrowKey(arrow), routeOf(turn(centreOf(a)), turn(centreOf(b)), channel).map(turn)] as const;
  });
  // Labels may stand a little above and below the states.
  const spare = Math.max(0, (room.height - rows * (height + gap[1]) + gap[1]) / 2 - chartText.line);
  return {
    room: grown(room, 0, -spare),
    states: Object.fromEntries([...cells].map(([path, cell]) => [path, boxAround(centreOf(cell))])),
    routes: Object.fromEntries(routes),
  };
}

interface Channel {
  /** Of a state. */
  size: Point;
  gap: Point;
  /** Arrows between the same two states run side by side. 0 is the middle. */
  lane: number;
  isBlocked: boolean;
  /** The side on which to pass a state in the same row. */
  inwards: number;
}

/** @returns a route from the top or bottom edge of the state around `a` to that around `b`. */
function routeOf(a: Point, b: Point, { size, gap, lane, isBlocked, inwards }: Channel): Point[] {
  const [dx, dy] = [b[0] - a[0], b[1] - a[1]];
  const [across, down] = [Math.sign(dx), Math.sign(dy) || inwards];
  const [port, edge] = [across * size[0] * (lane === 0 && gap[0] > 60 ? 0.46 : 0.34), down * (size[1] / 2 + 3)];
  // The flatter two arrows are, the further apart they start.
  const slant = isBlocked ? 1 : Math.max(1, Math.abs((dx - 2 * port) / (dy - 2 * edge)));
  const shift = lane * Math.min(12 * slant, size[0] * 0.36);
  const start: Point = [a[0] + port + shift, a[1] + edge];
  const end: Point = [b[0] - port + shift, b[1] + (dy === 0 ? edge : -edge)];
  if (!isBlocked) return [start, end];
  const y = start[1] + down * Math.min(16, gap[1] / 2 - 2) + lane * 6;
  if (dy === 0) return [start, [start[0], y], [end[0], y], end];
  const x = b[0] - (across * (size[0] + gap[0])) / 2 + lane * 6;
  return [start, [start[0], y], [x, y], [x, end[1] - down * 8], [b[0] - (across * size[0]) / 2, end[1]]];
}
