import { describeOutcomes } from './describe-sequence.ts';
import { isDecisive, type Sequence, type SequenceRow } from './sequence.ts';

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
  const racing = sequence.rows.flatMap(({ isRacing }, index) => (isRacing ? index : []));
  if (racing.length === 0 || sequence.rows.length <= mostOwnRows) return cropped(sequence, row, mostOwnRows);
  return around(sequence, [...racing, Math.max(0, row)]);
}

/** A race can be far from its harm. @returns the rows near the wanted ones, with a caption for each gap. */
function around(sequence: Sequence, wanted: readonly number[]): Sequence {
  const reach = Math.floor(mostOwnRows / wanted.length / 2) - 1;
  const isKept = (index: number): boolean => wanted.some((each) => Math.abs(each - index) <= reach);
  const rows: SequenceRow[] = [];
  const places = sequence.rows.map((row, index) => {
    const column = sequence.columns[0]!.id;
    const { atMs, seqs } = row;
    if (isKept(index)) rows.push(row);
    else if (index === 0 || isKept(index - 1))
      rows.push({ is: 'note', column, look: 'caption', text: 'Some rows are left out here', atMs, seqs });
    return rows.length - 1;
  });
  const placeOf = (place: number): number => (places[Math.floor(place)] ?? -1) + Math.abs(place % 1);
  return {
    ...sequence,
    rows,
    periods: sequence.periods
      .map((period) => ({ ...period, from: placeOf(period.from), to: placeOf(period.to) }))
      .filter(({ from, to }) => Math.floor(from) < Math.floor(to)),
    loops: sequence.loops
      .filter(({ first, last }) => isKept(first) || isKept(last))
      .map((loop) => ({ ...loop, first: placeOf(loop.first), last: placeOf(loop.last) })),
  };
}

/** @returns at most `count` rows, most of them before the `wanted` one. */
function cropped(sequence: Sequence, wanted: number, count: number): Sequence {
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
