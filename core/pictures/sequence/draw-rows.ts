/** Draws the rows of a sequence diagram from the top down, with the frames around them. */
import { type BarLayout, drawBarLabel, drawFlag } from './bars.ts';
import {
  alternativeGap,
  closeAlternative,
  closeLoop,
  openAlternative,
  type OpenLoop,
  openLoop,
  tintOf,
} from './draw-frames.ts';
import { directionsOf, drawMessage } from './draw-message.ts';
import { blockOnLifeline, drawNote, noteStyle } from './draw-note.ts';
import { type ColumnHeads, drawHeads } from './heads.ts';
import type { RowExtent, RowPlace, SequenceSheet, RowSides } from './sequence-sheet.ts';
import { byRow, columnsOf, type Sequence, type SequenceRow } from './sequence.ts';

/** The names are repeated after this many pixels, so that some are on screen wherever a page is scrolled to. */
const headsEvery = 900;
/** Fewer rows than this aren't worth repeating them for. */
const leastRowsAfterHeads = 6;

export function drawRows(sheet: SequenceSheet, sequence: Sequence, heads: ColumnHeads, bars: BarLayout): RowPlace[] {
  const { rows, loops, alternatives = [] } = sequence;
  const loopsAt = byRow(loops.map((loop) => [loop.first, loop] as const));
  const waitRoom = waitRooms(rows);
  const idleRoom = idleRooms(sequence);
  const open: OpenLoop[] = [];
  let headsY = sheet.y;
  let alternativeTop = 0;
  let previous: DrawnRow | undefined;
  return rows.map((row, index) => {
    sheet.reach = (column, side) => bars.reachAt(index, column, side);
    let barsFrom = sheet.y;
    const opening = alternatives.findIndex(({ first }) => first === index);
    if (opening > 0) sheet.y += alternativeGap;
    const overdue = sheet.y - headsY - headsEvery * (opening >= 0 || row.look === 'phase' ? 0.8 : 1);
    const isBreak = open.length === 0 && (opening >= 0 || row.is === 'note' || !row.isReply);
    if (overdue > 0 && isBreak && index <= rows.length - leastRowsAfterHeads) {
      headsY = sheet.y += opening > 0 ? 0 : 8;
      drawHeads(sheet, heads);
    }
    if (opening >= 0) {
      alternativeTop = sheet.y;
      openAlternative(sheet, alternatives[opening]!, opening);
      barsFrom = sheet.y;
    }
    for (const label of bars.labelsAt(index - 0.5)) widen(open.at(-1), drawBarLabel(sheet, label));
    for (const loop of loopsAt(index)) open.push(openLoop(sheet, loop, sequence));
    if (index > 0 && tintOf(row) !== tintOf(rows[index - 1]!)) sheet.y += 4;
    const lowest = sheet.y;
    if (previous && fitsBeside(sheet, row, previous)) sheet.y = previous.top;
    const top = sheet.y;
    const extent = drawRow(sheet, row, bars.labelsAt(index));
    sheet.y = Math.max(lowest, sheet.y) + Math.max(waitRoom.get(row.waitMs ?? 0) ?? 0, idleRoom[index] ?? 0);
    const bottom = sheet.y;
    previous = { row, top, bottom, right: extent.right };
    widen(open.at(-1), extent);
    while (open.at(-1)?.last === index) widen(open.at(-2), closeLoop(sheet, open.pop()!));
    if (index === rows.length - 1 || alternatives.some(({ first }) => first === index + 1)) sheet.y += 8;
    const barsTo = sheet.y;
    const closing = alternatives.find(({ last }) => last === index);
    if (closing) closeAlternative(sheet, closing, alternativeTop);
    return { top, anchor: extent.anchor, bottom, barsFrom, barsTo };
  });
}

interface DrawnRow {
  row: SequenceRow;
  top: number;
  bottom: number;
  right: number;
}

/** Statuses that begin together stand side by side. One below the other, they would read as a series of events. */
function fitsBeside(sheet: SequenceSheet, row: SequenceRow, previous: DrawnRow): boolean {
  const areTogether = previous.row.look === 'status' && previous.row.atMs === row.atMs && previous.bottom === sheet.y;
  if (row.look !== 'status' || !areTogether || row.decisive !== undefined) return false;
  const { font, padding } = noteStyle(row);
  return blockOnLifeline(sheet, row, font, padding).left > previous.right + 4;
}

/** @returns the room below each row of a design after which much of its time passes without any note on a wait. */
function idleRooms({ rows, times }: Sequence): number[] {
  if (times !== 'rounded') return [];
  const lengthMs = rows.reduce((latest, { atMs }) => Math.max(latest, atMs), 0) - (rows[0]?.atMs ?? 0);
  return rows.map(({ atMs, seqs, waitMs }, index) => {
    const gapMs = (rows[index + 1]?.atMs ?? 0) - atMs;
    const isIdle = waitMs === undefined && seqs[0] === seqs[1] && gapMs >= Math.max(100, lengthMs / 4);
    return isIdle ? Math.round((32 * gapMs) / lengthMs) : 0;
  });
}

/** @param labels of the bars that begin at it. */
function drawRow(sheet: SequenceSheet, row: SequenceRow, labels: ReturnType<BarLayout['labelsAt']>): RowExtent {
  const column = columnsOf(row).at(-1)!;
  const arrow = row.is === 'message' && row.from !== row.to ? row : undefined;
  const note = row.is === 'note' ? row : ({ ...row, is: 'note', column, look: 'plain' } as const);
  const extent = arrow ? drawMessage(sheet, arrow) : drawNote(sheet, note);
  for (const [index, label] of labels.entries()) {
    // The far side of an arrow's end is free.
    const side = arrow && index === 0 && directionsOf(sheet, arrow)[[arrow.to, arrow.from].indexOf(label.column)];
    widen(extent, (side && drawFlag(sheet, label, side, extent.anchor)) || drawBarLabel(sheet, label));
  }
  if (row.decisive) widen(extent, drawNote(sheet, { ...note, look: 'harm', isWide: true, text: row.decisive }));
  return extent;
}

function widen(sides: RowSides | undefined, { left, right }: RowSides): void {
  if (sides) Object.assign(sides, { left: Math.min(sides.left, left), right: Math.max(sides.right, right) });
}

/** @returns the room below each length of wait. It is partly to scale and partly by rank, so that short waits differ beside a long one. */
function waitRooms(rows: readonly SequenceRow[]): Map<number, number> {
  const lengths = [...new Set(rows.map(({ waitMs = 0 }) => waitMs))]
    .filter((ms) => ms > 0 && ms < Infinity)
    .sort((a, b) => a - b);
  const most = Math.min(36, 12 * (lengths.length - 1));
  const roomOf = (ms: number, rank: number): number =>
    most * (rank / (lengths.length - 1) + (ms - lengths[0]!) / lengths.at(-1)!);
  return new Map(lengths.map((ms, rank) => [ms, rank && Math.round(roomOf(ms, rank))]));
}
