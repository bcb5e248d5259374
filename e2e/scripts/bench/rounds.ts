/** What a round of one contestant came to: the cost of one operation, or how many there were in a second. */
export type Measure = () => Promise<number>;

export interface Measured {
  /** Median over the rounds. */
  median: number;
  rounds: number[];
}

/**
 * Every contestant in every round, so that what else the machine does meets them all alike; one round more, which warms up and
 * does not count.
 */
export async function interleaved<Name extends string>(
  contestants: Record<Name, Measure>,
  rounds: number,
  progress: (line: string) => void,
): Promise<Record<Name, Measured>> {
  const names = Object.keys(contestants) as Name[];
  const found = new Map<Name, number[]>(names.map((name) => [name, []]));
  for (let round = 0; round <= rounds; round++) {
    for (const name of names) {
      const value = await contestants[name]();
      if (round > 0) found.get(name)!.push(value);
      progress(`  round ${round} of ${rounds}, ${name}: ${value.toPrecision(4)}${round === 0 ? ' (warming up)' : ''}`);
    }
  }
  return Object.fromEntries(names.map((name) => [name, measured(found.get(name)!)])) as Record<Name, Measured>;
}

/** One measure of this checkout, alternating with the same measure of another if there is one. */
export async function compared(
  ours: Measure,
  theirs: Measure | undefined,
  rounds: number,
  progress: (line: string) => void,
) {
  if (!theirs) return interleaved({ this: ours }, rounds, progress);
  const found = await interleaved({ this: ours, other: theirs }, rounds, progress);
  return { ...found, ratios: { 'this / other': ratio(found.this, found.other) } };
}

/** For a measure that gives several figures. No round warms up. */
export async function repeated(
  measure: () => Promise<Record<string, number>>,
  rounds: number,
  progress: (line: string) => void,
): Promise<Record<string, Measured>> {
  const found = new Map<string, number[]>();
  for (let round = 1; round <= rounds; round++)
    for (const [name, value] of Object.entries(await measure())) {
      found.set(name, [...(found.get(name) ?? []), value]);
      progress(`  round ${round} of ${rounds}, ${name}: ${value.toPrecision(4)}`);
    }
  return Object.fromEntries([...found].map(([name, values]) => [name, measured(values)]));
}

/** The median of the ratios within each round. */
export function ratio(a: Measured, b: Measured): number {
  return medianOf(a.rounds.map((value, round) => value / b.rounds[round]!));
}

export function measured(rounds: number[]): Measured {
  return { median: medianOf(rounds), rounds };
}

export function medianOf(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  const middle = sorted.length >> 1;
  return sorted.length % 2 === 1 ? sorted[middle]! : (sorted[middle - 1]! + sorted[middle]!) / 2;
}
