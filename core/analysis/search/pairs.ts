import { roundToMicros } from '../../simulator/scenario/faults.ts';
import { UnsentMessage } from '../../simulator/sim/message-faults.ts';
import type { Attempts, RunWithDecisions } from './attempts.ts';
import { durationBetween, bySize, decisionsOf, type Candidate } from './candidates.ts';
import { momentsIn, type SearchLimits } from './moments.ts';
import { interleaved, candidateAt, type SearchSteps } from './singles.ts';

/**
 * Adds a second fault to runs that a first one changed without harm. Yields after every run, and stops at the first harm.
 *
 * @returns whether all pairs were tried within the limit.
 */
export function* pairs(run: RunWithDecisions, attempts: Attempts, limits: SearchLimits): SearchSteps<boolean> {
  const { allows, exemptActors } = limits;
  for (const first of attempts.firsts().sort((a, b) => bySize([a], [b]))) {
    const { records } = run(decisionsOf(first), [first]);
    const moments = momentsIn(records, { maxMoments: 8, exemptActors }, first.fromMs);
    for (const moment of interleaved(moments.filter(allows))) {
      for (const lastsMs of moment.kind === 'drop' ? [0] : [14_000, 1500]) {
        const faults = [first, candidateAt(moment, lastsMs)];
        const harm = harmOf(attempts, faults);
        yield harm === undefined ? undefined : { faults, harm };
        if (harm !== undefined) {
          yield* shrink({ faults, harm }, (shortened) => harmOf(attempts, shortened), limits.restartMs);
          return true;
        }
        if (attempts.count.pairs >= limits.pairs || attempts.count.records >= limits.recordsWithPairs) return false;
      }
    }
  }
  return true;
}

/** Makes each fault as short as it can be, the last one first. */
export function* shrink<Fault extends Candidate<string>>(
  found: { faults: readonly Fault[]; harm: string },
  harmWith: (faults: readonly Fault[]) => string | undefined,
  restartMs: number,
): Generator<typeof found, void> {
  for (let at = found.faults.length - 1; at >= 0; at--) {
    const { kind } = found.faults[at]!;
    let lowMs = kind === 'kill' ? restartMs - 1 : 0;
    for (;;) {
      const fault = found.faults[at]!;
      const lastsMs = kind === 'drop' ? undefined : durationBetween(lowMs, fault.lastsMs);
      if (lastsMs === undefined) break;
      const before = found;
      for (const faults of shorter(found.faults, at, lastsMs)) {
        const harm = harmWith(faults);
        if (harm !== undefined) found = { faults, harm };
        yield found;
        if (harm !== undefined) break;
      }
      if (found === before) lowMs = lastsMs;
    }
  }
}

/** @returns the pair with one fault shortened; a later fault either moves up by as much or keeps its time. */
function shorter<Fault extends Candidate<string>>(faults: readonly Fault[], at: number, lastsMs: number): Fault[][] {
  const fault = faults[at]!;
  const endMs = fault.fromMs + fault.lastsMs;
  const others = faults.with(at, { ...fault, lastsMs });
  if (faults.every(({ fromMs }) => fromMs < endMs)) return [others];
  const earlierBy = fault.lastsMs - lastsMs;
  const moved = others.map((other) =>
    other.fromMs < endMs ? other : { ...other, fromMs: roundToMicros(other.fromMs - earlierBy) },
  );
  return [moved, others];
}

/** One fault may keep the other's message from being sent. */
function harmOf(attempts: Attempts, faults: readonly Candidate[]): string | undefined {
  try {
    return attempts.of(faults).harm;
  } catch (error) {
    if (error instanceof UnsentMessage) return undefined;
    throw error;
  }
}
