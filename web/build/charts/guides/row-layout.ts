/** Lays out a diagram in the rows that its guide gives. Rows and the gaps between them are as tall as their text needs. */
import { arrowKey } from '../../../../core/pictures/statechart/chart.ts';
import type { ArrowRoute, Diagram, PlacedDiagram } from '../../../../core/pictures/statechart/diagram.ts';
import {
  padding,
  sizeOfState,
  sizeOfText,
  startDot,
  wrapTexts,
} from '../../../../core/pictures/statechart/static/diagram-text.ts';
import type { Box } from '../../../../core/pictures/shapes/shape.ts';
import type { Point } from '../../../../core/pictures/shapes/canvas.ts';
import type { Guide, GuideArrow } from './guide.ts';

const fullWidth = 676;
const labelGap = 8;
const leastRowGap = 46;
const startLength = 22;
/** Between two arrows that join the same states of a row. */
const twinGap = 14;

type Place = Guide['states'][number]['place'];
type Size = Pick<Box, 'width' | 'height'>;

/** An arrow with its states' places, and its wrapped label. */
interface Measured {
  route: GuideArrow['route'];
  from: Place;
  to: Place;
  lines: string[];
  size: Size;
  hasTwin: boolean;
}

/** @param diagram made from `guide`, so that after the start dot its states and arrows are in the same order. */
export function rowLayout(diagram: Diagram, guide: Guide): PlacedDiagram {
  const { root } = diagram;
  const [start, ...states] = root.children;
  const [startArrow, ...arrows] = diagram.arrows;
  const placed: PlacedDiagram = { diagram, layout: { states: {}, arrows: {} }, texts: { [root.id]: root.details } };
  const { layout, texts } = placed;
  const measured = guide.arrows.map((arrow) => measure(arrow, guide));

  const places = guide.states.map(({ place }) => place);
  const rowHeights: number[] = [];
  for (const [at, state] of states.entries()) {
    const { row, width } = places[at]!;
    texts[state.id] = wrapTexts(state.details, width - 2 * padding.x);
    rowHeights[row] = Math.max(rowHeights[row] ?? 0, sizeOfState(state, texts[state.id]!).height);
  }
  const rows = rowsOf(rowHeights, measured, sizeOfState(root, root.details).height + startDot + startLength);
  const boxAt = ({ row, x, width }: Place): Box => ({ ...rows[row]!, x, width });
  for (const [at, { id }] of states.entries()) layout.states[id] = boxAt(places[at]!);
  for (const [at, arrow] of arrows.entries()) {
    const one = measured[at]!;
    texts[arrowKey(arrow)] = one.lines;
    layout.arrows[arrowKey(arrow)] = (one.route ? betweenRows : withinRow)(one, boxAt(one.from), boxAt(one.to), rows);
  }

  const first = layout.states[diagram.initial]!;
  const x = first.x + first.width / 2;
  const y = first.y - startLength;
  layout.states[start!.id] = { x: x - startDot / 2, y: y - startDot, width: startDot, height: startDot };
  layout.arrows[arrowKey(startArrow!)] = {
    points: [
      [x, y],
      [x, first.y],
    ],
    label: { x, y, width: 0, height: 0 },
  };
  texts[arrowKey(startArrow!)] = [];
  layout.states[root.id] = { x: 0, y: 0, width: fullWidth, height: rows.at(-1)!.y + rows.at(-1)!.height };
  return placed;
}

function measure(arrow: GuideArrow, { states, arrows }: Guide): Measured {
  const from = states.find(({ path }) => path === arrow.from)!.place;
  const to = states.find(({ path }) => path === arrow.to)!.place;
  const between = Math.max(to.x - from.x - from.width, from.x - to.x - to.width);
  const alternatives = [arrow.words ?? []].flat().map((text, at) => (at === 0 ? text : `or ${text}`));
  const lines = wrapTexts(alternatives, arrow.route?.width ?? between - 2 * labelGap);
  const hasTwin = arrows.some((other) => other.from === arrow.to && other.to === arrow.from);
  return { route: arrow.route, from, to, lines, size: sizeOfText(lines, arrow), hasTwin };
}

/** @returns the row beneath which a label beside a vertical line stands. */
function gapOf({ from, to, route }: Measured): number {
  return route?.row ?? (to.row > from.row ? from.row : from.row - 1);
}

function rowsOf(heights: readonly number[], arrows: readonly Measured[], top: number): Pick<Box, 'y' | 'height'>[] {
  let y = top;
  return heights.map((ofStates, row) => {
    const across = arrows.filter(({ route, from }) => !route && from.row === row);
    const needs = across.map(({ size, hasTwin }) => (hasTwin ? 2 * size.height + twinGap + 8 : size.height + 20));
    const beneath = arrows.filter((arrow) => arrow.route && arrow.route.label !== 'above' && gapOf(arrow) === row);
    const box = { y, height: Math.max(ofStates, ...needs) };
    y += box.height + Math.max(leastRowGap, ...beneath.map(({ size }) => size.height + 4 * labelGap));
    return box;
  });
}

/** Of two arrows between the same states, the one that leads right is the upper. */
function withinRow({ size, hasTwin }: Measured, from: Box, to: Box): ArrowRoute {
  const leadsRight = to.x > from.x;
  const startX = leadsRight ? from.x + from.width : from.x;
  const endX = leadsRight ? to.x : to.x + to.width;
  const middle = from.y + from.height / 2;
  const y = hasTwin ? middle + (leadsRight ? -twinGap : twinGap) / 2 : Math.max(middle, from.y + size.height + 4);
  const labelY = hasTwin && !leadsRight ? y + 4 : y - 4 - size.height;
  const label = { x: (startX + endX - size.width) / 2, y: labelY, ...size };
  return {
    points: [
      [startX, y],
      [endX, y],
    ],
    label,
    align: 'middle',
  };
}

function betweenRows(arrow: Measured, from: Box, to: Box, rows: readonly Pick<Box, 'y' | 'height'>[]): ArrowRoute {
  const { size } = arrow;
  const { x, label: side } = arrow.route!;
  const points = [...joint(from, x, to.y > from.y), ...joint(to, x, to.y < from.y).reverse()];
  if (side === 'above') {
    const [sideX, y] = points.findLast((point) => point[0] !== x)!;
    return { points, label: { x: (x + sideX - size.width) / 2, y: y - 4 - size.height, ...size }, align: 'middle' };
  }
  const upper = rows[gapOf(arrow)]!;
  const y = (upper.y + upper.height + rows[gapOf(arrow) + 1]!.y - size.height) / 2;
  if (side === 'left') return { points, label: { x: x - labelGap - size.width, y, ...size }, align: 'end' };
  return { points, label: { x: x + labelGap, y, ...size }, align: 'start' };
}

/** @returns the way from a state's edge to the vertical line at `x`. */
function joint(box: Box, x: number, isAbove: boolean): Point[] {
  if (x > box.x && x < box.x + box.width) return [[x, isAbove ? box.y + box.height : box.y]];
  const y = box.y + box.height / 2;
  return [
    [x < box.x ? box.x : box.x + box.width, y],
    [x, y],
  ];
}
