/** @returns the instant this many milliseconds later. Instants are whole microseconds, which sums of fractions are not. */
export function later(nowMs: number, afterMs: number): number {
  return Math.round((nowMs + afterMs) * 1000) / 1000;
}

/** @returns the earlier of two instants, of which either may never come. */
export function sooner(a: number | undefined, b: number | undefined): number | undefined {
  if (a === undefined) return b;
  return b === undefined || a <= b ? a : b;
}
