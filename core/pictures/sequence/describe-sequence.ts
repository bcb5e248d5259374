/** A sequence diagram in sentences, for screen readers and captions. */
import { rowTimes } from './row-times.ts';
import {
  byRow,
  columnsOf,
  isAcross,
  outcomesOf,
  rowText,
  type Sequence,
  type SequenceOutcome,
  type SequenceRow,
} from './sequence.ts';

export function describeSequence(sequence: Sequence): string {
  const { heading, notes = [], columns, rows, periods, alternatives = [] } = sequence;
  const loops = sequence.loops.filter(({ isUnrolled }) => !isUnrolled);
  const times = rowTimes(sequence);
  const before = byRow([
    ...alternatives.map(({ first, title }, index) => [first, `Case ${index + 1}: ${title}`] as const),
    ...loops.map(({ first, text }) => [first, `Loop: ${text}`] as const),
  ]);
  const after = byRow([
    ...periods.map(
      ({ from, column, label }) => [Math.ceil(from), label && `${nameOf(sequence, column)}: ${label}`] as const,
    ),
    ...loops.map(({ last }) => [last, 'End of loop'] as const),
    ...alternatives.map(({ last, claims = [] }) => [last, describeOutcomes(claims)] as const),
  ]);
  return sentences([
    heading,
    ...notes,
    ...columns.map(({ name, settings }) => settings && `${name}: ${settings}`),
    ...rows.flatMap((row, index) => [
      ...before(index),
      `${times[index] === undefined ? '' : `At ${times[index]}, `}${describeRow(sequence, row)}`,
      row.tint && (row.tint === 'neutral' ? 'Highlighted' : `Highlighted as ${row.tint}`),
      ...after(index),
    ]),
    describeOutcomes(outcomesOf(sequence)),
  ]);
}

/** @returns `Shop to Bank: charge.` */
export function describeRow(sequence: Sequence, row: SequenceRow): string {
  const names = columnsOf(row).map((id) => nameOf(sequence, id));
  const kind = row.look === 'phase' ? 'Phase' : 'Note';
  return sentences([
    `${isAcross(row) ? kind : names.join(' to ')}: ${rowText(row)}`,
    row.isRacing ? 'Part of the race' : undefined,
    row.decisive,
  ]);
}

export function describeOutcomes(outcomes: readonly SequenceOutcome[]): string {
  return sentences(outcomes.flatMap(({ text, detail }) => [text, detail]));
}

function nameOf({ columns }: Sequence, column: string): string | undefined {
  return columns.find(({ id }) => id === column)?.name;
}

function sentences(texts: readonly (string | undefined)[]): string {
  return texts.flatMap((text) => (text ? text.replace(/(?<![.!?]”?)$/, '.') : [])).join(' ');
}
