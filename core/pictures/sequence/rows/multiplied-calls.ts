/** Where retries multiply, a service gets more calls than its caller has tries. Those calls are numbered through the whole run. */
import type { MessageRow, SequenceRow } from '../sequence.ts';
import type { SequenceEntry } from './entry.ts';
import type { FoldedLoop, FoldedRow } from './fold.ts';

/** @returns the number of the row's first call, and how many there are in all; undefined unless they multiply. */
function numberingOf(
  { entries }: FoldedRow,
  all: readonly SequenceEntry[],
): { first: number; total: number } | undefined {
  const { key, attempt } = entries[0]!;
  const same = all.filter((entry) => entry.key === key);
  const index = same.indexOf(entries[0]!);
  const multiplies = same.length > (attempt?.limit ?? Infinity) && entries.some((entry) => entry.attempt?.number !== 1);
  const areInRow = same[index + entries.length - 1] === entries.at(-1);
  return multiplies && areInRow ? { first: index + 1, total: same.length } : undefined;
}

/** @returns the label of such a row in a loop: `calls 4 to 6 of 9`. */
export function runningCount(row: FoldedRow, all: readonly SequenceEntry[]): string | undefined {
  const numbering = numberingOf(row, all);
  if (!numbering) return undefined;
  const { first, total } = numbering;
  const { length } = row.entries;
  return length === total ? `call (${total} in all)` : `calls ${first} to ${first + length - 1} of ${total}`;
}

/** Up to this many are drawn one by one, because their number is the point. */
const mostDrawn = 16;

/** @returns a row for each round of a loop of such calls and their errors; undefined for any other loop. */
export function unrolled({ times, body }: FoldedLoop, all: readonly SequenceEntry[]): SequenceEntry[] | undefined {
  const [calls, errors, more] = body;
  if (times === undefined || calls?.is !== 'row' || errors?.is !== 'row' || more) return undefined;
  const numbering = numberingOf(calls, all);
  if (!numbering || numbering.total > mostDrawn || errors.entries[0]!.row.look !== 'error') return undefined;
  return calls.entries.map(({ row, ...call }, round) => {
    const text = `call ${numbering.first + round} fails`;
    const seqs: SequenceRow['seqs'] = [row.seqs[0], errors.entries[round]!.row.seqs[1]];
    // The heading tells how far apart they are.
    return { ...call, row: { ...(row as MessageRow), atMs: calls.entries[0]!.row.atMs, seqs, text, look: 'error' } };
  });
}
