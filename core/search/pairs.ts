import { UnsentMessage } from '../sim/message-faults.ts';
import type { Attempts, RunWithDecisions } from './attempts.ts';
import { between, bySize, decisionsOf, exact, type Trouble } from './candidates.ts';
import { type InjectionPoint, momentsIn } from './moments.ts';
import { type Counterexample, inLeaps, troubleAt } from './singles.ts';

interface Limits {
  restartMs: number;
  allows: (point: InjectionPoint) => boolean;
  spares: readonly string[];
  pairs: number;
}

/**
 * Adds a second fault to runs that a first has changed without harm. Rests after every run, and ends with the first harm.
 *
 * @returns whether there was time for all of them.
 */
export function* pairs(
  run: RunWithDecisions,
  attempts: Attempts,
  limits: Limits,
): Generator<Counterexample | undefined, boolean> {
  const { allows, spares } = limits;
  for (const first of attempts.firsts().sort((a, b) => bySize([a], [b]))) {
    const { records } = run(decisionsOf(first));
    const moments = momentsIn(records, { sinceMs: first.fromMs, each: 8, spares });
    for (const moment of inLeaps(moments.filter(allows))) {
      for (const lastsMs of moment.kind === 'lost' ? [0] : [14_000, 1500]) {
        const troubles = [first, troubleAt(moment, lastsMs)];
        const harm = harmOf(attempts, troubles);
        yield harm === undefined ? undefined : { troubles, harm };
        if (harm !== undefined) {
          yield* shrunk({ troubles, harm }, attempts, limits);
          return true;
        }
        if (attempts.count.pairs >= limits.pairs) return false;
      }
    }
  }
  return true;
}

/** Makes each of two faults as short as it can be. */
function* shrunk(found: Counterexample, attempts: Attempts, { restartMs }: Limits): Generator<Counterexample, void> {
  for (const at of [1, 0]) {
    const { kind } = found.troubles[at]!;
    let lowMs = kind === 'restarted' ? restartMs - 1 : 0;
    for (;;) {
      const one = found.troubles[at]!;
      const lastsMs = kind === 'lost' ? undefined : between(lowMs, one.lastsMs);
      if (lastsMs === undefined) break;
      const before = found;
      for (const troubles of shorter(found.troubles, at, lastsMs)) {
        const harm = harmOf(attempts, troubles);
        if (harm !== undefined) found = { troubles, harm };
        yield found;
        if (harm !== undefined) break;
      }
      if (found === before) lowMs = lastsMs;
    }
  }
}

/** @returns the same with one of the faults shorter: what begins after it comes earlier by as much, or begins when it did. */
function shorter(troubles: readonly Trouble[], at: number, lastsMs: number): Trouble[][] {
  const one = troubles[at]!;
  const endMs = one.fromMs + one.lastsMs;
  const others = troubles.with(at, { ...one, lastsMs });
  if (troubles.every(({ fromMs }) => fromMs < endMs)) return [others];
  const earlierBy = one.lastsMs - lastsMs;
  const moved = others.map((two) => (two.fromMs < endMs ? two : { ...two, fromMs: exact(two.fromMs - earlierBy) }));
  return [moved, others];
}

/** One fault may keep the other's message from being sent. */
function harmOf(attempts: Attempts, troubles: readonly Trouble[]): string | undefined {
  try {
    return attempts.of(troubles).harm;
  } catch (error) {
    if (error instanceof UnsentMessage) return undefined;
    throw error;
  }
}
