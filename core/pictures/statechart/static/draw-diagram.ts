import { type Box, pinned, px, type Shape, textWidth } from '../../shapes/shape.ts';
import type { Point } from '../../shapes/canvas.ts';
import { distanceBetween, mix, Pen } from '../../stage/paint/pen.ts';
import { arrowKey, isWithin } from '../chart.ts';
import { type ArrowRoute, type DiagramLayout, type DiagramState, type PlacedDiagram, statesIn } from '../diagram.ts';
import { codeWidth, diagramText, type FixedText, padding, sizeOfState } from './diagram-text.ts';
import type { ChartDrawing } from '../running/draw-chart.ts';
import { grown } from '../running/labels.ts';

const looks: Record<DiagramState['kind'], { look: string; radius: number }> = {
  start: { look: 'ink solid', radius: 6 },
  any: { look: 'plate', radius: 16 },
  history: { look: 'waits ground', radius: 24 },
  atomic: { look: 'calls ground', radius: 8 },
  final: { look: 'ground', radius: 8 },
  compound: { look: 'hollow', radius: 10 },
  parallel: { look: 'hollow', radius: 10 },
};
const head = { length: 9, halfWidth: 4.5 };
const cornerRadius = 7;

/** @param active the states to outline, as a trace spells them. The focus is on the innermost, or else on the initial state. */
export function drawDiagram({ diagram, layout, texts }: PlacedDiagram, active: readonly string[] = []): ChartDrawing {
  const { root, arrows } = diagram;
  const states = statesIn(root);
  const regions = states.flatMap(({ kind, children }) => (kind === 'parallel' ? children : []));
  const current = states.filter(({ path }) => path && active.some((state) => isWithin(state, path)));
  const pen = new Pen();
  // The machine itself needs a frame only where an arrow ends on it.
  if (arrows.some(({ from, to }) => from === root.id || to === root.id)) pen.rect('plate', layout.states[root.id]!, 10);
  for (const state of states.slice(1)) drawBox(pen, state, layout.states[state.id]!, regions.includes(state));
  for (const { id, kind } of current) pen.rect('ink line thick', layout.states[id]!, looks[kind].radius);
  for (const state of states)
    if (state.kind !== 'start') writeState(pen, state, texts[state.id]!, layout.states[state.id]!);
  // An arrow has the colour of the state that it leads to.
  const tones = new Map(states.map(({ id, tone }) => [id, tone]));
  for (const arrow of arrows) drawArrow(pen, tones.get(arrow.to) ?? 'done', layout.arrows[arrowKey(arrow)]!.points);
  for (const arrow of arrows) writeLabel(pen, layout.arrows[arrowKey(arrow)]!, texts[arrowKey(arrow)]!, arrow);
  const focus = layout.states[current.at(-1)?.id ?? diagram.initial];
  return { view: viewOf(layout), shapes: pen.shapes, focus };
}

/** As `pinned`, which would squeeze code to the width of proportional letters. */
export function pinnedWithCode(shapes: readonly Shape[]): Shape[] {
  const isCode = (shape: Shape): boolean => shape.look.includes('mono');
  return pinned(
    shapes.map((shape) =>
      shape.is === 'text' && isCode(shape) ? { ...shape, width: px(codeWidth(shape.text)) } : shape,
    ),
  );
}

function drawBox(pen: Pen, { kind, tone, children }: DiagramState, box: Box, isRegion: boolean): void {
  const { look, radius } = looks[kind];
  if (children.length > 0) pen.rect(`${tone ?? ''} ${isRegion ? 'dashed' : look}`.trim(), box, radius);
  else pen.rect(tone ? `${tone} ground` : look, box, radius);
  if (kind === 'final') pen.rect(`${tone ?? 'done'} line thinly`, grown(box, -3.5), radius - 3);
}

