/**
 * Hybrid logical clock: close to the wall clock, and ordered as cause and effect are.
 *
 * A timestamp has the largest wall time seen, `l`, and a counter `c` that orders events with the same `l`. `l` is never
 * behind the node's own wall clock, and ahead of it by at most the clock skew. `c` restarts whenever `l` moves, and so
 * stays small.
 *
 * Source: Kulkarni, Demirbas, Madappa, Avva, Leone, Logical Physical Clocks (2014), figure 5. The version in
 * "Distributed Systems: Hard Lessons from Production" adopts a counter that belongs to an older `l`. The maximum offset
 * and the persisted bound are CockroachDB's (`hlc.Clock`).
 */
export interface HybridTime {
  /** Milliseconds. */
  l: number;
  c: number;
}

export interface HybridRules {
  /** Which counters count when a message is received: those that belong to the `l` in force, or all there are. */
  counters: 'ofTheSameTime' | 'all';
  /** A message whose `l` is further than this ahead of the wall clock is refused. Infinity: none is. */
  maxOffsetMs: number;
}

export const hybridAsWritten: HybridRules = { counters: 'all', maxOffsetMs: Infinity };
/** 500 ms is CockroachDB's default for its maximum offset. */
export const hybridCorrected: HybridRules = { counters: 'ofTheSameTime', maxOffsetMs: 500 };
export const hybridStart: HybridTime = { l: 0, c: 0 };

/** @returns the timestamp of an event here, sending included, while the wall clock shows `wallMs`. */
export function hybridTick({ l, c }: HybridTime, wallMs: number): HybridTime {
  return wallMs > l ? { l: wallMs, c: 0 } : { l, c: c + 1 };
}

/** @returns the timestamp of receiving `heard`; or undefined, when it is too far ahead to be believed. */
export function hybridReceive(
  rules: HybridRules,
  here: HybridTime,
  heard: HybridTime,
  wallMs: number,
): HybridTime | undefined {
  if (heard.l - wallMs > rules.maxOffsetMs) return undefined;
  const l = Math.max(here.l, heard.l, wallMs);
  if (l > here.l && l > heard.l) return { l, c: 0 };
  const countsHere = l === here.l;
  const countsHeard = l === heard.l || (countsHere && rules.counters === 'all');
  return { l, c: Math.max(countsHere ? here.c : 0, countsHeard ? heard.c : 0) + 1 };
}

export function hybridCompare(a: HybridTime, b: HybridTime): number {
  return a.l - b.l || a.c - b.c;
}

/**
 * An upper bound on every `l` issued so far. It must be persisted before it is exceeded, and a restarted node resumes
 * from it, whatever its wall clock has done.
 *
 * @returns the old bound while it suffices, so that a write is needed only every `aheadMs`.
 */
export function hybridBound(keptMs: number, { l }: HybridTime, aheadMs: number): number {
  return l <= keptMs ? keptMs : l + aheadMs;
}

/** The time from which a node resumes after a restart. */
export function hybridRestart(keptMs: number): HybridTime {
  return { l: keptMs, c: 0 };
}
