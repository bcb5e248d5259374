/** @returns the first index at which `isPast` holds, or the length. It must hold for all later items too. */
export function bisect<Item>(sorted: readonly Item[], isPast: (item: Item) => boolean): number {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (isPast(sorted[middle]!)) high = middle;
    else low = middle + 1;
  }
  return low;
}
