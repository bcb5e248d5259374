/** Turns folded entries into numbered rows, and places loops and periods among them. */
import { bisect } from '../../../collections/bisect.ts';
import { columnsOf, type Sequence, type SequencePeriod, type SequenceRow } from '../sequence.ts';
import type { Instant } from '../../stage/track.ts';
import { formatCount } from '../../../text/count.ts';
import { justAfter, noteEntry, type SequenceEntry, type TimedPeriod } from './entry.ts';
import { type Folded, type FoldedLoop, type FoldedRow, rowsIn } from './fold.ts';
import { loopText, loopWaitsText, rangeText, waitsOf } from './loop-text.ts';
import { runningCount, unrolled } from './multiplied-calls.ts';
import { unfold } from './unfold.ts';
import { backoffText } from './wording.ts';

interface PlacedRow {
  row: SequenceRow;
  seq: number;
  /** From the outermost inwards. */
  loops: readonly FoldedLoop[];
}

interface LayoutOptions {
  /** The entries through which calls are numbered where retries multiply. That replaces their labels. */
  numbered?: readonly SequenceEntry[];
  hidesTimes?: boolean;
}

export type SequenceLayout = Pick<Sequence, 'rows' | 'loops' | 'periods'>;

export function layOut(
  nodes: readonly Folded[],
  periods: readonly TimedPeriod[],
  { numbered = [], hidesTimes = false }: LayoutOptions,
): SequenceLayout {
  const folded = unfold(nodes, (loop) => rowsIn(loop.body).some((row) => runningCount(row, numbered)));
  const placed = folded.flatMap((node) => placedRows(node, [], numbered));
  const waits = waitsBefore(folded).map(({ note, to }): TimedPeriod => {
    const { row, seq } = addWait(placed, note);
    return { column: columnsOf(row)[0]!, look: 'waits', from: { atMs: row.atMs, seq }, to };
  });
  const loops = [...spansOf(placed)].map(([loop, span]) => ({
    ...span,
    ...(placed[span.first]!.loops[0] === loop && unrolled(loop, numbered)
      ? { text: loopWaitsText(loop), isUnrolled: true }
      : { text: loopText(loop, hidesTimes) }),
  }));
  const unordered = placed.map((row) => row.loops.some(({ times }) => times === undefined));
  const place = ({ isExact, ...period }: TimedPeriod): SequencePeriod[] => {
    const found = (isExact ? placeExactly : period.look === 'works' ? placeWork : placePeriod)(period, placed);
    if (period.look !== 'works' && period.look !== 'awaits') return found;
    return found.filter(({ from, to }) =>
      [from, to].every((end) => (isExact || Number.isInteger(end)) && !unordered[Math.floor(end)]),
    );
  };
  return { rows: placed.map(({ row }) => row), loops, periods: [...periods, ...waits].flatMap(place) };
}

function spansOf(placed: readonly PlacedRow[]): Map<FoldedLoop, { first: number; last: number }> {
  const spans = new Map<FoldedLoop, { first: number; last: number }>();
  for (const [index, { loops }] of placed.entries())
    for (const loop of loops) spans.set(loop, { first: spans.get(loop)?.first ?? index, last: index });
  return spans;
}

/** A wait that begins with a timeout shares its note. @returns the row that shows it. */
function addWait(placed: PlacedRow[], wait: PlacedRow): PlacedRow {
  const place = bisect(placed, ({ seq }) => seq > wait.seq);
  const before = placed[place - 1];
  if (before?.row.is === 'note' && before.seq === Math.floor(wait.seq) && before.loops.length === wait.loops.length) {
    before.row = { ...before.row, look: 'wait', text: `${before.row.text}. ${wait.row.text}`, waitMs: wait.row.waitMs };
    return before;
  }
  placed.splice(place, 0, wait);
  return wait;
}

/** @param all the entries of the run. */
function placedRows(node: Folded, loops: readonly FoldedLoop[], all: readonly SequenceEntry[]): PlacedRow[] {
  if (node.is === 'loop') {
    const rounds = loops.length === 0 ? unrolled(node, all) : undefined;
    if (rounds) return rounds.map(({ row, seq }) => ({ row, seq, loops: [node] }));
    const rows = node.body.flatMap((inner) => placedRows(inner, [...loops, node], all));
    return node.times === undefined ? sharingOneTime(rows) : rows;
  }
  const first = node.entries[0]!;
  const seqs: SequenceRow['seqs'] = [first.row.seqs[0], node.entries.at(-1)!.row.seqs[1]];
  const count = loops.at(-1)?.times === undefined ? undefined : runningCount(node, all);
  return [{ row: { ...first.row, seqs, text: count ?? textOfRow(node, loops.at(-1)) }, seq: first.seq, loops }];
}

/** Counted rows have no order in time, so all are dated from the first of them. */
function sharingOneTime(rows: readonly PlacedRow[]): PlacedRow[] {
  const inTime = rows.toSorted((a, b) => a.seq - b.seq);
  return rows.map((placed, index) => ({
    ...placed,
    seq: inTime[index]!.seq,
    row: { ...placed.row, atMs: inTime[0]!.row.atMs },
  }));
}

