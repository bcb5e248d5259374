/** The sequence diagram of a design. Its cases become alternatives, after the rows that they share. */
import { columnsOf, type NoteRow, type Sequence, type SequenceOutcome } from '../../../pictures/sequence/sequence.ts';
import { narrator } from '../../../machines/program/design-protocol.ts';
import type { SequenceLayout } from '../../../pictures/sequence/rows/lay-out.ts';
import type { DesignRun } from '../design.ts';
import { runLayout } from './run-layout.ts';
import { diagramSource } from './source.ts';
import { verdictLines } from './verdict.ts';

/** @param runs all cases as written, or one counterexample with its `heading`. */
export function designSequence(runs: readonly DesignRun[], heading?: string): Sequence {
  const { plan, real, cause } = runs[0]!;
  const isCounterexample = heading !== undefined;
  const sources = runs.map(diagramSource);
  const layouts = sources.map((source) => runLayout(source, isCounterexample));
  const claims = splitCommon<SequenceOutcome>(sources.map((source) => verdictLines(source, isCounterexample)));
  // Captions describe the run as written.
  const captions = splitCommon(runs.map((run) => (isCounterexample ? [] : run.plan.captions)));
  const sequence: Sequence = {
    heading: real ? 'Recorded on a real ZooKeeper' : heading,
    notes: cause?.notes,
    columns: columnsIn(runs),
    rows: [],
    loops: [],
    periods: [],
    claims: claims.common,
    clockMs: plan.clockMs,
    times: plan.show.times === false ? 'hidden' : 'rounded',
  };
  if (runs.length === 1) {
    append(sequence, layouts[0]!, 0);
    addCaptions(sequence, captions.common, 0);
    return sequence;
  }
  // Real runs are alike only by chance.
  const shared = real ? 0 : sharedRows(layouts);
  addCaptions(sequence, captions.common);
  append(sequence, layouts[0]!, 0, shared);
  sequence.alternatives = layouts.map((layout, index) => {
    const first = sequence.rows.length;
    append(sequence, layout, shared);
    addCaptions(sequence, captions.own[index]!, first);
    return { first, last: sequence.rows.length - 1, title: plan.cases[index]!, claims: claims.own[index] };
  });
  return sequence;
}

/** A name or subtitle that differs between cases lists its variants. */
function columnsIn(runs: readonly DesignRun[]): Sequence['columns'] {
  const all = runs
    .map(({ plan }) => plan.columns)
    .sort((a, b) => b.length - a.length)
    .flat();
  return [...new Set(all.map(({ id }) => id))].map((id) => {
    const variants = (field: 'name' | 'subtitle'): string =>
      [...new Set(all.flatMap((column) => (column.id === id ? (column[field] ?? []) : [])))].join(' / ');
    const settings = variants('subtitle');
    return { id, name: variants('name'), ...(settings && { settings }) };
  });
}

function splitCommon<Item>(lists: readonly Item[][]): { common: Item[]; own: Item[][] } {
  const keys = lists.map((list) => new Set(list.map((item) => JSON.stringify(item))));
  const isCommon = (item: Item): boolean => keys.every((each) => each.has(JSON.stringify(item)));
  return { common: lists[0]!.filter(isCommon), own: lists.map((list) => list.filter((item) => !isCommon(item))) };
}

/** @param first where the part begins that they end. It gets a caption if it would be empty. */
function addCaptions({ rows, columns }: Sequence, texts: readonly string[], first?: number): void {
  const { atMs = 0, seqs = [0, 0] } = rows.at(-1) ?? {};
  const caption: Omit<NoteRow, 'text'> = {
    is: 'note',
    column: columns[0]?.id ?? narrator,
    look: 'caption',
    atMs,
    seqs: [seqs[1], seqs[1]],
  };
  for (const text of texts) rows.push({ ...caption, text });
  if (rows.length === first) rows.push({ ...caption, text: 'Nothing to draw' });
}

function append(sequence: Sequence, { rows, loops, periods }: SequenceLayout, start: number, end = rows.length): void {
  const shift = sequence.rows.length - start;
  sequence.rows = sequence.rows.concat(rows.slice(start, end));
  for (const loop of loops)
    if (loop.first >= start && loop.last < end)
      sequence.loops.push({ ...loop, first: loop.first + shift, last: loop.last + shift });
  for (const period of periods) {
    // A store's first keys differ by case, as does what the last shared row does to it. Those bars begin in the alternative.
    if (period.look === 'keeps' && end < rows.length && (period.from < 0 || period.from >= end - 1)) continue;
    const from = Math.max(period.from, start - 0.5) + shift;
    const to = Math.min(period.to, end - 0.5) + shift;
    if (from < to) sequence.periods.push({ ...period, from, to });
  }
}

/** Times that are this close differ only by messages that have no row. */
const sameTimeMs = 10;

/** @returns how many rows all cases begin with. Each keeps at least one of its own, and no loop is cut. */
function sharedRows(layouts: readonly SequenceLayout[]): number {
  const keys = layouts.map(({ rows, loops }) => {
    const own = rows.map((row) => JSON.stringify([columnsOf(row), row.look, row.text, row.tint, row.decisive]));
    for (const { first, last, text } of loops) own[first]! += `${last} ${text}`;
    return own.slice(0, -1);
  });
  const { rows, loops } = layouts[0]!;
  const differs = rows.findIndex(({ atMs }, index) =>
    layouts.some(
      (layout, which) =>
        keys[which]![index] !== (keys[0]![index] ?? '') || Math.abs(layout.rows[index]!.atMs - atMs) > sameTimeMs,
    ),
  );
  const shared = loops.find(({ first, last }) => first < differs && last >= differs)?.first ?? differs;
  // A single row reads better in each case than alone above them.
  return shared > 1 ? shared : 0;
}
