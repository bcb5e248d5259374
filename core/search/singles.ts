import type { Attempts, AttemptResult } from './attempts.ts';
import type { InjectionPoint } from './moments.ts';
import { type TroubleKind, kinds, type Trouble, between, lengthsFrom, shorterThan } from './candidates.ts';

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

/** Faults that do harm, and the harm in one sentence. */
export interface Counterexample {
  troubles: readonly Trouble[];
  harm: string;
}

/** Every generator here rests after each run, and yields the best so far. */
type Looking<T = void> = Generator<Counterexample | undefined, T>;

/** Looks for the shortest fault of one kind that does harm. */
export function shortest(moments: readonly InjectionPoint[], attempts: Attempts, leastMs: number, mostMs: number) {
  const early = inLeaps(moments);
  let found: Counterexample | undefined;
  let best: Trouble | undefined;
  const toBeatMs = () => (best ? shorterThan(best.lastsMs) : mostMs);
  /** What takes longer can't be judged, by what is known so far. */
  let judgedMs = mostMs;

  function* tried(moment: InjectionPoint, lastsMs: number): Looking<AttemptResult> {
    const trouble = troubleAt(moment, lastsMs);
    const outcome = attempts.of([trouble]);
    if (outcome.harm !== undefined) found = { troubles: [(best = trouble)], harm: outcome.harm };
    yield found;
    return outcome;
  }

  /** Halves the way between a length that does no harm and the best, until somebody who says it would see no difference. */
  function* shortened(moment: InjectionPoint, noneMs = leastMs - 1): Looking {
    for (let next = between(noneMs, best!.lastsMs); next !== undefined; next = between(noneMs, best!.lastsMs)) {
      const { harm } = yield* tried(moment, next);
      if (harm === undefined) noneMs = next;
    }
  }

  /** Between two lengths whose runs differ there may be one whose run is a third, and does harm. */
  function* islands(moment: InjectionPoint, lengths: readonly number[], low: number, high: number): Looking<boolean> {
    if (lengths.length < 3 || low === high) return false;
    const middle = Math.floor(lengths.length / 2);
    const { harm, shape } = yield* tried(moment, lengths[middle]!);
    if (harm !== undefined) {
      yield* shortened(moment);
      return true;
    }
    return (
      (yield* islands(moment, lengths.slice(0, middle + 1), low, shape)) ||
      (yield* islands(moment, lengths.slice(middle), shape, high))
    );
  }

  return {
    /** Longer is worse, mostly: so each moment gets one run that beats the best. */
    *first(): Looking {
      for (const moment of early) {
        if (toBeatMs() < leastMs) return;
        let outcome = yield* tried(moment, Math.min(judgedMs, toBeatMs()));
        while (outcome.isUnknown && judgedMs / 2 > leastMs) {
          judgedMs = Math.round(Math.min(judgedMs, toBeatMs()) / 2);
          outcome = yield* tried(moment, judgedMs);
        }
        if (outcome.harm !== undefined) yield* shortened(moment);
      }
    },
    /** Then come the exceptions: a long fault does no harm, and a shorter one would. */
    *then(): Looking {
      for (const moment of early) {
        const lengths = lengthsFrom(leastMs, toBeatMs());
        if (lengths.length < 3) return;
        // As short as it can be, a restart is no blink of an eye.
        const least: AttemptResult = leastMs > 1 ? yield* tried(moment, leastMs) : { shape: attempts.calmShape };
        if (least.harm !== undefined) return;
        const { harm, shape } = yield* tried(moment, lengths.at(-1)!);
        if (harm !== undefined) yield* shortened(moment);
        else yield* islands(moment, lengths, least.shape, shape);
      }
    },
  };
}

/** Looks for a message whose loss does harm. */
export function lost(moments: readonly InjectionPoint[], attempts: Attempts) {
  return {
    *first(): Looking {
      for (const moment of moments) {
        const trouble = troubleAt(moment, 0);
        const { harm } = attempts.of([trouble]);
        yield harm === undefined ? undefined : { troubles: [trouble], harm };
        if (harm !== undefined) return;
      }
    },
    *then(): Looking {},
  };
}

export function troubleAt({ isIdle: _, ...where }: InjectionPoint, lastsMs: number): Trouble {
  return { ...where, lastsMs };
}

/** Every eighth first, then those between: wherever the harm is, an early try is near it. */
export function inLeaps<T>(list: readonly T[]): T[] {
  return [0, 4, 2, 6, 1, 3, 5, 7].flatMap((first) => list.filter((_, at) => at % 8 === first));
}
