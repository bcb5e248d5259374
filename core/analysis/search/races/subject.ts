import type { StepRecord, TraceRecord } from '../../../trace/record.ts';
import type { Candidate } from '../candidates.ts';
import type { InjectionPoint } from '../moments.ts';

/** How a run differs from the calm one. */
export interface Variation {
  starts: readonly MovedStart[];
  faults: readonly Candidate[];
}

export interface MovedStart {
  start: number;
  /** Since the subject's `originMs`. */
  atMs: number;
}

/** Where a start may move. */
export interface StartRange {
  start: number;
  minMs: number;
  maxMs: number;
}

export interface VariedRun {
  records: readonly TraceRecord[];
  harm: string | undefined;
  /** A hash of what happened, but not when. */
  shape: number;
  /** In records, including those of any run that was needed to judge it. */
  cost: number;
  /** It was stopped at a limit, so it is too costly to build on. */
  isEndless: boolean;
  /** It may depend on instants that no timer shows, as when code compares clock readings. */
  hasHiddenDeadlines: boolean;
}

/** Something with fixed latencies, in which to look for races. */
export interface RaceSubject {
  calm: VariedRun;
  /** The time of the records at which starts count from 0. */
  originMs: number;
  latencyMs: number;
  run(variation: Variation): VariedRun;
  /** How long a fault may last, or how late a start may be, when it is added to this variation. */
  reachMs(variation: Variation): number;
  /** The starts that can still move. */
  starts(variation: Variation): StartRange[];
  /** When each participant is due to start, in the time of the records. */
  cues(variation: Variation): { who: string; atMs: number }[];
  moments(records: readonly TraceRecord[]): InjectionPoint[];
  /** The record that a change puts off: the start, the late arrival or the fault's end. */
  recordOf(change: MovedStart | Candidate, records: readonly TraceRecord[]): TraceRecord | undefined;
  /** When the timers that a step sets are due, whether or not they get to fire. */
  deadlinesOf(step: StepRecord): number[];
  /** Whether a record only carries out such a deadline, at a time that doesn't depend on its cause. */
  isExpiry(record: TraceRecord): boolean;
  /** Whether a record's order matters even among those of other participants. */
  isWatched(record: TraceRecord): boolean;
}
