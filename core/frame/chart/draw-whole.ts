import type { Box } from '../figure/shape.ts';
import { Pen } from '../stage/pen.ts';
import { type ChartLayout, isWithin, type WholeChart } from './chart.ts';
import { type ChartDrawing, drawArrow, drawLabel, writeLines } from './draw-chart.ts';
import { grown, passesThrough } from './labels.ts';
import { chartText, sizeOfLines } from './text.ts';

/** @param active states as a trace spells them. */
export function drawWhole({ layout, texts }: WholeChart, active: readonly string[]): ChartDrawing {
  const pen = new Pen();
  const paths = Object.keys(layout.states);
  const isActive = (path: string): boolean => active.some((state) => isWithin(state, path));
  for (const [path, box] of Object.entries(layout.states)) {
    const isGroup = paths.some((other) => other.startsWith(`${path}.`));
    const [name = '', ...words] = texts[path]!;
    const title = isGroup ? titleBox(box, sizeOfLines(texts[path]!), layout) : box;
    pen.rect(isActive(path) ? `calls ${isGroup ? 'hollow' : 'ground'}` : 'plate', box, 9);
    writeLines(pen, 'ink strong', [name], { ...title, height: title.height - words.length * chartText.line });
    writeLines(pen, 'ink', words, { ...title, height: title.height + chartText.line });
  }
  for (const [key, { points, label }] of Object.entries(layout.arrows)) {
    drawArrow(pen, 'thinly', points);
    drawLabel(pen, '', { ...label, lines: texts[key]!, isOnLine: true });
  }
  return { view: viewOf(layout), shapes: pen.shapes, focus: layout.states[paths.findLast(isActive) ?? ''] };
}

/** @returns a place at the top of a group that no arrow crosses, or else its middle. */
function titleBox(group: Box, size: Pick<Box, 'width' | 'height'>, { arrows }: ChartLayout): Box {
  const at = (x: number): Box => ({ x, y: group.y + 6, width: size.width + 4, height: size.height });
  const count = Math.max(0, Math.floor((group.width - size.width - 12) / 4));
  const places = Array.from({ length: count }, (_, i) => at(group.x + 6 + 4 * i));
  const free = places.find((place) => !Object.values(arrows).some(({ points }) => passesThrough(points, place)));
  return free ?? at(group.x + (group.width - size.width) / 2);
}

export function viewOf({ states, arrows }: ChartLayout): Box {
  const boxes = [
    ...Object.values(states),
    ...Object.values(arrows).flatMap(({ label, points }) => [
      label,
      ...points.map(([x, y]) => ({ x, y, width: 0, height: 0 })),
    ]),
  ];
  const [x, y] = [Math.min(...boxes.map((box) => box.x)), Math.min(...boxes.map((box) => box.y))];
  const right = Math.max(...boxes.map((box) => box.x + box.width));
  const bottom = Math.max(...boxes.map((box) => box.y + box.height));
  return grown({ x, y, width: right - x, height: bottom - y }, 2);
}
