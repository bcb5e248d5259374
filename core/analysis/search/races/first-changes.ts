import { sum } from '../../../collections/sum.ts';
import type { RaceSubject, VariedRun } from './subject.ts';
import { kindOf, unchanged, type ChangeKind, type Variation } from './variation.ts';

/** A kill that lasts this long only erases memory. */
export const briefMs = 1;

/** The harmless single changes of one subject that are worth adding a second to. */
export class FirstChanges {
  /** By a call that the calm run never makes, the fault that leads to it soonest, which leaves the most time for an effect. */
  readonly byNewCall = new Map<string, { variation: Variation; atMs: number }>();
  /** By kind, one for each distinct shape. */
  readonly #byShape = new Map<ChangeKind, Map<string, Variation>>();
  readonly #seen = new Set<string>();
  readonly #omitted: ChangeKind[] = [];
  readonly #subject: RaceSubject;
  readonly #maxPerKind: number;

  /** @param maxPerKind bounds the memory. */
  constructor(subject: RaceSubject, maxPerKind: number) {
    this.#subject = subject;
    this.#maxPerKind = maxPerKind;
  }

  ofKind(kind: ChangeKind): Variation[] {
    return [...(this.#byShape.get(kind)?.values() ?? [])];
  }

  /** @returns how many there was no room for. */
  countOmitted(kinds: readonly ChangeKind[]): number {
    return sum(this.#omitted.map((kind) => Number(kinds.includes(kind))));
  }

  add(variation: Variation, run: VariedRun): void {
    if (variation.faults.length > 0) this.#addNewCalls(variation, run);
    const key = this.#keyOf(variation, run);
    if (this.#seen.has(key) || key === String(this.#subject.calm.shape)) return;
    this.#seen.add(key);
    const kind = kindOf(variation);
    const alike = this.#byShape.get(kind) ?? new Map<string, Variation>();
    if (alike.size < this.#maxPerKind) this.#byShape.set(kind, alike.set(key, variation));
    else this.#omitted.push(kind);
  }

  #keyOf(variation: Variation, { shape, hasHiddenDeadlines }: VariedRun): string {
    const [fault] = variation.faults;
    // It may look like a smaller one, and yet add up with a change of another kind.
    if (this.#subject.isAtLimit(variation))
      return JSON.stringify([shape, variation.starts, fault?.kind, fault?.targets, fault?.isBackwards]);
    // The longest delay may have passed a deadline that only a second change reveals.
    const isLongest =
      hasHiddenDeadlines && fault?.kind === 'delay' && fault.lastsMs >= this.#subject.roomMs(unchanged, fault) - 1;
    return isLongest ? fault.message! : String(shape);
  }

  #addNewCalls(variation: Variation, { records }: VariedRun): void {
    for (const { site, atMs } of this.#subject.newCalls(records))
      if (atMs < (this.byNewCall.get(site)?.atMs ?? Infinity)) this.byNewCall.set(site, { variation, atMs });
  }
}
