import { type Check, holdsSoFar } from './verdict.ts';
import { findOverlaps, beliefsOf, lengthIn } from '../facts/overlaps.ts';

/** Never do more than `permits` clients believe at the same time that they hold the lock. */
export function mutualExclusion(permits = 1): Check {
  return (trace) => {
    const [first] = findOverlaps(beliefsOf(trace, 'lock'), permits);
    if (!first) return holdsSoFar(trace, { expected: permits });
    const [others, last] = [first.beliefs.slice(0, -1).map(({ who }) => who), first.beliefs.at(-1)!];
    const believe = others.length === 1 ? 'believes it holds' : 'believe they hold';
    const why = `${others.join(', ')} still ${believe} the lock when ${last.who} takes it`;
    return { verdict: 'broken', why, records: [last.seq], measured: first.beliefs.length, expected: permits };
  };
}

/**
 * No two participants believe at the same time that they hold, or that they lead. Measures the total time during which
 * two or more do.
 *
 * @param machine whose states count: `lock`, `election`.
 */
export function beliefsApart(machine: string): Check {
  return (trace) => {
    const overlaps = findOverlaps(beliefsOf(trace, machine));
    const totalMs = overlaps.reduce((sum, overlap) => sum + lengthIn(trace, overlap), 0);
    const found = { measured: Math.round(totalMs * 1000) / 1000, expected: 0, unit: 'ms' };
    const [earlier, later] = overlaps[0]?.beliefs ?? [];
    if (!earlier || !later) return holdsSoFar(trace, found);
    const why = `${earlier.who} still believes it ${machine === 'election' ? 'leads' : 'holds'} when ${later.who} begins to`;
    return { verdict: 'broken', why, records: [later.seq], ...found };
  };
}
