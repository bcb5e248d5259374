import type { Figure } from './figure.ts';
import { breakLine, fillLines, textWidth } from './shape.ts';

type NoteRoom = { width: number; height?: number; isCard?: boolean };

export const noteSizes = { size: 13, lineHeight: 16, padding: 4 };
const { size, lineHeight, padding } = noteSizes;
/** Some fonts are this much wider than `textWidth` assumes. */
const slack = 1.15;
/** Notes that would leave less than this to the lanes are left out. */
const leastLanesHeight = 150;

export function noteRows({ notes = [] }: Figure, { width, height = Infinity, isCard }: NoteRoom) {
  const room = (width - 4 * padding) / slack;
  let bottom = 0;
  const rows = notes.map(({ atMs, text }) => {
    const lines = fillLines(text, room, size).flatMap((words) => breakLine(words, room, size));
    const top = bottom;
    bottom += lines.length * lineHeight + 3 * padding;
    const widest = Math.max(...lines.map((words) => textWidth(words, size)));
    return { atMs, lines, top, bottom, width: slack * widest + 3 * padding };
  });
  return rows.filter((row) => !isCard && row.bottom <= height - leastLanesHeight);
}

/** @returns how much of a room's height a figure's notes take. */
export function notesHeight(figure: Figure, room: NoteRoom): number {
  return noteRows(figure, room).at(-1)?.bottom ?? 0;
}
