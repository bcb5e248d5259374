import { lazyImports, type Targets, targetsFor } from './target.ts';
import { type AnyStateMachine, type AnyStateNode, StateMachine } from 'xstate';
import type { Box } from '../../core/frame/figure/shape.ts';
import { type Chart, type ChartBox, type ChartLayout, chartStates } from '../../core/frame/views/statechart.ts';

/**
 * `zootrope:statecharts` exports a lazy import for each machine's chart. Charts are plain data, so a page loads only those that it
 * shows, and no XState.
 */
export function statechartTargets(): Targets {
  const ids = Object.keys(charts);
  const loaders = lazyImports(ids, (id) => `zootrope:statechart/${id}`);
  return {
    'zootrope:statecharts': { kind: 'module', make: () => `export const charts = ${loaders};` },
    ...targetsFor(ids, (id) => ({
      [`zootrope:statechart/${id}`]: { kind: 'module', make: () => `export default ${JSON.stringify(charts[id])};` },
    })),
  };
}

/** In pixels: the average letter of the widest sans face, so that no name is cut off. */
const letter = 7.2;
const sizes = { leaf: 24, title: 20, padding: 6, gap: 6, side: 14 };
/** The shares of the width to try for compound states. The one that gives the lowest chart wins. */
const shares = [1, 0.8, 0.66, 0.56, 0.49, 0.42, 0.36, 0.3];

const files = import.meta.glob<Record<string, unknown>>(
  ['../../core/machines/**/*.ts', '!../../core/machines/**/*.test.ts', '!../../core/machines/fixtures/**'],
  { eager: true },
);

/** The statechart of every machine, by the machine's id. */
export const charts: Readonly<Record<string, Chart>> = Object.fromEntries(
  Object.values(files)
    .flatMap((exports) => Object.values(exports))
    .filter((value): value is AnyStateMachine => value instanceof StateMachine)
    .map((machine) => [machine.id, chartOf(machine)]),
);

function chartOf({ id, root }: AnyStateMachine): Chart {
  const layouts = { wide: layoutOf(root, 540), middle: layoutOf(root, 410), narrow: layoutOf(root, 300) };
  return { id, states: chartStates(root), layouts };
}

type Placed = ChartLayout & { boxes: ChartBox[] };

/** Lays out nested states in the smallest height that the width allows. */
function layoutOf(root: AnyStateNode, width: number): ChartLayout {
  const tries = shares.map((share) => pack(childrenOf(root), width, width * share));
  const fitting = tries.filter((layout) => layout.width <= width);
  return (fitting.length > 0 ? fitting : tries).reduce((a, b) => (b.height < a.height ? b : a));
}

/**
 * Places each box in the topmost, then leftmost, free spot.
 *
 * @param inner the maximum width of a compound state.
 */
function pack(nodes: readonly AnyStateNode[], width: number, inner: number): Placed {
  const outer: Box[] = [];
  const boxes: ChartBox[] = [];
  for (const node of nodes) {
    const placed = place(node, Math.min(inner, width));
    const at = firstFreeSpot(outer, placed, width);
    outer.push({ ...at, width: placed.width, height: placed.height });
    boxes.push(...placed.boxes.map((box) => ({ ...box, x: box.x + at.x, y: box.y + at.y })));
  }
  return {
    width: Math.max(0, ...outer.map((room) => room.x + room.width)),
    height: Math.max(0, ...outer.map((room) => room.y + room.height)),
    boxes,
  };
}

function firstFreeSpot(taken: readonly Box[], { width, height }: Placed, within: number): { x: number; y: number } {
  const { gap } = sizes;
  const xs = [0, ...taken.map((room) => room.x + room.width + gap)];
  const ys = [0, ...taken.map((room) => room.y + room.height + gap)].sort((a, b) => a - b);
  for (const y of ys)
    for (const x of xs.sort((a, b) => a - b)) {
      const isFree = !taken.some((room) => isWithinGap({ x, y, width, height }, room, gap));
      if (isFree && (x === 0 || x + width <= within)) return { x, y };
    }
  return { x: 0, y: Math.max(...ys) };
}

function isWithinGap(a: Box, b: Box, gap: number): boolean {
  const isBeside = a.x >= b.x + b.width + gap || b.x >= a.x + a.width + gap;
  return !isBeside && a.y < b.y + b.height + gap && b.y < a.y + a.height + gap;
}

function place(node: AnyStateNode, width: number): Placed {
  const path = node.path.join('.');
  const title = Math.ceil(node.key.length * letter) + 2 * sizes.side;
  const inner = childrenOf(node);
  if (inner.length === 0)
    return { width: title, height: sizes.leaf, boxes: [{ path, x: 0, y: 0, width: title, height: sizes.leaf }] };
  const room = width - 2 * sizes.padding;
  const within = pack(inner, room, room);
  const size = {
    width: Math.max(title, within.width + 2 * sizes.padding),
    height: sizes.title + within.height + sizes.padding,
  };
  const shifted = within.boxes.map((box) => ({ ...box, x: box.x + sizes.padding, y: box.y + sizes.title }));
  return { ...size, boxes: [{ path, x: 0, y: 0, ...size, outer: true }, ...shifted] };
}

function childrenOf(node: AnyStateNode): AnyStateNode[] {
  return Object.values(node.states);
}
