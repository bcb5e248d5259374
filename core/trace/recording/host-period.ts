/** On the host's clock, with both ends included. Either end may be infinite. */
export interface HostPeriod {
  fromMs: number;
  toMs: number;
}

/** @returns the same time as periods that don't overlap, in order. */
export function union(periods: readonly HostPeriod[]): HostPeriod[] {
  const joined: HostPeriod[] = [];
  for (const { fromMs, toMs } of periods.toSorted((a, b) => (a.fromMs < b.fromMs ? -1 : 1))) {
    const last = joined.at(-1);
    if (last && last.toMs >= fromMs) last.toMs = Math.max(last.toMs, toMs);
    else joined.push({ fromMs, toMs });
  }
  return joined;
}
