/** What a design's `assume` says. */

/** The members of `fault`, which are also the keys of `assume`. */
export const faultNames = [
  'startAt',
  'delay',
  'drop',
  'fail',
  'duplicate',
  'pause',
  'partition',
  'kill',
  'skew',
  'seed',
] as const;
export type FaultName = (typeof faultNames)[number];

/** How far a kind of fault may go. If it is empty, there is no limit. */
export interface FaultAssumption {
  /** For all such faults of one run together. */
  maxMs?: number;
  /** The time was `Infinity`. */
  isForGood?: boolean;
  /** Only these participants are hit. For a message, that is its receiver. Empty if the fault never happens. */
  who?: readonly string[];
}

export type Assumptions = Partial<Record<FaultName, FaultAssumption>>;
