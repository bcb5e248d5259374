import type { Sequence } from './sequence.ts';

/** More rows than this don't read as one picture. */
export const mostRows = 48;

/** @param seq a record that must be in it. @returns as much of a sequence as a picture has room for. */
export function excerptOf(sequence: Sequence, seq: number): Sequence {
  const { columns, rows, periods, loops, omitted = '', ...rest } = sequence;
  if (rows.length <= mostRows) return sequence;
  const wanted = rows.findLastIndex(({ seqs: [first] }) => first <= seq);
  const start = Math.max(0, Math.min(wanted - mostRows * 0.75, rows.length - mostRows));
  const last = mostRows - 1;
  const remarks = rows.toSpliced(start, mostRows).filter((row) => row.is === 'note' && row.hasRemark);
  const notes = remarks.map(({ text }) => `Not shown: “${text}”.`);
  return {
    ...rest,
    columns,
    rows: rows.slice(start, start + mostRows),
    periods: periods
      .map((period) => ({
        ...period,
        from: Math.max(-0.5, period.from - start),
        to: Math.min(last + 0.5, period.to - start),
      }))
      .filter(({ from, to }) => from < to),
    loops: loops
      .map((loop) => ({ ...loop, first: Math.max(0, loop.first - start), last: Math.min(last, loop.last - start) }))
      .filter((loop) => loop.first <= loop.last),
    omitted: [`Shows rows ${start + 1} to ${start + mostRows} of ${rows.length}.`, ...notes, omitted].join(' ').trim(),
  };
}
