import { escape, indent } from '../views/mermaid.ts';
import {
  columnsOf,
  isBand,
  isFailure,
  rowText,
  rowTimes,
  type Sequence,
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

/** Translucent, so that they suit Mermaid's light and dark themes. */
const tints = {
  outage: 'rect rgba(139, 144, 151, 0.22)',
  partition: 'rect rgba(204, 121, 167, 0.22)',
  guard: 'rect rgba(0, 158, 115, 0.25)',
  failures: 'rect rgba(213, 94, 0, 0.12)',
  harm: 'rect rgba(213, 94, 0, 0.3)',
};

export function mermaidSequence(sequence: Sequence): string {
  const { columns, rows, periods, loops, outcome, omitted } = sequence;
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
  const bars = periods.filter(({ look }) => ['works', 'awaits', 'holds', 'mistaken', 'harms'].includes(look));
  const activations = (verb: string, at: (bar: SequencePeriod) => boolean): string[] =>
    bars.filter(at).map(({ column }) => `${verb} ${idOf(column)}`);
  const body = rows.flatMap((row, index) => [
    ...(index === 0 ? activations('activate', ({ from }) => from < 0) : []),
    ...blocks.filter(({ first }) => first === index).map(({ opening }) => opening),
    ...loops
      .filter(({ first, isUnrolled, text }) => first === index && isUnrolled && text !== '')
      .map(({ text }) => `Note over ${columnsOf(row).map(idOf).join(',')}: ${escape(text)}`),
    lineOf(row, times[index], row.look === 'remark' ? () => everyone : idOf),
    ...activations('deactivate', ({ from, to }) => Math.floor(to) === index && Math.floor(from) < index),
    ...activations('activate', ({ from, to }) => Math.floor(from) === index && Math.floor(to) > index),
    ...blocks.filter(({ last }) => last === index).map(() => 'end'),
  ]);
  const footer = [outcome?.text, omitted]
    .filter((text) => text !== undefined)
    .map((text) => `Note over ${everyone}: ${wrapped(text, Math.max(220, 150 * (names.length - 1)))}`);
  const participants = names.map((lines, index) => `participant p${index} as ${lines.map(escape).join('<br/>')}`);
  return ['sequenceDiagram', ...indent([...participants, ...nested(body), ...footer])].join('\n');
}

function lineOf(row: SequenceRow, time: string | undefined, idOf: (column: string) => string): string {
  const timed = (text: string): string => wrapped(time === undefined ? text : `${time} · ${text}`, 230);
  if (row.is === 'note') return `Note over ${idOf(row.column)}: ${timed(rowText(row))}`;
  const { from, to, text, course, isReply } = row;
  // Mermaid has no arrow that stops halfway.
  if (course === 'departs') return `Note over ${idOf(from)}: ${timed(text)}`;
  const arrow = `${isReply ? '--' : '-'}${course === 'lost' ? 'x' : '>>'}`;
  return `${idOf(from)}${arrow}${idOf(to)}: ${timed(isFailure(row) ? `⚠ ${text}` : text)}`;
}

function wrapped(text: string, width: number): string {
  return blockOf(text, width).lines.map(escape).join('<br/>');
}

/** Mermaid's frames must nest, so a band that would cross another frame is told only by its notes. @returns the outer ones first. */
function blocksOf({ rows, periods, loops }: Sequence): MermaidBlock[] {
  const blocks = loops.map(({ first, last, text, isUnrolled }) => ({
    first,
    last,
    opening: isUnrolled ? tints.failures : `loop ${escape(text)}`,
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
  for (const [index, { look }] of rows.entries())
    if (look === 'harm' || look === 'guard') blocks.push({ first: index, last: index, opening: tints[look] });
  return blocks.sort((a, b) => b.last - a.last);
}

function nested(lines: readonly string[]): string[] {
  let depth = 0;
  return lines.map((line) => {
    if (line === 'end') depth--;
    const indented = '  '.repeat(depth) + line;
    if (/^(loop|rect) /.test(line)) depth++;
    return indented;
  });
}