function textOfRow({ entries }: FoldedRow, loop: FoldedLoop | undefined): string {
  const { row, kind = row.text, attempt } = entries[0]!;
  const text = entries.every((entry) => entry.row.text === row.text) ? row.text : kind;
  const { number, limit } = attempt ?? {};
  if (loop && loop.times === undefined && entries.length > 1) {
    const count = formatCount(entries.length);
    return row.is === 'note'
      ? `${text} (${entries.length === 2 ? 'twice' : `${count} times`})`
      : `${count} × ${(number ?? 1) > 1 ? 'retry' : text}`;
  }
  if (number === undefined || entries.some((entry) => entry.attempt?.number !== number)) return text;
  const which = `try ${number}${limit === undefined ? '' : ` of ${limit}`}`;
  return text === 'call' ? which : `${which}: ${text}`;
}

/** A loop's heading tells the waits between its own rounds. */
function waitsBefore(nodes: readonly Folded[], loops: readonly FoldedLoop[] = []): { note: PlacedRow; to: Instant }[] {
  return nodes.flatMap((node, place) => {
    if (node.is === 'loop') return node.times === undefined ? [] : waitsBefore(node.body, [...loops, node]);
    const { row, attempt, waitNote } = node.entries[0]!;
    if (!attempt?.wait) return [];
    const { from, to } = attempt.wait;
    const waitsMs = waitsOf(place === 0 ? node.entries.slice(0, 1) : node.entries);
    const usual = noteEntry(justAfter(from, 'wait'), columnsOf(row)[0]!, 'wait', backoffText(rangeText(waitsMs)));
    const own = waitNote ?? usual;
    const { text } = (waitsMs.length > 1 ? usual : own).row;
    const around = place === 0 ? loops.slice(0, -1) : loops;
    return { note: { row: { ...own.row, text, waitMs: waitsMs[0] }, seq: own.seq, loops: around }, to };
  });
}

function placeExactly({ from, to, ...period }: TimedPeriod, placed: readonly PlacedRow[]): SequencePeriod[] {
  const placeOf = (end: number): number => {
    const next = bisect(placed, ({ seq }) => seq >= end);
    return placed[next]?.seq === end ? next : next - 0.5;
  };
  const place = { from: placeOf(from.seq), to: placeOf(to?.seq ?? Infinity) };
  return place.from < place.to ? [{ ...period, ...place }] : [];
}

/** Work is drawn only if both its request and its reply are. */
function placeWork({ from, to, ...period }: TimedPeriod, placed: readonly PlacedRow[]): SequencePeriod[] {
  const rowAt = (instant: Instant | undefined, end: 'from' | 'to'): number =>
    placed.findIndex(({ row, seq }) => seq === instant?.seq && row.is === 'message' && row[end] === period.column);
  const request = rowAt(from, 'to');
  const reply = request < 0 ? -1 : rowAt(to, 'from');
  return reply > request ? [{ ...period, from: request, to: reply }] : [];
}

/** A message and what it starts or ends are this close in time. */
const promptMs = 100;

/** @returns nothing for a period that lies between two rows, as it does in the later rounds of a loop. */
function placePeriod({ from, to, ...period }: TimedPeriod, placed: readonly PlacedRow[]): SequencePeriod[] {
  const placeOf = (instant: Instant, isEnd: boolean): number => {
    const next = bisect(placed, ({ seq }) => seq >= instant.seq);
    const touches = (index: number, end: 'from' | 'to'): boolean => {
      const row = placed[index]?.row;
      const isOwn = row?.is === 'note' ? row.column === period.column : row?.[end] === period.column;
      return isOwn && Math.abs(row!.atMs - instant.atMs) < promptMs;
    };
    if (placed[next]?.seq === instant.seq && (touches(next, 'to') || touches(next, 'from'))) return next;
    if (isEnd && period.look !== 'waits' && placed[next]?.row.is === 'message' && touches(next, 'from')) return next;
    if (placed[next - 1]?.row.is === 'message' && touches(next - 1, 'to')) return next - 1;
    const isWait = period.look === 'waits' || period.look === 'awaits';
    const isOwnMessage = (index: number): boolean => placed[index]?.row.is === 'message' && touches(index, 'from');
    if (isEnd || !isWait) return isEnd && touches(next, 'from') ? next : next - 0.5;
    // Only a wait for a lock has a legend. It begins with the request, whose replies have no rows.
    const requests = period.look === 'waits' && period.legend ? [next - 1, next - 2, next - 3] : [];
    return [...requests, next].find(isOwnMessage) ?? next - 0.5;
  };
  const place = { from: placeOf(from, false), to: to ? placeOf(to, true) : placed.length - 0.5 };
  return place.from < place.to ? [{ ...period, ...place }] : [];
}
