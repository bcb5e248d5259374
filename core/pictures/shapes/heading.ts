import { breakLine, pinned, type Shape, wrapLines } from './shape.ts';
import { type Canvas, placeText } from './canvas.ts';

const size = 16;
const lineHeight = 21;
const gap = 10;

/** @returns an author's title, for a file that has no page around it. It stands above the point (`left`, `top`). */
export function headingAbove(
  text: string | undefined,
  left: number,
  top: number,
  width: number,
): { shapes: Shape[]; height: number } {
  const lines =
    text === undefined ? [] : wrapLines(text, width, size).flatMap((line) => breakLine(line, width, size, true));
  const height = lines.length === 0 ? 0 : lines.length * lineHeight + gap;
  const canvas: Canvas = { shapes: [] };
  for (const [row, line] of lines.entries())
    placeText(canvas, 'ink strong', line, size, [left + width / 2, top - height + size + row * lineHeight, 'middle']);
  return { shapes: pinned(canvas.shapes), height };
}
