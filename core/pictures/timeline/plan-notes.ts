import { withUnbrokenTimes } from '../../text/count.ts';
import type { Timeline } from './timeline.ts';
import { breakLine, textWidth, wrapLines } from '../shapes/shape.ts';

type NoteRoom = { width: number; height?: number; isCard?: boolean };

export const noteSizes = { size: 13, lineHeight: 16, padding: 5, gap: 8 };
const { size, lineHeight, padding, gap } = noteSizes;
/** Notes stand side by side if each can be this wide. */
const leastWidth = 140;
/** Notes that would leave less than this to the lanes are left out. */
const leastLanesHeight = 150;

export interface PlannedNote {
  atMs: number;
  lines: string[];
  width: number;
  height: number;
}

interface RowOfNotes {
  notes: PlannedNote[];
  /** Of the notes, and of the gap beneath them. */
  foot: number;
  bottom: number;
}

export function noteRows({ notes = [] }: Timeline, { width, height = Infinity, isCard }: NoteRoom): RowOfNotes[] {
  const rowCount = Math.ceil(notes.length / Math.max(1, Math.floor(width / (leastWidth + gap))));
  const perRow = Math.ceil(notes.length / rowCount);
  const room = (width + gap) / perRow - gap - 2 * padding;
  let bottom = 0;
  const rows = Array.from({ length: rowCount }, (_, row): RowOfNotes => {
    const own = notes.slice(row * perRow, (row + 1) * perRow).map((note) => planned(note, room));
    const foot = bottom + Math.max(...own.map((note) => note.height));
    bottom = foot + 2 * gap;
    return { notes: own, foot, bottom };
  });
  return rows.filter((row) => !isCard && row.bottom <= height - leastLanesHeight);
}

function planned({ atMs, text }: NonNullable<Timeline['notes']>[number], room: number): PlannedNote {
  const lines = wrapLines(withUnbrokenTimes(text), room, size, false)
    .flatMap((words) => breakLine(words, room, size))
    .map((words) => words.replaceAll('\u00a0', ' '));
  const width = Math.max(...lines.map((words) => textWidth(words, size))) + 2 * padding;
  return { atMs, lines, width, height: lines.length * lineHeight + 2 * padding };
}

const extraLaneHeight = 56;

/** @returns what a text's notes and extra lanes add to the usual height of a timeline. */
export function extraHeight(timeline: Timeline, room: NoteRoom): number {
  return notesHeight(timeline, room) + extraLaneHeight * timeline.lanes.filter(({ qualifier }) => qualifier).length;
}

/** @returns how much of a room's height a timeline's notes take. */
export function notesHeight(timeline: Timeline, room: NoteRoom): number {
  return noteRows(timeline, room).at(-1)?.bottom ?? 0;
}
