import { rowTimes } from '../../pictures/sequence/row-times.ts';
import { isAcross, rowText, type Sequence, type SequenceRow } from '../../pictures/sequence/sequence.ts';
import { oneLine } from '../docs/design-verdict.ts';

/** @returns a sequence diagram for a terminal: a line for each row, indented inside loops. */
export function sequenceLines(sequence: Sequence): string[] {
  const { rows, alternatives = [], omitted } = sequence;
  const loops = sequence.loops.filter(({ isUnrolled }) => !isUnrolled);
  const times = rowTimes(sequence);
  const timeWidth = times.reduce((widest, time = '') => Math.max(widest, time.length), 0);
  const indented = (depth: number, text: string, time = ''): string =>
    `${time.padStart(timeWidth)}${'  '.repeat(depth + 1)}${text}`;
  const lines = rows.flatMap((row, index) => {
    const around = loops.filter(({ first, last }) => first <= index && index <= last);
    return [
      ...alternatives.filter(({ first }) => first === index).map(({ title }) => `Case: ${title}`),
      ...around.flatMap(({ first, text }, depth) => (first === index ? indented(depth, `Loop: ${text}`) : [])),
      indented(around.length, `${rowLine(sequence, row)}${row.isRacing ? '  ← the race' : ''}`, times[index]),
      ...(row.decisive ? [indented(around.length, `↑ ${row.decisive}`)] : []),
    ];
  });
  return [...lines, ...(omitted === undefined ? [] : [omitted])].map(oneLine);
}

export function rowLine({ columns }: Sequence, row: SequenceRow): string {
  const nameOf = (column: string): string => columns.find(({ id }) => id === column)?.name ?? column;
  if (row.is === 'message') return `${nameOf(row.from)} → ${nameOf(row.to)}: ${rowText(row)}`;
  return isAcross(row) ? rowText(row) : `${nameOf(row.column)}: ${rowText(row)}`;
}
