/** Runs on a lattice of `columns` × `rows` spots, made from coarse to fine: only where neighbours differ. */
export interface Lattice {
  columns: number;
  rows: number;
  /** Row by row; undefined where nothing is known yet. */
  spots: (CellResult | undefined)[];
  /** The spots that had a run. */
  ran: Set<number>;
  /** The spots that had a run or were inferred along a line. The others are guessed from their neighbours. */
  sure: Set<number>;
}

export interface CellResult {
  /** Higher is worse. */
  harm: number;
  /** What happened in the run, but not when: see `shapeOf`. */
  shape: number;
}

export function emptyLattice(columns: number, rows: number): Lattice {
  return { columns, rows, spots: Array<undefined>(columns * rows).fill(undefined), ran: new Set(), sure: new Set() };
}

/** At this step or coarser, every spot gets a run. */
const alwaysRun = 8;
/** Neighbours further apart than this may have an island between them: they agree only if the same happened in both. */
const adjacentStep = 4;
/** On a straight border, a spot is inferred from spots at most this far away on either side. */
const reach = 4;
/** Where harm comes and goes this often in a row, it has a rhythm, such as of heartbeats, and more islands may hide between the runs. */
const ragged = 3;

/**
 * Makes every `step`th spot known. @param step half of the previous first; the first is a power of two from 8 that divides both
 * sides, counted without their last spot.
 */
export function refine(map: Lattice, step: number, run: (column: number, row: number) => CellResult): void {
  const { columns, spots, ran, sure } = map;
  const resolve = (at: number, known: CellResult | undefined) => {
    spots[at] = known ?? run(at % columns, Math.floor(at / columns));
    if (!known) ran.add(at);
    sure.add(at);
  };
  const rows = rowsOf(map, step);
  const level = coarsestFirst(rows, columns);
  for (const at of level) {
    if (spots[at]) continue;
    if (step < alwaysRun) spots[at] = agreedAround(map, at, 2 * step);
    if (!spots[at]) resolve(at, agreedInLine(map, at, step));
  }
  // Checks both sides of every border, so an island that was hit once is followed along its shore.
  for (let before = -1; before < sure.size + ran.size;) {
    before = sure.size + ran.size;
    for (const at of level) {
      if (ran.has(at) || !isAtBorder(map, at, step)) continue;
      const agreed = agreedInLine(map, at, step);
      if (!agreed || !sure.has(at)) resolve(at, agreed);
    }
    for (const at of rows.filter((row) => changesIn(map, row) >= ragged).flat())
      if (!ran.has(at)) resolve(at, undefined);
  }
}

function rowsOf({ columns, rows }: Lattice, step: number): number[][] {
  const every = (count: number) => Array.from({ length: (count - 1) / step + 1 }, (_, at) => at * step);
  return every(rows).map((row) => every(columns).map((column) => row * columns + column));
}

/** The lines of coarser lattices come first: the others lie between them. */
function coarsestFirst(rows: readonly (readonly number[])[], columns: number): number[] {
  const byStep = new Map<number, number[]>();
  for (const row of rows)
    for (const at of row) {
      const step = Math.max(lowestBit(at % columns), lowestBit(Math.floor(at / columns)));
      if (!byStep.has(step)) byStep.set(step, []);
      byStep.get(step)!.push(at);
    }
  return [...byStep].sort(([a], [b]) => b - a).flatMap(([, spots]) => spots);
}

function changesIn({ spots }: Lattice, row: readonly number[]): number {
  return row.filter((at, index) => index > 0 && spots[at]!.harm !== spots[row[index - 1]!]!.harm).length;
}

/** @returns the step of the coarsest lattice that has this column or row. */
function lowestBit(place: number): number {
  return place === 0 ? 2 ** 30 : place & -place;
}

/**
 * @returns the result on both sides of a spot, in its row or its column, if both are sure and equal, and no border beside
 * them bends.
 */
function agreedInLine({ columns, spots, ran, sure }: Lattice, at: number, step: number): CellResult | undefined {
  if (step >= reach) return undefined;
  const lines = [
    { apart: lowestBit(at % columns), along: 1, across: step * columns },
    { apart: lowestBit(Math.floor(at / columns)), along: columns, across: step },
  ];
  for (const { apart, along, across } of lines) {
    const ends = [at - apart * along, at + apart * along];
    if (apart > reach || !ends.every((end) => sure.has(end))) continue;
    // If both ends needed a run, the border isn't straight here.
    if (apart === 1 && ends.every((end) => ran.has(end))) continue;
    const [first, other] = ends.map((end) => spots[end]!) as [CellResult, CellResult];
    const bends = (by: number) => {
      const harm = spots[at + by]?.harm ?? first.harm;
      return harm !== first.harm && ends.some((end) => spots[end + by]?.harm !== harm);
    };
    if (first.harm === other.harm && first.shape === other.shape && !bends(across) && !bends(-across)) return first;
  }
  return undefined;
}

/** @returns how the runs around a spot ended, on the coarser lattice, if all of them agree. */
function agreedAround({ columns, rows, spots }: Lattice, at: number, wide: number): CellResult | undefined {
  const [column, row] = [at % columns, Math.floor(at / columns)];
  const corner = at - (column % wide) - (row % wide) * columns;
  const reachOf = (place: number, most: number) =>
    place % wide === 0 || place - (place % wide) + wide >= most ? 0 : wide;
  const [right, up] = [reachOf(column, columns), reachOf(row, rows) * columns];
  const first = spots[corner]!;
  const isLike = (result: CellResult) =>
    result.harm === first.harm && (wide <= adjacentStep || result.shape === first.shape);
  return isLike(spots[corner + right]!) && isLike(spots[corner + up]!) && isLike(spots[corner + up + right]!)
    ? first
    : undefined;
}

/** Whether one of a spot's four neighbours has another harm. */
function isAtBorder({ columns, rows, spots }: Lattice, at: number, step: number): boolean {
  const [column, row] = [at % columns, Math.floor(at / columns)];
  const { harm } = spots[at]!;
  return (
    (column >= step && spots[at - step]!.harm !== harm) ||
    (column + step < columns && spots[at + step]!.harm !== harm) ||
    (row >= step && spots[at - step * columns]!.harm !== harm) ||
    (row + step < rows && spots[at + step * columns]!.harm !== harm)
  );
}
