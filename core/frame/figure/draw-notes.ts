import type { Figure } from './figure.ts';
import type { Room } from './plan.ts';
import { fillLines, textWidth, breakLine } from './shape.ts';
import { line, placeText, rect, x, type Sheet } from './sheet.ts';

const [size, lineHeight, padding] = [13, 16, 4];
/** Some fonts are this much wider than `textWidth` assumes. */
const slack = 1.15;
/** Notes that would leave less than this to the lanes are left out. */
const leastLanesHeight = 150;

function rowsOf({ notes = [] }: Figure, { width, height, isCard }: Room) {
  const room = (width - 4 * padding) / slack;
  let bottom = 0;
  const rows = notes.map(({ atMs, text }) => {
    const lines = fillLines(text, room, size).flatMap((words) => breakLine(words, room, size));
    const top = bottom;
    bottom += lines.length * lineHeight + 3 * padding;
    return { atMs, lines, top, bottom };
  });
  return rows.filter((row) => !isCard && row.bottom <= height - leastLanesHeight);
}

/** @returns how much of a room's height a figure's notes take. */
export function notesHeight(figure: Figure, room: Pick<Room, 'width'> & Partial<Room>): number {
  return rowsOf(figure, { height: Infinity, ...room }).at(-1)?.bottom ?? 0;
}

/** Each note is a flag on a pole at its time. One that is later than the axis has no pole. */
export function drawFigureNotes(sheet: Sheet, figure: Figure): void {
  for (const { atMs, lines, top, bottom } of rowsOf(figure, sheet.room)) {
    if (Math.min(atMs, figure.endMs) > sheet.nowMs) continue;
    const at = x(sheet, atMs);
    const width = slack * Math.max(...lines.map((words) => textWidth(words, size))) + 3 * padding;
    const box = { x: Math.min(at, sheet.room.width - width), y: top, width, height: bottom - top - padding };
    if (atMs <= figure.endMs) line(sheet, 'dashed calls', [at, bottom - padding], [at, sheet.plan.bottom]);
    rect(sheet, 'backdrop', box);
    rect(sheet, 'band calls', box, 3);
    for (const [i, words] of lines.entries())
      placeText(sheet, 'ink', words, size, [box.x + 1.5 * padding, top + (i + 1) * lineHeight]);
    sheet.taken.push(box);
  }
}