function writeState(pen: Pen, state: DiagramState, lines: readonly string[], box: Box): void {
  const isGroup = state.children.length > 0;
  const anchor = isGroup ? 'start' : 'middle';
  const x = box.x + (isGroup ? padding.x : box.width / 2);
  // The states of a row are all as tall as the tallest.
  const top = box.y + padding.y + (isGroup ? 0 : (box.height - sizeOfState(state, lines).height) / 2);
  const { nameLine, nameSize } = diagramText;
  pen.text(
    state.kind === 'any' ? '' : `${state.isFailure ? 'harm' : 'ink'} strong`,
    [x, top + nameLine / 2],
    state.name,
    nameSize,
    anchor,
  );
  writeText(pen, [x, top + nameLine], anchor, lines, state);
  if (state.isFailure && !isGroup)
    pen.diamond('harm fill', [x - textWidth(state.name, nameSize, true) / 2 - 11, top + nameLine / 2], 4.5);
}

function writeLabel(pen: Pen, { label, align }: ArrowRoute, lines: readonly string[], fixed: FixedText): void {
  if (align === undefined) {
    pen.rect('backdrop', label);
    return writeText(pen, [label.x + label.width / 2, label.y + 2], 'middle', lines, fixed);
  }
  const share = { start: 0, middle: 0.5, end: 1 }[align];
  writeText(pen, [label.x + share * label.width, label.y], align, lines, fixed);
}

function writeText(
  pen: Pen,
  [x, top]: Point,
  anchor: NonNullable<ArrowRoute['align']>,
  lines: readonly string[],
  { heading, code = [] }: FixedText,
): void {
  const { size, line, codeGap } = diagramText;
  const words = heading === undefined ? lines : [heading, ...lines];
  for (const [row, text] of words.entries())
    pen.text(row === 0 && heading ? 'ink strong' : 'ink', [x, top + (row + 0.5) * line], text, size, anchor);
  for (const [row, text] of code.entries())
    pen.text('ink mono', [x, top + codeGap + (words.length + row + 0.5) * line], text, size, anchor);
}

function drawArrow(pen: Pen, tone: string, points: readonly Point[]): void {
  const tip = points.at(-1)!;
  const before = points.at(-2)!;
  const [x, y] = towards(tip, before, head.length);
  const spread = head.halfWidth / (distanceBetween([x, y], tip) || 1);
  const across = (tip[1] - y) * spread;
  const down = (x - tip[0]) * spread;
  pen.path(`${tone} line`, roundedPath([...points.slice(0, -1), [x, y]]));
  pen.polygon(`${tone} fill`, tip, [x + across, y + down], [x - across, y - down]);
}

/** @returns the point at this distance from `from`, but not beyond `to`. */
function towards(from: Point, to: Point, distance: number): Point {
  return mix(from, to, Math.min(1, distance / (distanceBetween(from, to) || 1)));
}

function roundedPath(points: readonly Point[]): string {
  const spelled = ([x, y]: Point): string => `${px(x)} ${px(y)}`;
  const corners = points.slice(1, -1).map((corner, at) => {
    const before = points[at]!;
    const after = points[at + 2]!;
    const radius = Math.min(cornerRadius, distanceBetween(corner, before) / 2, distanceBetween(corner, after) / 2);
    return `L${spelled(towards(corner, before, radius))}Q${spelled(corner)} ${spelled(towards(corner, after, radius))}`;
  });
  return `M${spelled(points[0]!)}${corners.join('')}L${spelled(points.at(-1)!)}`;
}

/** Everything lies within the machine's own box, except for the arrows that end on it. */
export function viewOf({ states, arrows }: DiagramLayout): Box {
  const boxes = [
    ...Object.values(states),
    ...Object.values(arrows).flatMap(({ label, points }) => [
      label,
      ...points.map(([x, y]) => ({ x, y, width: 0, height: 0 })),
    ]),
  ];
  const x = Math.min(...boxes.map((box) => box.x));
  const y = Math.min(...boxes.map((box) => box.y));
  const right = Math.max(...boxes.map((box) => box.x + box.width));
  const bottom = Math.max(...boxes.map((box) => box.y + box.height));
  return grown({ x, y, width: right - x, height: bottom - y }, 2);
}
