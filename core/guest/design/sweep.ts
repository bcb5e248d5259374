/**
 * Finds where a claim that reads the clock turns between two events.
 *
 * Nearly every comparison with the clock turns at most once. So if all of a claim's comparisons come out the same at two
 * instants, its verdict is the same in between. Where they differ, their gaps point at the instant of the change.
 *
 * Limitation: a comparison that turns and turns back, as with `%`, is seen only if one of the samples falls in between.
 */

import { preludeMs, type ClaimReading } from '../../machines/program/design-protocol.ts';
import { programLimits } from '../../machines/program/protocol.ts';
import { turnUsage } from '../turn.ts';
import { valuesIn } from './values-in.ts';
import { running } from './process.ts';

interface Sample {
  atMs: number;
  reading: ClaimReading;
  gaps: number[];
}

const maxSamples = 200;
/** For a claim whose comparisons aren't linear in time. */
const spreadSamples = 24;
/** Its multiples spread evenly over an interval, and keep in step with no period. */
const goldenRatio = (Math.sqrt(5) - 1) / 2;

/** @returns a reading for each change of the verdict since that time, and one for the present. */
export function sweep(sinceMs: number, evaluate: () => ClaimReading): ClaimReading[] {
  const timeline = new Timeline(evaluate);
  const last = timeline.add(running().nowMs);
  if (hasInstantBetween(sinceMs, last.atMs) && timeline.canAfford()) {
    timeline.add(sinceMs);
    timeline.refine();
    for (const [before, after] of timeline.periods()) probe(timeline, before, after);
    timeline.refine();
  }
  const turns = timeline.periods().filter(([before, after]) => !isSameVerdict(before, after));
  const samples = new Set([...turns.map(([, after]) => after), last]);
  const participants = [
    ...new Set([last, ...timeline.periods().flat()].flatMap(({ reading }) => reading.participants)),
  ];
  return [...samples].map(({ atMs, reading }) => ({ ...reading, participants, atMs }));
}

function isSameVerdict({ reading: one }: Sample, { reading: other }: Sample): boolean {
  return one.holds === other.holds && (one.doubtfulValue === undefined) === (other.doubtfulValue === undefined);
}

/** `Date.now()` counts whole milliseconds. */
const hasInstantBetween = (fromMs: number, toMs: number): boolean => Math.floor(fromMs) + 1 < toMs;

/** @returns the whole millisecond strictly between two samples that is nearest to this share of the way. */
function instantAt(share: number, before: Sample, after: Sample): number {
  const atMs = Math.round(before.atMs + share * (after.atMs - before.atMs));
  return Math.min(Math.max(atMs, Math.floor(before.atMs) + 1), Math.ceil(after.atMs) - 1);
}

/** One claim's samples, in the order of time. */
class Timeline {
  readonly #samples: Sample[] = [];
  readonly #evaluate: () => ClaimReading;

  constructor(evaluate: () => ClaimReading) {
    this.#evaluate = evaluate;
  }

  canAfford(): boolean {
    return this.#samples.length < maxSamples && turnUsage().lines < programLimits.linesPerTurn / 4;
  }

  add(atMs: number): Sample {
    const process = running();
    const { nowMs } = process;
    process.nowMs = atMs;
    const sample = { atMs, reading: this.#evaluate(), gaps: process.reading.gaps };
    process.nowMs = nowMs;
    this.#samples.splice(this.#samples.findLastIndex((other) => other.atMs < atMs) + 1, 0, sample);
    return sample;
  }

  periods(): [before: Sample, after: Sample][] {
    return this.#samples.slice(1).map((after, index) => [this.#samples[index]!, after]);
  }

  /** Adds samples until every change lies between two that are at most a millisecond apart. */
  refine(): void {
    for (let index = 1, step = 0; index < this.#samples.length && this.canAfford();) {
      const before = this.#samples[index - 1]!;
      const after = this.#samples[index]!;
      const share = hasInstantBetween(before.atMs, after.atMs) ? changeBetween(before, after) : undefined;
      if (share === undefined) index++;
      // Interpolation is exact for a linear gap. Bisecting now and then bounds the work for any other.
      else this.add(instantAt(Number.isNaN(share) || ++step % 4 === 0 ? 0.5 : share, before, after));
    }
  }
}

/** @returns the share of the way at which the first comparison turns: NaN if that is unknown, undefined if all is the same. */
function changeBetween(before: Sample, after: Sample): number | undefined {
  const turned = before.gaps.findIndex((gap, index) => !Object.is(Math.sign(gap), Math.sign(after.gaps[index]!)));
  if (turned >= 0) return before.gaps[turned]! / (before.gaps[turned]! - after.gaps[turned]!);
  return before.gaps.length === after.gaps.length && isSameVerdict(before, after) ? undefined : NaN;
}

/** Unless the claim is linear in this period, samples it all over, and at the instants that the fields hold. */
function probe(timeline: Timeline, before: Sample, after: Sample): void {
  if (!hasInstantBetween(before.atMs, after.atMs) || !timeline.canAfford()) return;
  const middle = timeline.add(instantAt(goldenRatio, before, after));
  if (isLinear(before, middle, after)) return;
  const stored = [...valuesIn(running().reading.values.values())]
    .flatMap((value) => (typeof value === 'number' ? Math.ceil(value + preludeMs) : []))
    .filter((atMs) => atMs > before.atMs && atMs < after.atMs);
  const spread = Array.from({ length: spreadSamples }, (_, step) =>
    instantAt(((step + 2) * goldenRatio) % 1, before, after),
  );
  for (const atMs of new Set([...stored.slice(0, spreadSamples), ...spread]))
    if (atMs !== middle.atMs && timeline.canAfford()) timeline.add(atMs);
}

function isLinear(first: Sample, middle: Sample, last: Sample): boolean {
  const { length } = first.gaps;
  if (length === 0 || middle.gaps.length !== length || last.gaps.length !== length) return false;
  return first.gaps.every((gap, index) => {
    if (Object.is(gap, middle.gaps[index]) && Object.is(gap, last.gaps[index])) return true;
    const slope = (last.gaps[index]! - gap) / (last.atMs - first.atMs);
    // Allows for the rounding of the clock.
    return Math.abs(gap + slope * (middle.atMs - first.atMs) - middle.gaps[index]!) <= 2 * Math.abs(slope);
  });
}
