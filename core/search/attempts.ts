import type { Finding } from '../check/verdict.ts';
import type { Decision } from '../scenario/decision.ts';
import type { TraceRecord } from '../trace/record.ts';
import { decisionsOf, type Trouble } from './candidates.ts';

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

/** @returns a hash of what happened in a run, but not when: two runs of one shape tell the same story. */
export function shapeOf(records: readonly TraceRecord[]): number {
  let hash = 0x811c9dc5;
  for (const record of records) {
    if (record.kind !== 'step' || record.from === record.to || record.actor.endsWith('/session')) continue;
    for (const text of [record.actor, record.to])
      for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  }
  return hash >>> 0;
}

/** @returns a run that goes wrong only if it does so in another way than those known. */
export function besides(known: readonly string[], run: RunWithDecisions): RunWithDecisions {
  return (decisions) => {
    const ending = run(decisions);
    return ending.verdict === 'broken' && isAmong(known, ending.why ?? '')
      ? { verdict: 'holds', records: ending.records }
      : ending;
  };
}

/** More of the same is no other harm, nor is the same at another time: three charges instead of two. */
export function isAmong(known: readonly string[], harm: string): boolean {
  return known.some((knownHarm) => withoutAmounts(knownHarm) === withoutAmounts(harm));
}

/** Plurals go with the numbers: `1 call`, `3 calls`. */
const withoutAmounts = (harm: string) => harm.replace(/\d+(?:[.,]\d+)*(?: (?:ms|s|min)\b)?|s\b/g, '');
