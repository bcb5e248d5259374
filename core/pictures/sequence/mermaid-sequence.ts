import { withDirection } from '../../text/direction.ts';
import { escape, indent } from '../words/mermaid.ts';
import { rowTimes } from './row-times.ts';
import {
  byRow,
  columnsOf,
  isAcross,
  isBand,
  isFailure,
  isDecisive,
  outcomesOf,
  rowText,
  type Sequence,
  type SequenceOutcome,
  type SequencePeriod,
  type SequenceRow,
} from './sequence.ts';
import { blockOf } from './text-block.ts';

/** A frame around some rows. */
interface MermaidBlock {
  first: number;
  last: number;
  opening: string;
}

type Lines = [row: number, lines: string[]];

/** Translucent, so that they suit Mermaid's light and dark themes. */
const tints = {
  outage: 'rect rgba(139, 144, 151, 0.22)',
  partition: 'rect rgba(204, 121, 167, 0.22)',
  neutral: 'rect rgba(0, 114, 178, 0.12)',
  good: 'rect rgba(0, 158, 115, 0.12)',
  guard: 'rect rgba(0, 158, 115, 0.25)',
  bad: 'rect rgba(213, 94, 0, 0.12)',
  racing: 'rect rgba(230, 159, 0, 0.25)',
  harm: 'rect rgba(213, 94, 0, 0.3)',
};

const activeLooks: readonly SequencePeriod['look'][] = [
  'works',
  'awaits',
  'holds',
  'mistaken',
  'harms',
  'keeps',
  'status',
];

export function mermaidSequence(sequence: Sequence): string {
  const { heading, notes = [], columns, rows, periods, loops, alternatives = [], omitted } = sequence;
  // A note needs a participant to stand over.
  const names = columns.length > 0 ? columns.map(({ name, settings }) => [name, settings ?? []].flat()) : [['Run']];
  const idOf = (column: string): string =>
    `p${Math.max(
      0,
      columns.findIndex(({ id }) => id === column),
    )}`;
  const everyone = names.length > 1 ? `p0,p${names.length - 1}` : 'p0';
  const times = rowTimes(sequence);
  const blocks = blocksOf(sequence);
  const across = (text: string | undefined): string[] =>
    text ? [`Note over ${everyone}: ${wrapped(text, Math.max(220, 150 * (names.length - 1)))}`] : [];
  const verdicts = (outcomes: readonly SequenceOutcome[] = []): string[] =>
    outcomes.flatMap(({ text, detail }) => across(detail ? `${text} ${detail}` : text));
  const bars = barLines(periods, idOf);
  const before = byRow<string[]>([
    ...alternatives.map(({ first, title }, index): Lines => [
      first,
      [`${index ? 'else' : 'alt'} ${wrapped(title, 400)}`],
    ]),
    ...rows.map((_, index): Lines => [index, bars(index - 0.5)]),
    ...blocks.map(({ first, opening }): Lines => [first, [opening]]),
    ...loops
      .filter(({ isUnrolled, text }) => isUnrolled && text !== '')
      .map(({ first, text }): Lines => [
        first,
        [`Note over ${columnsOf(rows[first]!).map(idOf).join(',')}: ${escape(text)}`],
      ]),
  ]);
  const after = byRow<string[]>([
    ...rows.map(({ decisive }, index): Lines => [index, [...bars(index), ...across(decisive && `⚠ ${decisive}`)]]),
    ...blocks.map(({ last }): Lines => [last, ['end']]),
    ...alternatives.map(({ last, claims }): Lines => [last, verdicts(claims)]),
    ...alternatives.slice(-1).map(({ last }): Lines => [last, ['end']]),
  ]);
  const body = rows.flatMap((row, index) =>
    [...before(index), lineOf(row, times[index], isAcross(row) ? () => everyone : idOf), ...after(index)].flat(),
  );
  const participants = names.map((lines, index) => `participant p${index} as ${lines.map(escape).join('<br/>')}`);
  const footer = [...verdicts(outcomesOf(sequence)), ...across(omitted)];
  const header = [heading, ...notes].flatMap(across);
  return ['sequenceDiagram', ...indent([...participants, ...header, ...nested(body), ...footer])].join('\n');
}

/** @returns the lines that end, begin and label bars: after a row, or at 2.5 before row 3. */
function barLines(periods: readonly SequencePeriod[], idOf: (column: string) => string): (place: number) => string[] {
  const bars = periods.filter(({ look, from, to }) => activeLooks.includes(look) && from < Math.floor(to));
  return byRow([
    ...bars.map(({ column, to }) => [Math.floor(to), `deactivate ${idOf(column)}`] as const),
    ...bars.map(({ column, from }) => [from, `activate ${idOf(column)}`] as const),
    ...periods.flatMap(({ column, from, label }) =>
      label ? [[from, `Note over ${idOf(column)}: ${wrapped(label, 230)}`] as const] : [],
    ),
  ]);
}

function lineOf(row: SequenceRow, time: string | undefined, idOf: (column: string) => string): string {
  const timed = (text: string): string =>
    wrapped([time, text, row.isRacing && 'the race'].filter(Boolean).join(' · '), 230);
  if (row.is === 'note') return `Note over ${idOf(row.column)}: ${timed(rowText(row))}`;
  const { from, to, text, course, isReply } = row;
  // Mermaid has no arrow that stops halfway.
  if (course === 'departs') return `Note over ${idOf(from)}: ${timed(text)}`;
  const arrow = `${isReply ? '--' : '-'}${course === 'lost' ? 'x' : '>>'}`;
  return `${idOf(from)}${arrow}${idOf(to)}: ${timed(isFailure(row) ? `⚠ ${text}` : text)}`;
}

function wrapped(text: string, width: number): string {
  // Mermaid rejects an empty label.
  return withDirection(blockOf(text, width).lines).map(escape).join('<br/>').trim() || '#32;';
}

/** Mermaid's frames must nest, so a band that would cross another frame is told only by its notes. @returns the outer ones first. */
function blocksOf({ rows, periods, loops }: Sequence): MermaidBlock[] {
  const blocks = loops.map(({ first, last, text, isUnrolled }) => ({
    first,
    last,
    opening: isUnrolled ? tints.bad : `loop ${escape(text)}`,
  }));
  for (const { from, to, look } of periods.filter(isBand)) {
    const first = Math.ceil(from);
    const last = Math.floor(to);
    const crosses = (other: MermaidBlock): boolean =>
      (other.first < first && first <= other.last && other.last < last) ||
      (first < other.first && other.first <= last && last < other.last);
    if (first <= last && !blocks.some(crosses))
      blocks.push({ first, last, opening: look === 'outage' ? tints.outage : tints.partition });
  }
  for (const [index, row] of rows.entries()) {
    const own = row.look === 'guard' || row.look === 'bad' || row.look === 'harm' ? row.look : row.tint;
    const tint = isDecisive(row) ? 'harm' : row.isRacing ? 'racing' : own;
    if (tint) blocks.push({ first: index, last: index, opening: tints[tint] });
  }
  return blocks.sort((a, b) => b.last - a.last);
}

function nested(lines: readonly string[]): string[] {
  let depth = 0;
  return lines.map((line) => {
    if (/^(end$|else )/.test(line)) depth--;
    const indented = '  '.repeat(depth) + line;
    if (/^(loop|rect|alt|else) /.test(line)) depth++;
    return indented;
  });
}
