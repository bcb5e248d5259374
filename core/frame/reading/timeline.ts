/** A value over time: `values[i]` holds from `timesMs[i]` until `timesMs[i + 1]`. Times ascend. */
export interface Timeline<T> {
  timesMs: number[];
  values: T[];
}

export function timeline<T>(): Timeline<T> {
  return { timesMs: [], values: [] };
}

/** Sets the value from `atMs` on. At one instant the last value wins, and an unchanged value adds no entry. */
export function setFrom<T>(line: Timeline<T>, atMs: number, value: T): void {
  const last = line.timesMs.length - 1;
  if (last >= 0 && line.timesMs[last] === atMs) {
    line.values[last] = value;
  } else if (last < 0 || line.values[last] !== value) {
    line.timesMs.push(atMs);
    line.values.push(value);
  }
}

/** @returns how many of the ascending times are at or before `atMs`. */
export function countUntil(timesMs: readonly number[], atMs: number): number {
  let low = 0;
  let high = timesMs.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((timesMs[middle] as number) <= atMs) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** @returns the stretches over which each value held; the last one ends at `endMs`. Empty stretches are left out. */
export function spans<T>(line: Timeline<T>, endMs: number): { fromMs: number; toMs: number; value: T }[] {
  return line.timesMs
    .map((fromMs, i) => ({ fromMs, toMs: line.timesMs[i + 1] ?? endMs, value: line.values[i] as T }))
    .filter(({ fromMs, toMs }) => toMs > fromMs);
}

/** Stores each distinct string once, so that a long history can hold small indexes instead. */
export function createStringTable(): { strings: readonly string[]; intern: (text: string) => number } {
  const strings: string[] = [];
  const indexes = new Map<string, number>();
  function intern(text: string): number {
    if (!indexes.has(text)) indexes.set(text, strings.push(text) - 1);
    return indexes.get(text)!;
  }
  return { strings, intern };
}
