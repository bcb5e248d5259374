import type { Trace } from '../../trace/record.ts';
import { isComplete } from '../facts/steps.ts';

/** What a check found in one trace. `unknown`: the trace cannot tell (cut short, or seen from the wrong vantage). */
export interface Finding {
  verdict: 'holds' | 'broken' | 'unknown';
  /** Set when a claimed failure did not occur in this run. It may still occur in another. */
  didNotOccur?: true;
  /** A one-sentence reason, if the claim does not hold. */
  why?: string;
  /** The `seq` of the records that show it. */
  records?: number[];
  measured?: number;
  expected?: number;
  /** The unit of `measured` and `expected`: `ms`, `calls`. */
  unit?: string;
}

/** Looks at a trace, whatever recorded it, and says whether an invariant holds there. */
export type Check = (trace: Trace) => Finding;

/** No violation was found. In a trace that was cut short, one may still come. */
export function holdsSoFar(trace: Trace, found: Omit<Finding, 'verdict'> = {}): Finding {
  return { verdict: isComplete(trace) ? 'holds' : 'unknown', ...found };
}

/** Holds if there are no violations. Measures how many there are, and cites the first ten. */
export function noneOf(trace: Trace, violations: readonly { seq: number }[], unit: string, why: string): Finding {
  const found = { measured: violations.length, expected: 0, unit };
  if (violations.length === 0) return holdsSoFar(trace, found);
  return { verdict: 'broken', why, records: violations.slice(0, 10).map(({ seq }) => seq), ...found };
}

/**
 * The claimed event did not happen within the trace. If the trace was cut short, it may have happened later.
 *
 * @param found any measurement to report anyway.
 */
export function didNotHappen(trace: Trace, why: string, found: Pick<Finding, 'measured' | 'unit'> = {}): Finding {
  if (!isComplete(trace)) return { verdict: 'unknown', why, ...found };
  return { verdict: 'broken', didNotOccur: true, why, ...found };
}

/**
 * The claim that a failure can be reached: it holds where the invariant is broken, and shows the records that break it. So the
 * invariant has to be one that only this failure breaks.
 */
export function reached(invariant: Check): Check {
  return (trace) => {
    // The invariant's expectation doesn't apply to this claim.
    const { expected: _, ...found } = invariant(trace);
    if (found.verdict === 'unknown') return found;
    // The situation that the invariant covers never arose, so neither did the failure.
    if (found.verdict === 'broken' && !found.didNotOccur) return { ...found, verdict: 'holds' };
    return { ...found, ...didNotHappen(trace, 'the failure did not come about in this run') };
  };
}

/** All of these hold. A broken check is reported first, then an unknown one. */
export function all(...checks: readonly [Check, ...Check[]]): Check {
  return (trace) => {
    const findings = checks.map((check) => check(trace));
    const of = (verdict: string) => findings.find((found) => found.verdict === verdict);
    return of('broken') ?? of('unknown') ?? findings[0]!;
  };
}
