/** Finds free places for the words of a chart's arrows. */
import { memoizeRecent } from '../../../collections/memoize-recent.ts';
import { type Box, isInside, touch, wrapLines } from '../../shapes/shape.ts';
import type { Point } from '../../shapes/canvas.ts';
import { mix } from '../../stage/paint/pen.ts';
import { cross } from './grid.ts';
import { chartText, sizeOfLines } from './text.ts';
import { headlineOf } from '../words.ts';

export interface ArrowLabel extends Box {
  lines: string[];
  /** It interrupts its own line, for want of room beside it. */
  isOnLine: boolean;
}

/** What labels have to stay clear of, and within. */
export interface ChartGeometry {
  room: Box;
  /** By path. */
  states: Record<string, Box>;
  /** By `arrowKey`. */
  routes: Record<string, Point[]>;
}

/** The ways to write a clause, from the fullest to the narrowest. */
const formsOf = memoizeRecent(200, (clause: string) => {
  const headline = headlineOf(clause);
  const wrapped = [Infinity, 100, 62].map((width) => wrapLines(headline, width, chartText.size));
  const forms = new Map([[clause], ...wrapped].map((lines) => [lines.join('\n'), lines]));
  return [...forms.values()].map((lines) => ({ lines, ...sizeOfLines(lines, false) }));
});

/**
 * @param wanted the most important first.
 * @returns by `arrowKey`, those that there is room for.
 */
export function placeLabels(
  { room, states, routes }: ChartGeometry,
  wanted: readonly (readonly [key: string, words: string])[],
  obstacles: readonly Box[] = [],
): Map<string, ArrowLabel> {
  const labels = new Map<string, ArrowLabel>();
  // A label may reach into the chart's margin.
  const bounds = grown(room, 0, 6);
  const taken = [...Object.values(states).map((box) => grown(box, 2, 0)), ...obstacles];
  for (const [key, words] of wanted) {
    const others = Object.values(routes).filter((route) => route !== routes[key]);
    for (const label of [...placesAlong(routes[key]!, words)].sort((a, b) => Number(a.isOnLine) - Number(b.isOnLine))) {
      if (!isInside(label, bounds) || taken.some((box) => touch(box, label))) continue;
      // A label must be nearer to its own arrow than to any other.
      if (others.some((route) => passesThrough(route, grown(label, 4, 3)))) continue;
      labels.set(key, label);
      taken.push(grown(label, 8, 2));
      break;
    }
  }
  return labels;
}

function* placesAlong(route: readonly Point[], words: string): Generator<ArrowLabel> {
  const [from, to] = route.length > 2 ? [route[1]!, route[2]!] : [route[0]!, route[1]!];
  const [dx, dy] = [Math.abs(to[0] - from[0]), Math.abs(to[1] - from[1])];
  for (const part of [0.5, 0.35, 0.65, 0.2, 0.8]) {
    const [x, y] = mix(from, to, part);
    for (const { lines, width, height } of formsOf(words)) {
      const at = (right: number, down: number): ArrowLabel => ({
        x: x + right - width / 2,
        y: y + down - height / 2,
        width,
        height,
        lines,
        isOnLine: right === 0 && down === 0,
      });
      const [aside, above] = [(width + ((height + 4) * dx) / dy) / 2 + 5, (height + (width * dy) / dx) / 2 + 2];
      if (dy > height) yield* [at(aside, 0), at(-aside, 0)];
      if (dx > dy && dx > width - 8) yield* [at(0, -above), at(0, above)];
      const reach = 2 * Math.min(part, 1 - part);
      if (dy * reach > height + 18 || dx * reach > width + 30) yield at(0, 0);
    }
  }
}

export function grown({ x, y, width, height }: Box, dx: number, dy = dx): Box {
  return { x: x - dx, y: y - dy, width: width + 2 * dx, height: height + 2 * dy };
}

export function passesThrough(route: readonly Point[], { x, y, width, height }: Box): boolean {
  const [right, bottom] = [x + width, y + height];
  return route.some((to, i) => {
    const from = route[i - 1] ?? to;
    const endsInside = to[0] > x && to[0] < right && to[1] > y && to[1] < bottom;
    return endsInside || cross(from, to, [x, y], [right, bottom]) || cross(from, to, [right, y], [x, bottom]);
  });
}
