import type { Attempts } from './attempts.ts';
import type { InjectionPoint } from './moments.ts';
import { type Counterexample, lost, shortest } from './shortest.ts';
import { type TroubleKind, kinds, type Trouble } from './trouble.ts';

interface Limits {
  longestMs: number;
  restartMs: number;
  records: number;
}

/** Rests after every run. Returns whether there was time for all of them. */
type Pass = Generator<Counterexample | undefined, boolean>;

/**
 * Tries one fault at a time, and finds the smallest of each kind. The first pass usually finds it; the second, which takes most of
 * the runs, looks for exceptions.
 */
export function singles(
  moments: readonly InjectionPoint[],
  attempts: Attempts,
  limits: Limits,
): [first: Pass, second: Pass] {
  const { count } = attempts;
  const searches = kinds.map((kind) => searchFor(kind, moments, attempts, limits));
  let partsLeft = 2 * searches.length;

  function* pass(which: 'first' | 'then'): Pass {
    let isAll = true;
    for (const search of searches) {
      // What one leaves of its share is for the others.
      const most = count.records + (limits.records - count.records) / partsLeft--;
      for (const found of search[which]()) {
        yield found;
        if (count.records < most) continue;
        isAll = false;
        break;
      }
    }
    return isAll;
  }

  return [pass('first'), pass('then')];
}

function searchFor(
  kind: TroubleKind,
  all: readonly InjectionPoint[],
  attempts: Attempts,
  { restartMs, longestMs }: Limits,
) {
  const moments = all.filter((point) => point.kind === kind);
  if (kind === 'lost') return lost(moments, attempts);
  return shortest(moments, attempts, kind === 'restarted' ? restartMs : 1, longestMs);
}

/** Whatever somebody looks at first when they wake up: if harm comes of it by itself, that needn't be said. */
export function plain(
  { troubles, harm }: Counterexample,
  harmOf: (troubles: readonly Trouble[]) => string | undefined,
): Counterexample {
  const simple = troubles.map(({ first: _, ...one }) => one);
  return troubles.some((trouble) => trouble.first) && harmOf(simple) === harm
    ? { troubles: simple, harm }
    : { troubles, harm };
}
