/**
 * The rows, loops and bars of one run. It reads the trace, and runs no code.
 *
 *   records ──a reader for each subject──▶ drafts ──order.ts──▶ entries ──crop.ts──▶ ──fold.ts, lay-out.ts──▶ rows
 */
import { columnsOf } from '../../../pictures/sequence/sequence.ts';
import { narrator } from '../../../machines/program/design-protocol.ts';
import type { SequenceEntry } from '../../../pictures/sequence/rows/entry.ts';
import { fold, type FoldStyle } from '../../../pictures/sequence/rows/fold.ts';
import { layOut, type SequenceLayout } from '../../../pictures/sequence/rows/lay-out.ts';
import { tieBars } from './bars.ts';
import { readBreakers } from './breakers.ts';
import { callsOf, readCalls } from './calls.ts';
import { causeNotes, markRacing } from './cause.ts';
import { cropAfterBreak, cropAsShown } from './crop.ts';
import { type DraftRow, joinDrafts } from './draft.ts';
import { readFaults } from './faults.ts';
import { nameFlows } from './flows.ts';
import { latencyIn } from './journey.ts';
import { readKeys } from './keys.ts';
import { readNotes } from './notes.ts';
import { inOrder } from './order.ts';
import { readRetries } from './retries.ts';
import { readSessions } from './sessions.ts';
import type { DiagramSource } from './source.ts';
import { unsentNotes } from './unsent.ts';
import { endingRows, hasFailed, markDecisive } from './verdict.ts';
import { readZooKeeperCalls } from './zookeeper-calls.ts';

/** Order is what a design is about, so rows are counted only as a last resort, and landmarks never are. */
const foldStyle: FoldStyle = {
  rowsForThree: 10,
  efforts: [
    { sameLandmarks: Infinity, longest: Infinity, saving: 1 },
    { sameLandmarks: Infinity, longest: 22, saving: 3 },
  ],
};

export function runLayout(source: DiagramSource, isCounterexample: boolean): SequenceLayout {
  const faults = readFaults(source);
  const retries = readRetries(source);
  const calls = callsOf(source, faults, retries);
  const { rows, bars } = joinDrafts([
    faults,
    retries,
    readCalls(source, calls),
    readBreakers(source),
    readNotes(source),
    readKeys(source),
    readSessions(source, faults),
    { rows: unsentNotes(source, faults) },
    { rows: readZooKeeperCalls(source, faults) },
    { rows: isCounterexample || hasFailed(source) ? causeNotes(source) : [] },
  ]);
  markDecisive(source, rows);
  markRacing(source, rows);
  const ordered = inOrder([...rows.filter(({ isHidden }) => !isHidden), ...endingRows(source, rows)]);
  retries.numberTries(ordered);
  nameFlows(source, calls, ordered);
  fillGaps(source, ordered);
  const periods = tieBars(bars, ordered, faults, latencyIn(source));
  const all = ordered.map(entryOf);
  // The cause of a failure may lie anywhere, so `show` doesn't apply to one.
  const shown = isCounterexample
    ? cropAfterBreak(all, ordered, source)
    : hasFailed(source)
      ? all
      : cropAsShown(all, periods, source);
  const layout = layOut(fold(withBackoffs(shown, ordered), foldStyle), periods, {
    hidesTimes: source.plan.show.times === false,
  });
  return { ...layout, periods: withVisibleHoldings(layout.periods) };
}

/** The bar of a backoff under a lock would cover the holder's, and look like a wait for that lock. */
function withVisibleHoldings(periods: SequenceLayout['periods']): SequenceLayout['periods'] {
  const holdings = periods.filter(({ look }) => look === 'holds');
  return periods.filter(
    ({ look, legend, column, from }) =>
      look !== 'waits' ||
      legend !== undefined ||
      !holdings.some((held) => held.column === column && held.from <= from && from < held.to),
  );
}

/** A row that no code causes, such as an expiry, gets the line that last concerned its column. The narrator borrows a column. */
function fillGaps({ plan }: DiagramSource, rows: readonly DraftRow[]): void {
  const lines = new Map(plan.starts.toReversed().map(({ who, line }) => [who, line]));
  for (const { row } of rows) {
    const columns = columnsOf(row);
    row.line ||= lines.get(columns[0]!) ?? plan.starts[0]?.line ?? 1;
    for (const column of columns) lines.set(column, row.line);
    if (row.is === 'note' && row.column === narrator) row.column = plan.columns[0]?.id ?? narrator;
  }
}

function entryOf({ row, isLandmark = false, isTimeout = false, attempt }: DraftRow, seq: number): SequenceEntry {
  const key = [...columnsOf(row), row.look, row.tint, row.waitMs, row.text].join('\n');
  return { row, seq, key, isLandmark, isTimeout, attempt: attempt && { ...attempt, wait: undefined } };
}

/** Hands each backoff to the try after it, so that tries repeat each other however long their waits are. */
function withBackoffs(entries: readonly SequenceEntry[], drafts: readonly DraftRow[]): SequenceEntry[] {
  const remaining = new Map(entries.map((entry) => [drafts[entry.seq], entry]));
  for (const entry of entries) {
    const backoff = drafts[entry.seq]!.attempt?.backoff;
    const note = remaining.get(backoff);
    if (!note || !entry.attempt) continue;
    const { row, seq } = note;
    const before = drafts[seq - 1];
    const sharesNote = before?.isTimeout && before.points[0].who === backoff!.points[0].who;
    entry.waitNote = { row, seq: sharesNote ? seq - 0.75 : seq };
    entry.attempt.wait = { from: { atMs: row.atMs, seq }, to: { atMs: row.atMs + row.waitMs!, seq: entry.seq } };
    remaining.delete(backoff);
  }
  return [...remaining.values()];
}
