/**
 * Lays out a flat diagram in one column, which fits any width. Each state is followed by its ways out. The arrow to the next state
 * goes straight down, and the others join a lane on the right that leads to their target.
 */
import type { Box } from '../../shapes/shape.ts';
import { arrowKey } from '../chart.ts';
import type { Diagram, DiagramArrow, DiagramState, PlacedDiagram } from '../diagram.ts';
import { padding, sizeOfState, sizeOfText, startDot, wrapLabels, wrapTexts } from './diagram-text.ts';

const lanePitch = 9;
/** Room for an arrowhead between the states and the first lane. */
const laneStart = 18;
const exitPitch = 9;
const exitStart = 16;
const labelGap = 9;

export function columnLayout(diagram: Diagram, width: number): PlacedDiagram {
  const { root, arrows } = diagram;
  const states = root.children;
  const placeOf = (id: string): number => states.findIndex((state) => state.id === id);
  const detours = arrows.filter(({ from, to }) => placeOf(to) !== placeOf(from) + 1);
  const lanes = lanesOf(detours, placeOf);
  const gutter = lanes.size > 0 ? laneStart + lanePitch * Math.max(...lanes.values()) : 0;
  const placed: PlacedDiagram = { diagram, layout: { states: {}, arrows: {} }, texts: {} };
  const { layout, texts } = placed;

  texts[root.id] = wrapTexts(root.details, width - 2 * padding.x);
  let y = sizeOfState(root, texts[root.id]!).height;
  for (const state of states) {
    const exits = arrows.filter(({ from }) => from === state.id);
    const ordered = exits.toSorted((a, b) => Number(detours.includes(b)) - Number(detours.includes(a)));
    const box = placeState(placed, state, y, width - gutter);
    y = placeExits(placed, box, ordered, detours);
  }
  for (const arrow of detours) {
    const { points } = layout.arrows[arrowKey(arrow)]!;
    const target = layout.states[arrow.to]!;
    const x = target.width + laneStart + lanePitch * lanes.get(arrow.to)!;
    const entryY = target.y + target.height / 2;
    points.push([x, points.at(-1)![1]], [x, entryY], [target.width, entryY]);
  }
  layout.states[root.id] = { x: 0, y: 0, width, height: y - 2 * labelGap };
  return placed;
}

/** @returns by target, the lane that all its detours share. Short lanes lie nearest to the states. */
function lanesOf(detours: readonly DiagramArrow[], placeOf: (id: string) => number): Map<string, number> {
  const spans = [...new Set(detours.map(({ to }) => to))].map((target) => {
    // An arrow turns off half a place below its state.
    const places = [placeOf(target), ...detours.flatMap(({ from, to }) => (to === target ? placeOf(from) + 0.5 : []))];
    return { target, top: Math.min(...places), bottom: Math.max(...places) };
  });
  const lanes = new Map<string, number>();
  for (const span of spans.toSorted((a, b) => a.bottom - a.top - (b.bottom - b.top))) {
    const beside = spans.filter(({ top, bottom }) => top <= span.bottom && span.top <= bottom);
    const taken = beside.map(({ target }) => lanes.get(target));
    let lane = 0;
    while (taken.includes(lane)) lane++;
    lanes.set(span.target, lane);
  }
  return lanes;
}

function placeState({ layout, texts }: PlacedDiagram, state: DiagramState, y: number, width: number): Box {
  const lines = wrapTexts(state.details, width - 2 * padding.x);
  const box =
    state.kind === 'start'
      ? { x: exitStart - startDot / 2, y, width: startDot, height: startDot }
      : { x: 0, y, width, height: sizeOfState(state, lines).height };
  texts[state.id] = lines;
  layout.states[state.id] = box;
  return box;
}

/** The first exit starts furthest right, so that none crosses another. @returns the top of the next state. */
function placeExits(
  { diagram, layout, texts }: PlacedDiagram,
  source: Box,
  exits: readonly DiagramArrow[],
  detours: readonly DiagramArrow[],
): number {
  const bottom = source.y + source.height;
  let y = bottom;
  for (const [at, arrow] of exits.entries()) {
    const x = exitStart + exitPitch * (exits.length - 1 - at);
    const lines = wrapLabels(arrow, source.width - x - labelGap);
    // A lane is hard to follow among others, and its end may be off the screen.
    if (detours.includes(arrow)) lines.push(`→ ${diagram.root.children.find(({ id }) => id === arrow.to)!.name}`);
    const label = { x: x + labelGap, y: y + labelGap, ...sizeOfText(lines, arrow) };
    y = label.y + label.height + (detours.includes(arrow) ? 4 : labelGap + 4);
    texts[arrowKey(arrow)] = lines;
    layout.arrows[arrowKey(arrow)] = {
      points: [
        [x, bottom],
        [x, y],
      ],
      label,
      align: 'start',
    };
  }
  return exits.every((arrow) => detours.includes(arrow)) ? y + 2 * labelGap : y;
}
