import { stepTime } from '../../text/duration.ts';
import { type Shape, textWidth, wrapLines, breakLine, elided } from '../figure/shape.ts';
import { type Canvas, cross, line, placeText, rect } from '../figure/sheet.ts';
import { arrowhead, clamp, writeFitting } from '../stage/scene.ts';
import { arrowLabel, hasNote, type DrawnRow, type Sequence } from './sequence.ts';

const [size, lineHeight] = [13, 16];
/** The names are repeated after this many pixels, so that some are on screen wherever a page is scrolled to. */
const headsEvery = 340;

/** A sequence diagram under construction, from the top down. */
interface Diagram extends Canvas {
  /** The room beside the times. */
  left: number;
  width: number;
  lifelines: number[];
  y: number;
  /** The top of the latest row of names. */
  headsY: number;
}

/** @param current the index of the row to mark, if any. */
export function drawSequence(
  { columns, rows }: Sequence<DrawnRow>,
  width: number,
  current?: number,
): { shapes: Shape[]; height: number; highlight: Shape | undefined } {
  const times = rows.map(({ step }) => stepTime(step, rows.at(-1)!.step.atMs));
  const left = Math.max(...times.map((time) => textWidth(time, 12))) + 8;
  const lifelines = columns.map((_, i) => left + ((i + 0.5) * (width - left)) / columns.length);
  const diagram: Diagram = { shapes: [], left, width: width - left, lifelines, y: 0, headsY: 0 };
  const behind: Canvas = { shapes: [] };
  const names = columns.map(({ name }) => name);
  const tops = drawHeads(diagram, names);
  for (const [i, row] of rows.entries()) {
    if (diagram.y - diagram.headsY > headsEvery && i < rows.length - 1) drawHeads(diagram, names);
    const top = diagram.y;
    if (times[i] !== times[i - 1]) placeText(diagram, 'done', times[i]!, 12, [0, top + 18]);
    for (const arrow of row.arrows) drawArrow(diagram, arrow);
    const { focus, text, isHarm, isFault, expected } = row.step;
    const x = lifelines[columns.findIndex(({ id }) => id === focus)];
    if (hasNote(row)) drawNote(diagram, text, isHarm ? 'tint harm' : isFault ? 'tint waits' : 'box', x);
    if (expected) drawNote(diagram, expected, 'tint calls', x);
    if (i === current) rect(behind, 'hollow calls', { x: -5, y: top, width: width + 10, height: diagram.y - top }, 6);
  }
  const [highlight] = behind.shapes;
  for (const [i, x] of lifelines.entries()) line(behind, 'wire', [x, tops[i]!], [x, diagram.y]);
  return { shapes: [...behind.shapes, ...diagram.shapes], height: diagram.y, highlight };
}

/** Names that are too long for their columns take turns on several levels. @returns where each lifeline starts. */
function drawHeads(diagram: Diagram, names: readonly string[]): number[] {
  if (names.length === 0) return [];
  const pitch = diagram.width / names.length;
  const wanted = names.map((name) => textWidth(name, size, true) + 12);
  const needed = Math.ceil(Math.max(...wanted) / pitch);
  // The last name is pushed inwards by the edge, towards its neighbour on the same level.
  const isPushed = wanted.at(-1)! + (wanted.at(-1 - needed) ?? 0) / 2 > (needed + 0.5) * pitch;
  const levels = Math.min(5, names.length, needed + Number(isPushed));
  diagram.headsY = diagram.y && diagram.y + 6;
  diagram.y = diagram.headsY + levels * 28 + 2;
  return names.map((name, i) => {
    const width = Math.min(Math.max(wanted[i]!, Math.min(pitch - 8, 96)), levels * pitch - 2, diagram.width);
    const x = clamp(diagram.lifelines[i]! - width / 2, 0, diagram.left + diagram.width - width);
    const y = diagram.headsY + (i % levels) * 28;
    rect(diagram, 'paper', { x, y, width, height: 24 }, 6);
    writeFitting(diagram, [name, elided(name, width - 6, size)], [x + width / 2, y + 16.5, 'middle'], {
      look: 'ink strong',
      size,
      width: width - 6,
    });
    return y + 24;
  });
}

function drawArrow(diagram: Diagram, { message, from, to }: DrawnRow['arrows'][number]): void {
  const { tone, isLost, ended } = message;
  const [start, target] = [diagram.lifelines[from]!, diagram.lifelines[to]!];
  diagram.y += 5;
  drawLabel(diagram, arrowLabel(message), (start + target) / 2, { look: tone, ground: 'backdrop', padding: 0 });
  const y = diagram.y + 4;
  const direction = target < start ? -1 : 1;
  const end = isLost ? start + (target - start) * 0.75 : target;
  line(diagram, `${isLost || !ended ? 'dashed' : 'line thinly'} ${tone}`, [start, y], [end - direction * 6, y]);
  if (isLost) cross(diagram, 'line harm', [end, y], 4);
  else arrowhead(diagram, `fill ${tone}`, [end - direction, y], [end, y], 7);
  diagram.y = y + 6;
}

function drawNote(diagram: Diagram, text: string, ground: string, x = diagram.left + diagram.width / 2): void {
  diagram.y += 3;
  drawLabel(diagram, text, x, { look: 'ink', ground, padding: 3 });
  diagram.y += 3;
}

/** Writes wrapped text on its own ground, centred on `x` as far as the edges allow. */
function drawLabel(
  diagram: Diagram,
  text: string,
  x: number,
  { look, ground, padding }: { look: string; ground: string; padding: number },
): void {
  const sides = 4 + 4 * padding;
  const room = diagram.width - sides;
  const lines = wrapLines(text, room, size).flatMap((words) => breakLine(words, room, size));
  const width = Math.min(room, Math.max(...lines.map((words) => textWidth(words, size)))) + sides;
  const left = clamp(x - width / 2, diagram.left, diagram.left + diagram.width - width);
  const height = lines.length * lineHeight + 2 * padding;
  rect(diagram, ground, { x: left, y: diagram.y, width, height }, padding);
  for (const [i, words] of lines.entries()) {
    const y = diagram.y + padding + i * lineHeight + 12.5;
    writeFitting(diagram, [words], [left + width / 2, y, 'middle'], { look, size, width: room });
  }
  diagram.y += height;
}
