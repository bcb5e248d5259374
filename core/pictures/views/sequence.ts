import { describeOutcomes, describeRow } from '../sequence/describe-sequence.ts';
import { excerptAtRow } from '../sequence/excerpt.ts';
import { rowTimes } from '../sequence/row-times.ts';
import { sequenceDrawings } from '../sequence/sequence-drawing.ts';
import { outcomesOf, type Sequence } from '../sequence/sequence.ts';
import type { AskedTime, ViewSteps } from './view.ts';

/** Has a stop for each row, which it marks, and a last one for the whole diagram. It opens there, unless a time is asked for. */
export function showSequence(sequence: Sequence, at?: AskedTime): ViewSteps {
  const asked = at && askedRow(sequence, at);
  const excerpt = excerptAtRow(sequence, asked);
  const { rows } = excerpt;
  const draw = sequenceDrawings(excerpt);
  return {
    stops: stopsOf(excerpt),
    initial: asked === undefined ? rows.length : Math.max(0, rows.indexOf(sequence.rows[asked]!)),
    drawing: (stop, size) => draw(size, stop < rows.length ? [stop, stop] : undefined),
  };
}

/** @returns the last row up to that time, in the first alternative that lasts so long. */
function askedRow({ rows, alternatives }: Sequence, at: AskedTime): number {
  const askedMs = at(rows.reduce((endMs, { atMs }) => Math.max(endMs, atMs), 0));
  const { first = 0, last = rows.length } = alternatives?.find((each) => rows[each.last]!.atMs >= askedMs) ?? {};
  const shared = alternatives?.[0]?.first ?? 0;
  return rows.findLastIndex(
    ({ atMs }, index) => atMs <= askedMs && (index < shared || (first <= index && index <= last)),
  );
}

function stopsOf(sequence: Sequence): ViewSteps['stops'] {
  const { rows, alternatives = [] } = sequence;
  const times = rowTimes(sequence);
  let time = '';
  const stops = rows.map((row, index) => {
    const opened = alternatives.find(({ first }) => first === index);
    const claims = alternatives.find(({ last }) => last === index)?.claims ?? [];
    time = times[index] ?? (opened ? '' : time);
    const parts = [opened && `Case “${opened.title}”.`, describeRow(sequence, row), describeOutcomes(claims)];
    return { atMs: row.atMs, time, text: parts.join(' ').trim() };
  });
  const text = describeOutcomes(outcomesOf(sequence)) || 'The end of the diagram.';
  return [...stops, { atMs: rows.at(-1)?.atMs ?? 0, time, text }];
}
