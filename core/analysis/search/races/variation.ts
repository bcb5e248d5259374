/** The changes that a search makes to a run, and which of two is simpler. */

import { sum } from '../../../collections/sum.ts';
import type { Candidate } from '../candidates.ts';

/**
 * Of two faults that last equally long, the earlier kind is easier to explain. A `halt` is a crash without a restart, and a `seed`
 * gives the run other random numbers.
 */
export const raceKinds = [
  'seed',
  'drop',
  'fail',
  'delay',
  'duplicate',
  'partition',
  'pause',
  'kill',
  'halt',
  'skew',
] as const;
export type RaceKind = (typeof raceKinds)[number];
export type ChangeKind = 'start' | RaceKind;

/** For a `skew`, `lastsMs` is how far the clock moves. */
export interface RaceFault extends Candidate<RaceKind> {
  isBackwards?: boolean;
  seed?: number;
}

/** A place in a run where a fault can begin. */
export interface RacePoint extends Omit<RaceFault, 'lastsMs'> {
  /** Sizes at which two values coincide. They change no order of events, so a sweep would miss them. */
  exactMs?: readonly number[];
}

export interface MovedStart {
  start: number;
  /** Since the subject's `originMs`. */
  atMs: number;
}

/** How a run differs from the calm one. */
export interface Variation {
  starts: readonly MovedStart[];
  faults: readonly RaceFault[];
}

export const unchanged: Variation = { starts: [], faults: [] };

export const hasLength = (kind: RaceKind): boolean => !['seed', 'drop', 'fail', 'halt'].includes(kind);

export function withChange(base: Variation, change: MovedStart | RaceFault): Variation {
  return 'start' in change
    ? { ...base, starts: [...base.starts, change] }
    : { ...base, faults: [...base.faults, change] };
}

/** @returns each of its changes alone. */
export function singlesOf({ starts, faults }: Variation): Variation[] {
  return [...starts, ...faults].map((change) => withChange(unchanged, change));
}

export function kindOf({ faults }: Variation): ChangeKind {
  return faults[0]?.kind ?? 'start';
}

export function lengthOf({ faults }: Variation): number {
  return sum(faults.map(({ lastsMs }) => lastsMs));
}

/** Compares two counterexamples of one stage. */
export function bySimplicity(a: Variation, b: Variation): number {
  const rank = ({ faults }: Variation): number => Math.max(...faults.map(({ kind }) => raceKinds.indexOf(kind)));
  if (a.faults.length > 0)
    return (
      a.starts.length - b.starts.length ||
      a.faults.length - b.faults.length ||
      lengthOf(a) - lengthOf(b) ||
      rank(a) - rank(b)
    );
  const one = a.starts[0]!;
  const other = b.starts[0]!;
  return (
    other.start - one.start || rounderThan(one.atMs).length - rounderThan(other.atMs).length || one.atMs - other.atMs
  );
}

/** @returns nearby times with fewer digits, the roundest first. */
export function rounderThan(ms: number): number[] {
  const times = new Set([0]);
  for (const unit of [60_000, 10_000, 1000, 100, 10, 1, 0.5]) {
    if (unit > 2 * ms + 1) continue;
    if (ms % unit === 0) break;
    times.add(Math.floor(ms / unit) * unit).add(Math.ceil(ms / unit) * unit);
  }
  return [...times].filter((time) => time !== ms);
}
