/** The stretches of time that a recording vouches for. Nothing is known outside them. */
import type { Interval } from '../steps.ts';

/** A place in a trace. Several records can share a time, so `seq` orders them. */
export interface RecordPlace {
  atMs: number;
  seq: number;
}

export interface RecordedPeriod extends Interval {
  fromSeq: number;
  /** Infinity if the period lasts to the end of the recording. */
  toSeq: number;
  /** It began before this, at a time that the recording doesn't show. */
  isTornFrom?: true;
  /** It didn't end here, but the recording doesn't show the rest. */
  isTornTo?: true;
}

export function periodBetween(from: RecordPlace, to: RecordPlace): RecordedPeriod {
  return { fromMs: from.atMs, fromSeq: from.seq, toMs: to.atMs, toSeq: to.seq };
}

export function startOf({ fromMs, fromSeq }: RecordedPeriod): RecordPlace {
  return { atMs: fromMs, seq: fromSeq };
}

export function finishOf({ toMs, toSeq }: RecordedPeriod): RecordPlace {
  return { atMs: toMs, seq: toSeq };
}

export function endPeriod(period: RecordedPeriod, { atMs, seq }: RecordPlace): void {
  period.toMs = atMs;
  period.toSeq = seq;
}

export function covers({ fromSeq, toSeq }: RecordedPeriod, seq: number): boolean {
  return fromSeq <= seq && seq < toSeq;
}

/** @returns undefined if the periods have no record in common. */
export function commonPart(a: RecordedPeriod, b: RecordedPeriod): RecordedPeriod | undefined {
  const later = a.fromSeq > b.fromSeq ? a : b;
  const sooner = a.toSeq < b.toSeq ? a : b;
  if (later.fromSeq >= sooner.toSeq) return undefined;
  return {
    ...periodBetween(startOf(later), finishOf(sooner)),
    ...(later.isTornFrom && { isTornFrom: true }),
    ...(sooner.isTornTo && { isTornTo: true }),
  };
}

/** @param holes in order of their start. @returns the parts of the periods that lie outside them. */
export function outside<Period extends RecordedPeriod>(
  periods: readonly Period[],
  holes: readonly RecordedPeriod[],
): Period[] {
  return periods.flatMap((period) => {
    const parts: Period[] = [];
    let rest = period;
    for (const hole of holes) {
      if (!covers(hole, rest.fromSeq) && !commonPart(rest, hole)) continue;
      if (rest.fromSeq < hole.fromSeq) parts.push({ ...rest, toMs: hole.fromMs, toSeq: hole.fromSeq, isTornTo: true });
      rest = { ...rest, fromMs: hole.toMs, fromSeq: hole.toSeq, isTornFrom: true };
    }
    return rest === period || rest.fromSeq < rest.toSeq ? [...parts, rest] : parts;
  });
}
