/** One trace holds the runs of all of a design's cases, one after the other. */

import { zookeeperId } from '../../../machines/program/design-protocol.ts';
import { roundToMicros } from '../../../simulator/scenario/faults.ts';
import type { TraceRecord } from '../../../trace/record.ts';

/** @param previousEnd the last record of the case before, as the trace has it. */
export function inWholeTrace(record: TraceRecord, previousEnd: TraceRecord | undefined): TraceRecord {
  return previousEnd ? shifted(record, previousEnd.seq + 1, previousEnd.atMs) : record;
}

/** @returns the records of each case that has an end, counted from its own start. */
export function splitCases(records: readonly TraceRecord[]): TraceRecord[][] {
  const ends = records.filter(({ kind }) => kind === 'end');
  return ends.map((end, index) => {
    const { seq = -1, atMs = 0 } = ends[index - 1] ?? {};
    return records.slice(seq + 1, end.seq + 1).map((record) => shifted(record, -seq - 1, -atMs));
  });
}

function shifted(record: TraceRecord, bySeq: number, byMs: number): TraceRecord {
  const { seq, cause, atMs } = record;
  return {
    ...record,
    seq: seq + bySeq,
    atMs: roundToMicros(atMs + byMs),
    cause: cause === null ? null : cause + bySeq,
  };
}

const columnOf = (actor: string): string => (actor === 'ensemble' ? zookeeperId : actor);

/** A design has one column for the whole ensemble. */
export function withOneServer(record: TraceRecord): TraceRecord {
  const actor = columnOf(record.actor);
  if (record.kind === 'send') return { ...record, actor, to: columnOf(record.to) };
  return { ...record, actor };
}
