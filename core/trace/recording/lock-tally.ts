/** What the judge of a lock reports, and how its reports add up. The judge itself is passed in, because it lives in core/analysis. */

import type { LockTally, Trace } from '../record.ts';
import type { HostPeriod } from './host-period.ts';

export interface FoundFailure extends HostPeriod {
  /** Names the belief that is to blame, or else the oldest one involved. It is the same in every period that the failure reaches into. */
  id: string;
  isFalseBelief: boolean;
  isOverLimit: boolean;
}

export interface LockFindings {
  tally: LockTally;
  failures: FoundFailure[];
}

/**
 * @param trace has every turn at its lock that reaches into the period. All times are on its clock.
 * @param period what to report on. Its start isn't part of it.
 */
export type LockJudge = (trace: Trace, period: HostPeriod) => LockFindings;

/** How far one lock has been judged. */
export interface LockJudging {
  tally: LockTally;
  /** When the lock was first seen. */
  firstMs: number;
  untilMs: number;
  /** The ids of the latest false beliefs. One that goes on is found again, and must not be counted again. */
  counted: readonly string[];
  /** Whether a step has arrived after its time was judged. */
  hasLateSteps: boolean;
}

export const emptyTally: LockTally = {
  taken: 0,
  isContested: false,
  isTroubled: false,
  falseBeliefs: 0,
  overlaps: 0,
  gaps: [],
};

export function sumOfTallies(a: LockTally, b: LockTally): LockTally {
  return {
    taken: a.taken + b.taken,
    isContested: a.isContested || b.isContested,
    isTroubled: a.isTroubled || b.isTroubled,
    falseBeliefs: a.falseBeliefs + b.falseBeliefs,
    overlaps: a.overlaps + b.overlaps,
    gaps: [...new Set([...a.gaps, ...b.gaps])],
  };
}
