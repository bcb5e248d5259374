import { roundToMicros } from '../../../simulator/scenario/faults.ts';
import { durationBetween } from '../candidates.ts';
import { shrink } from '../pairs.ts';
import { defaultLimits } from '../search.ts';
import type { RaceSubject } from './subject.ts';
import {
  hasLength,
  rounderThan,
  singlesOf,
  unchanged,
  withChange,
  type RaceFault,
  type Variation,
} from './variation.ts';

/** Makes a harmful variation smaller, shorter and rounder. Its steps yield after every run. */
export class Simplifier {
  best: Variation;
  readonly #subject: RaceSubject;
  /** The harm of a pair whose crash may only have removed a waiter. */
  #harmDespiteWaiter: string | undefined;

  constructor(subject: RaceSubject, harmful: Variation) {
    this.#subject = subject;
    this.best = harmful;
  }

  *steps(): Generator<unknown, void> {
    const singles = singlesOf(this.best);
    const isPair = singles.length > 1;
    // The budget may have ended the single disturbances before they got to one of these.
    if (isPair && !(yield* this.#takeFirst(singles)) && !(yield* this.#dropCrash(singles)))
      yield* this.#reseed(singles);
    if (isPair) yield* this.#loseQuietly();
    yield* this.#shorten();
    if (this.best.starts.length === 1 && this.best.faults.length === 1) yield* this.#startEarlier();
    if (this.best.faults.length === 0) for (const index of this.best.starts.keys()) yield* this.#postponeLess(index);
    for (const index of this.best.starts.keys()) yield* this.#roundStart(index);
    if (isPair) yield* this.#shorten();
    for (const index of this.best.faults.keys()) yield* this.#roundFault(index);
  }

  #try(variation: Variation): string | undefined {
    if (!this.#subject.allows(variation)) return undefined;
    const run = this.#subject.run(variation);
    const harm = run.harm ?? (run.strandedHarm === this.#harmDespiteWaiter ? run.strandedHarm : undefined);
    if (harm !== undefined) this.best = variation;
    return harm;
  }

  /** @returns whether one of them does harm. */
  *#takeFirst(variations: readonly Variation[]): Generator<unknown, boolean> {
    for (const variation of variations) {
      const harm = this.#try(variation);
      yield;
      if (harm !== undefined) return true;
    }
    return false;
  }

  /** A crash is not the cause if the other change does the same harm alone, and merely leaves somebody waiting. */
  *#dropCrash(singles: readonly Variation[]): Generator<unknown, boolean> {
    const isCrash = ({ faults }: Variation): boolean => faults.some(({ kind }) => kind === 'kill' || kind === 'halt');
    const others = singles.filter((_, index) => isCrash(singles[1 - index]!));
    if (others.length === 0) return false;
    this.#harmDespiteWaiter = this.#subject.run(this.best).harm;
    yield;
    const isDropped = yield* this.#takeFirst(others);
    if (!isDropped) this.#harmDespiteWaiter = undefined;
    return isDropped;
  }

  /** A change is not the cause if other random numbers do the harm in its place. */
  *#reseed(singles: readonly Variation[]): Generator<unknown, void> {
    if (this.best.faults.some(({ kind }) => kind === 'seed')) return;
    const seeds = this.#subject.moments(this.#subject.calm.records).filter(({ kind }) => kind === 'seed');
    yield* this.#takeFirst(
      singles.flatMap((single) => seeds.map((point) => withChange(single, { ...point, lastsMs: 0 }))),
    );
  }

  /** A lost message is easier to follow than a failed call, if the error doesn't matter. */
  *#loseQuietly(): Generator<unknown, void> {
    for (const [index, fault] of this.best.faults.entries())
      if (fault.kind === 'fail')
        yield* this.#takeFirst([{ ...this.best, faults: this.best.faults.with(index, { ...fault, kind: 'drop' }) }]);
  }

  #shorten(): Generator<unknown, void> {
    const { starts, faults } = this.best;
    return shrink({ faults, harm: '' }, (shorter) => this.#try({ starts, faults: shorter }), defaultLimits.restartMs);
  }

  /** A late start may be the only reason why its fault is so long, or so late. */
  *#startEarlier(): Generator<unknown, void> {
    for (let lowMs = 0; ;) {
      const atMs = durationBetween(lowMs, this.best.starts[0]!.atMs);
      if (atMs === undefined) return;
      if (!(yield* this.#takeFirst(this.#withStart(0, atMs).slice(1)))) lowMs = atMs;
    }
  }

  /** Readers take a later start for the limit of what is safe, so it is no later than it must be. */
  *#postponeLess(index: number): Generator<unknown, void> {
    const writtenMs = this.#writtenMs(index);
    for (let lowMs = 0; ;) {
      const byMs = durationBetween(lowMs, this.best.starts[index]!.atMs - writtenMs);
      if (byMs === undefined) return;
      if (!(yield* this.#takeFirst(this.#withStart(index, writtenMs + byMs)))) lowMs = byMs;
    }
  }

  #writtenMs(index: number): number {
    return this.#subject.cues(unchanged)[this.best.starts[index]!.start]!.atMs - this.#subject.originMs;
  }

  *#roundStart(index: number): Generator<unknown, void> {
    const { atMs } = this.best.starts[index]!;
    const writtenMs = this.#writtenMs(index);
    const times = rounderThan(atMs).filter((ms) => atMs < writtenMs || isNear(ms - writtenMs, atMs - writtenMs));
    yield* this.#takeFirst(times.flatMap((atMs) => this.#withStart(index, atMs)));
  }

  /** @returns the best with one start moved: alone, and together with a fault that isn't over by then. */
  #withStart(index: number, atMs: number): Variation[] {
    const { faults } = this.best;
    const before = this.best.starts[index]!;
    const starts = this.best.starts.with(index, { ...before, atMs });
    const byMs = atMs - before.atMs;
    const following = faults.flatMap((fault): RaceFault[] => {
      if (fault.fromMs >= this.#subject.originMs + before.atMs)
        return [{ ...fault, fromMs: roundToMicros(fault.fromMs + byMs) }];
      const lastsMs = roundToMicros(fault.lastsMs + byMs);
      return hasLength(fault.kind) && lastsMs > 0 && isNear(lastsMs, fault.lastsMs) ? [{ ...fault, lastsMs }] : [];
    });
    return [{ starts, faults }, ...following.map((fault) => ({ starts, faults: [fault] }))];
  }

  *#roundFault(index: number): Generator<unknown, void> {
    const { kind, message, fromMs, lastsMs } = this.best.faults[index]!;
    const { originMs } = this.#subject;
    const changed = (change: Partial<RaceFault>): Variation => ({
      starts: this.best.starts,
      faults: this.best.faults.with(index, { ...this.best.faults[index]!, ...change }),
    });
    const lengths = rounderThan(lastsMs).filter((ms) => ms > 0 && isNear(ms, lastsMs));
    if (kind === 'kill' && lastsMs < defaultLimits.restartMs) lengths.unshift(defaultLimits.restartMs);
    yield* this.#takeFirst(lengths.map((ms) => changed({ lastsMs: ms })));
    if (message === undefined && kind !== 'seed')
      yield* this.#takeFirst(rounderThan(fromMs - originMs).map((ms) => changed({ fromMs: originMs + ms })));
  }
}

/** A round duration is worth being a little longer. */
function isNear(roundMs: number, shortestMs: number): boolean {
  return roundMs <= 1.1 * shortestMs + 1;
}
