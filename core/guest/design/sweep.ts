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
  const process = running();
  const { nowMs } = process;
  let count = 0;
  function sampleAt(atMs: number): Sample {
    count++;
    process.nowMs = atMs;
    const reading = evaluate();
    process.nowMs = nowMs;
    return { atMs, reading, gaps: process.reading.gaps };
  }
  const canAfford = (): boolean => count < maxSamples && turnUsage().lines < programLimits.linesPerTurn / 4;
  const last = sampleAt(nowMs);
  const hasRoom = hasInstantBetween(sinceMs, nowMs) && canAfford();
  const samples = hasRoom
    ? refined(firstSamples(sampleAt(sinceMs), last, sampleAt, canAfford), sampleAt, canAfford)
    : [last];
  return samples
    .filter(
      (sample, index) => sample === last || (index > 0 && sample.reading.holds !== samples[index - 1]!.reading.holds),
    )
    .map(({ atMs, reading }) => ({ ...reading, atMs }));
}

/** `Date.now()` counts whole milliseconds. */
const hasInstantBetween = (fromMs: number, toMs: number): boolean => Math.floor(fromMs) + 1 < toMs;

function firstSamples(
  first: Sample,
  last: Sample,
  sampleAt: (atMs: number) => Sample,
  canAfford: () => boolean,
): Sample[] {
  const spread = (step: number): number =>
    Math.ceil(first.atMs + ((step * goldenRatio) % 1) * (last.atMs - first.atMs));
  const isInside = (atMs: number): boolean => atMs > first.atMs && atMs < last.atMs;
  if (!isInside(spread(1))) return [first, last];
  const middle = sampleAt(spread(1));
  if (isLinear(first, middle, last)) return [first, middle, last];
  const stored = [...valuesIn(running().reading.values.values())].filter((value) => typeof value === 'number');
  const instants = new Set([
    ...Array.from({ length: spreadSamples }, (_, step) => spread(step + 1)),
    ...stored
      .map((ms) => Math.ceil(ms + preludeMs))
      .filter(isInside)
      .slice(0, spreadSamples),
  ]);
  const samples = [first, middle, last];
  for (const atMs of instants) if (atMs !== middle.atMs && isInside(atMs) && canAfford()) samples.push(sampleAt(atMs));
  return samples.sort((a, b) => a.atMs - b.atMs);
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

/** Adds samples until every change lies between two that are at most a millisecond apart. */
function refined(samples: Sample[], sampleAt: (atMs: number) => Sample, canAfford: () => boolean): Sample[] {
  for (let index = 1, step = 0; index < samples.length && canAfford();) {
    const before = samples[index - 1]!;
    const after = samples[index]!;
    const turned = before.gaps.findIndex((gap, at) => !Object.is(Math.sign(gap), Math.sign(after.gaps[at]!)));
    const isSame =
      turned < 0 && before.gaps.length === after.gaps.length && before.reading.holds === after.reading.holds;
    if (isSame || !hasInstantBetween(before.atMs, after.atMs)) {
      index++;
      continue;
    }
    const share = before.gaps[turned]! / (before.gaps[turned]! - after.gaps[turned]!);
    // Interpolation is exact for a linear gap. Bisecting now and then bounds the work for any other.
    const guessMs = before.atMs + (after.atMs - before.atMs) * (Number.isNaN(share) || ++step % 3 === 0 ? 0.5 : share);
    const atMs = Math.min(Math.max(Math.round(guessMs), Math.floor(before.atMs) + 1), Math.ceil(after.atMs) - 1);
    samples.splice(index, 0, sampleAt(atMs));
  }
  return samples;
}
