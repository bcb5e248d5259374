import { shapeOf } from '../../../core/analysis/search/attempts.ts';
import { memoize } from '../../../core/collections/memoize.ts';
import type { TraceRecord } from '../../../core/trace/record.ts';
import type { Sides, MapPoint } from './danger-map.ts';
import { emptyLattice, type CellResult, type Lattice, refine } from './lattice.ts';
import { type Border, size, spotAt, type Survey } from './survey.ts';

/** Makes the run with the fault of a spot. */
export interface RunAt {
  (spot: MapPoint, seed: number): { isHarmed: boolean; records: readonly TraceRecord[] };
  /** Spots with equal keys have the same run, which a survey makes only once. */
  keyOf?: (spot: MapPoint, seed: number) => string;
}

const coarsest = 16;
/** Tried to see whether the harm depends on the seed. */
const otherSeeds = [1, 2, 3];

/**
 * Surveys a map from coarse to fine, with runs along its borders only. Yields the result so far after each step.
 *
 * @param finest how far apart runs may be along a border: 1, 2, 4 …
 */
export function* surveyMap(map: Sides, runAt: RunAt, seed: number, finest = 1): Generator<Survey, void> {
  const judged = cachedJudge(runAt);
  let seeds = [seed];
  let runs = 0;

  function endingOf(spot: MapPoint, runSeed: number): Judged {
    runs++;
    return judged(spot, runSeed);
  }
  /** Cached, because a second seed makes the survey start over. */
  const cachedEnding = memoize((column: number, row: number, seed: number) => endingOf(spotAt(map, column, row), seed));
  function endingAt(column: number, row: number): CellResult {
    const endings = seeds.map((seed) => cachedEnding(column, row, seed));
    const harmed = endings.filter(({ isHarmed }) => isHarmed).length;
    return {
      harm: harmed === 0 ? 0 : harmed < endings.length ? 1 : 2,
      shape: endings.reduce((hash, { shape }) => Math.imul(hash, 31) + shape, 0),
    };
  }
  const isHarm = (spot: MapPoint) => seeds.some((seed) => endingOf(spot, seed).isHarmed);
  function snapshot(step: number, border: Border | undefined): Survey {
    return { step, spots: digitsOf(lattice, step), runs, ...(border && { border }) };
  }

  let lattice = emptyLattice(size.columns, size.rows);
  refine(lattice, coarsest, endingAt);
  yield snapshot(coarsest, outermost(map, lattice, coarsest)?.border);
  const samples = evenly(harmedIn(lattice), 3).map((at) => [at % size.columns, Math.floor(at / size.columns)] as const);
  const harmlessSeed = otherSeeds.find((other) =>
    samples.some(([column, row]) => !cachedEnding(column, row, other).isHarmed),
  );
  if (harmlessSeed !== undefined) {
    seeds = [seed, harmlessSeed];
    lattice = emptyLattice(size.columns, size.rows);
    refine(lattice, coarsest, endingAt);
  }
  for (let step = coarsest / 2; step >= finest; step /= 2) {
    refine(lattice, step, endingAt);
    if (step > finest) yield snapshot(step, outermost(map, lattice, step)?.border);
  }
  yield snapshot(finest, borderOf(map, lattice, finest, isHarm));
}

interface Judged {
  isHarmed: boolean;
  shape: number;
}

function cachedJudge(runAt: RunAt): (spot: MapPoint, seed: number) => Judged {
  const made = new Map<string, Judged>();
  return (spot, seed) => {
    const key = runAt.keyOf?.(spot, seed);
    const found = key === undefined ? undefined : made.get(key);
    if (found) return found;
    const { isHarmed, records } = runAt(spot, seed);
    const judged = { isHarmed, shape: shapeOf(records) };
    if (key !== undefined) made.set(key, judged);
    return judged;
  };
}

export function wholeSurvey(map: Sides, runAt: RunAt, seed: number): Survey {
  return [...surveyMap(map, runAt, seed)].at(-1)!;
}

/** @returns the places of runs that did harm, the shortest faults first. */
function harmedIn({ spots }: Lattice): number[] {
  return [...spots.keys()].filter((at) => spots[at] && spots[at].harm > 0);
}

function evenly<T>(all: readonly T[], most: number): T[] {
  return all.filter((_, at) => at % Math.ceil(all.length / most) === 0);
}

/** @returns the outermost harm on the map as far as it is known, and the columns where harm comes near to that. */
function outermost(map: Sides, lattice: Lattice, step: number) {
  const harmed = harmedIn(lattice);
  if (harmed.length === 0) return undefined;
  const rowOf = (at: number) => Math.floor(at / size.columns);
  const [lowest, highest] = [rowOf(harmed[0]!), rowOf(harmed.at(-1)!)];
  // The bottom row has no fault at all.
  const is = lowest <= step && highest < size.rows - 1 ? 'most' : 'least';
  const row = is === 'most' ? highest : lowest;
  const columns = new Set(harmed.filter((at) => Math.abs(rowOf(at) - row) <= step).map((at) => at % size.columns));
  const border: Border = { is, ms: spotAt(map, 0, row).lastsMs };
  return { border, row, columns };
}

/** Finds the border to a tenth of a second, by bisecting beyond the outermost harm in the columns that come close to it. */
function borderOf(map: Sides, lattice: Lattice, step: number, isHarm: (spot: MapPoint) => boolean): Border | undefined {
  const found = outermost(map, lattice, step);
  if (!found) return undefined;
  const { border, row, columns } = found;
  const [beyond, nextMs] = border.is === 'most' ? [row + step, 100] : [row - step, -100];
  let { ms } = border;
  for (const column of columns) {
    const { beginsMs, lastsMs } = spotAt(map, column, Math.max(0, beyond));
    const isHarmAt = (lastsMs: number) => isHarm({ beginsMs, lastsMs });
    let outMs = lastsMs;
    while (Math.abs(outMs - ms) > 100 && isHarmAt(ms + nextMs)) {
      const middleMs = (outMs + ms + nextMs) / 2;
      if (isHarmAt(middleMs)) ms = middleMs;
      else [ms, outMs] = [ms + nextMs, middleMs];
    }
  }
  return { is: border.is, ms: Math.round(ms / 100) * 100 };
}

function digitsOf({ columns, rows, spots }: Lattice, step: number): string {
  let digits = '';
  for (let row = 0; row < rows; row += step)
    for (let column = 0; column < columns; column += step) digits += String(spots[row * columns + column]!.harm);
  return digits;
}
