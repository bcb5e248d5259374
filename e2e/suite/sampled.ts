/** How much of each sweep runs. A test runner that is started by hand runs every case. */
import { seed } from './seed.ts';

export const isSampled = process.env['ZOOTROPE_SWEEPS'] === 'sample';

/**
 * How many cases fast-check should generate. Give it no seed, so that it follows `ZOOTROPE_SEED`.
 *
 * @param sample how many if sweeps are sampled.
 */
export function sampled(cases: number, sample: number = Math.ceil(cases / 10)): number {
  return isSampled ? sample : cases;
}

/**
 * The cases of a sweep, such as every lesson or every width. Not for written tables, where every row is there for a reason.
 *
 * The sample is spread evenly. With seed 1 it begins with the first case, and each further seed moves it on by one, so that
 * consecutive seeds reach every case.
 */
export function sampleOf<Case>(cases: readonly Case[], count: number = Math.ceil(cases.length / 10)): Case[] {
  if (!isSampled || cases.length <= count) return [...cases];
  const positions = Array.from({ length: count }, (_, at) => Math.floor((at * cases.length) / count));
  return positions.map((position) => cases.at((position + seed - 1) % cases.length)!);
}

/** The seeds from 1 to `last`, as a sweep. The sample is a row of consecutive seeds, since a generator may cycle through its kinds. */
export function sampledSeeds(last: number, count: number = Math.ceil(last / 10)): number[] {
  const seeds = Array.from({ length: last }, (_, at) => at + 1);
  return isSampled ? Array.from({ length: count }, (_, at) => seeds.at(((seed - 1) * count + at) % last)!) : seeds;
}
