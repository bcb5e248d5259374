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
