import type { Finding } from '../check/verdict.ts';
import type { Decision } from '../scenario/decision.ts';
import type { TraceRecord } from '../trace/record.ts';
import { shapeOf } from './shape.ts';
import { decisionsOf, type Trouble } from './trouble.ts';

/** What became of a run, and what happened in it. */
export interface RunEnding extends Pick<Finding, 'verdict' | 'why'> {
  records: readonly TraceRecord[];
}

/** Runs the same once more, with these decisions. */
export type RunWithDecisions = (decisions: readonly Decision[]) => RunEnding;

export interface AttemptResult {
  /** In one sentence; undefined if no harm was done. */
  harm?: string;
  /** The check can't judge this run: a long fault may leave too little of it. */
  isUnknown?: boolean;
  /** What happened: see `shapeOf`. */
  shape: number;
}

/** An ending without its records, of which there may be millions in all. */
interface Judged extends Pick<RunEnding, 'verdict'> {
  why: string | undefined;
  length: number;
  shape: number;
}

/** Runs with faults, counted. */
export function attempts(run: RunWithDecisions) {
  const calm = run([]);
  const calmShape = shapeOf(calm.records);
  const firsts = new Map<number, Trouble>();
  const count = { runs: 1, pairs: 0, unknown: 0, records: calm.records.length };
  /** What came of each run so far: the longest fault at a moment is asked for again when those between are looked at. */
  const known = new Map<string, Judged>();

  function judged(troubles: readonly Trouble[]): Judged {
    const key = JSON.stringify(troubles);
    const found = known.get(key);
    if (found) return found;
    const { verdict, why, records } = run(troubles.flatMap(decisionsOf));
    const made = { verdict, why, length: records.length, shape: shapeOf(records) };
    known.set(key, made);
    return made;
  }

  return {
    /** Without any fault. */
    calm,
    calmShape,
    count,
    /** One fault for each shape that harmless runs have had: what a second fault may turn into harm. */
    firsts: () => [...firsts.values()],
    of(troubles: readonly Trouble[]): AttemptResult {
      count.runs++;
      if (troubles.length > 1) count.pairs++;
      const { verdict, why, length, shape } = judged(troubles);
      count.records += length;
      if (verdict === 'broken') return { harm: why ?? 'it goes wrong', shape };
      const isUnknown = verdict === 'unknown';
      if (isUnknown) count.unknown++;
      if (troubles.length === 1 && shape !== calmShape && !firsts.has(shape)) firsts.set(shape, troubles[0]!);
      return { shape, isUnknown };
    },
  };
}

export type Attempts = ReturnType<typeof attempts>;
