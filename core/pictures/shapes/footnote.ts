import type { PageDrawing } from './in-page.ts';
import { breakLine, pinned, wrapLines } from './shape.ts';
import { placeText } from './canvas.ts';

export function withFootnote(drawing: PageDrawing, note: string): PageDrawing {
  const { x, y, width, height } = drawing.view;
  const canvas = { shapes: [...drawing.shapes] };
  const lines = wrapLines(note, width, 12).flatMap((line) => breakLine(line, width, 12));
  for (const [i, text] of lines.entries())
    placeText(canvas, 'done', text, 12, [x + width / 2, y + height + 22 + 15 * i, 'middle']);
  const view = { x, y, width, height: height + 10 + 15 * lines.length };
  return { ...drawing, view, shapes: pinned(canvas.shapes), description: `${drawing.description} ${note}` };
}
