import { describeOutcomes } from './describe-sequence.ts';
import { isDecisive, type Sequence } from './sequence.ts';

/** More rows than this don't read as one picture. */
export const mostRows = 48;
/** An author who wrote every row gets to see more of them. */
const mostOwnRows = 120;

/** @param seq a record that must be in it. @returns as much of a sequence as a picture has room for. */
export function excerptOf(sequence: Sequence, seq: number): Sequence {
  const wanted = sequence.rows.findLastIndex(({ seqs: [first] }) => first <= seq);
  return cropped(sequence, wanted, mostRows);
}

/** The same for a design. @param row one that must be in it; by default the decisive one, or else the first. */
export function excerptAtRow(sequence: Sequence, row: number = sequence.rows.findIndex(isDecisive)): Sequence {
  return cropped(sequence, row, mostOwnRows);
}

/** @returns at most `count` rows, most of them before the `wanted` one. */
export function cropped(sequence: Sequence, wanted: number, count: number): Sequence {
  const { rows, periods, loops, alternatives, omitted = '' } = sequence;
  if (rows.length <= count) return sequence;
  const start = Math.max(0, Math.min(wanted - count * 0.75, rows.length - count));
  const crop = <Span extends { first: number; last: number }>(span: Span): Span[] => {
    const first = Math.max(0, span.first - start);
    const last = Math.min(count - 1, span.last - start);
    return first <= last ? [{ ...span, first, last }] : [];
  };
  const remarks = rows.toSpliced(start, count).filter((row) => row.is === 'note' && row.hasRemark);
  const notes = [
    `Shows rows ${start + 1} to ${start + count} of ${rows.length}.`,
    ...remarks.slice(0, mostRows).map(({ text }) => `Not shown: “${text}”.`),
    ...(alternatives ?? [])
      .filter((alternative) => crop(alternative).length === 0)
      .map(({ title, claims = [] }) => `Not shown: the case “${title}”. ${describeOutcomes(claims)}`.trim()),
  ];
  return {
    ...sequence,
    rows: rows.slice(start, start + count),
    periods: periods
      .map((period) => ({
        ...period,
        from: Math.max(-0.5, period.from - start),
        to: Math.min(count - 0.5, period.to - start),
      }))
      .filter(({ from, to }) => from < to),
    loops: loops.flatMap(crop),
    alternatives: alternatives?.flatMap(crop),
    omitted: [...notes, omitted].join(' ').trim(),
  };
}
