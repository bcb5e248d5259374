import { roundToMicros } from '../../../simulator/scenario/faults.ts';
import { durationBetween, type Candidate } from '../candidates.ts';
import { shrink } from '../pairs.ts';
import { defaultLimits } from '../search.ts';
import type { RaceSubject, Variation } from './subject.ts';

/** Makes a harmful variation smaller, shorter and rounder. Its steps yield after every run. */
export class Simplifier {
  best: Variation;
  readonly #subject: RaceSubject;

  constructor(subject: RaceSubject, harmful: Variation) {
    this.#subject = subject;
    this.best = harmful;
  }

  *steps(): Generator<unknown, void> {
    const { starts, faults } = this.best;
    // The budget may have ended the single disturbances before they got to one of these.
    if (starts.length + faults.length > 1)
      yield* this.#takeFirst([
        ...starts.map((start) => ({ starts: [start], faults: [] })),
        ...faults.map((fault) => ({ starts: [], faults: [fault] })),
      ]);
    yield* this.#shorten();
    if (this.best.starts.length === 1 && this.best.faults.length === 1) yield* this.#startEarlier();
    for (const index of this.best.starts.keys()) yield* this.#roundStart(index);
    if (starts.length + faults.length > 1) yield* this.#shorten();
    for (const index of this.best.faults.keys()) yield* this.#roundFault(index);
  }

  #try(variation: Variation): string | undefined {
    const { harm } = this.#subject.run(variation);
    if (harm !== undefined) this.best = variation;
    return harm;
  }

  /** @returns whether one of them does harm. */
  *#takeFirst(variations: readonly Variation[]): Generator<unknown, boolean> {
    for (const variation of variations.filter((each) => this.#keepsOrder(each))) {
      const harm = this.#try(variation);
      yield;
      if (harm !== undefined) return true;
    }
    return false;
  }

  #keepsOrder({ starts }: Variation): boolean {
    return starts.every(({ start, atMs }, index) =>
      this.#subject
        .starts({ starts: starts.toSpliced(index, 1), faults: [] })
        .some((range) => range.start === start && atMs >= range.minMs && atMs <= range.maxMs),
    );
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

  *#roundStart(index: number): Generator<unknown, void> {
    const times = rounderThan(this.best.starts[index]!.atMs);
    yield* this.#takeFirst(times.flatMap((atMs) => this.#withStart(index, atMs)));
  }

  /** @returns the best with one start moved: alone, and together with a fault that isn't over by then. */
  #withStart(index: number, atMs: number): Variation[] {
    const { faults } = this.best;
    const before = this.best.starts[index]!;
    const starts = this.best.starts.with(index, { ...before, atMs });
    const byMs = atMs - before.atMs;
    const following = faults.flatMap((fault): Candidate[] => {
      if (fault.fromMs >= this.#subject.originMs + before.atMs)
        return [{ ...fault, fromMs: roundToMicros(fault.fromMs + byMs) }];
      const lastsMs = roundToMicros(fault.lastsMs + byMs);
      return lastsMs > 0 && isNear(lastsMs, fault.lastsMs) ? [{ ...fault, lastsMs }] : [];
    });
    return [{ starts, faults }, ...following.map((fault) => ({ starts, faults: [fault] }))];
  }

  *#roundFault(index: number): Generator<unknown, void> {
    const { kind, message, fromMs, lastsMs } = this.best.faults[index]!;
    const { originMs } = this.#subject;
    const changed = (change: Partial<Candidate>): Variation => ({
      starts: this.best.starts,
      faults: this.best.faults.with(index, { ...this.best.faults[index]!, ...change }),
    });
    const lengths = rounderThan(lastsMs).filter((ms) => ms > 0 && isNear(ms, lastsMs));
    if (kind === 'kill' && lastsMs < defaultLimits.restartMs) lengths.unshift(defaultLimits.restartMs);
    yield* this.#takeFirst(lengths.map((ms) => changed({ lastsMs: ms })));
    if (message === undefined)
      yield* this.#takeFirst(rounderThan(fromMs - originMs).map((ms) => changed({ fromMs: originMs + ms })));
  }
}

/** A round duration is worth being a little longer. */
function isNear(roundMs: number, shortestMs: number): boolean {
  return roundMs <= 1.1 * shortestMs + 1;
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
