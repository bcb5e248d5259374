import type { Figure } from './figure.ts';
import { noteRows, noteSizes } from './plan-notes.ts';
import { line, placeText, rect, x, type Sheet } from './sheet.ts';

/** Each note is a flag on a pole at its time. One that is later than the axis has no pole. */
export function drawFigureNotes(sheet: Sheet, figure: Figure): void {
  const { size, lineHeight, padding } = noteSizes;
  for (const { atMs, lines, top, bottom, width } of noteRows(figure, sheet.room)) {
    if (Math.min(atMs, figure.endMs) > sheet.nowMs) continue;
    const at = x(sheet, atMs);
    const box = { x: Math.min(at, sheet.room.width - width), y: top, width, height: bottom - top - padding };
    if (atMs <= figure.endMs) line(sheet, 'dashed calls', [at, bottom - padding], [at, sheet.plan.bottom]);
    rect(sheet, 'backdrop', box);
    rect(sheet, 'band calls', box, 3);
    for (const [i, words] of lines.entries())
      placeText(sheet, 'ink', words, size, [box.x + 1.5 * padding, top + (i + 1) * lineHeight]);
    sheet.taken.push(box);
  }
}
