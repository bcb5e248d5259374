/** Arithmetic on simulated time, which is given in milliseconds and has a resolution of one microsecond. */

/** Adds a delay and rounds to a microsecond, so that floating-point error doesn't accumulate. */
export function later(nowMs: number, afterMs: number): number {
  return Math.round((nowMs + afterMs) * 1000) / 1000;
}

/** The earlier of two deadlines, where undefined means never. */
export function sooner(a: number | undefined, b: number | undefined): number | undefined {
  if (a === undefined) return b;
  return b === undefined || a <= b ? a : b;
}

export function toUs(ms: number): number;
export function toUs(ms: number | undefined): number | undefined;
export function toUs(ms: number | undefined): number | undefined {
  return ms === undefined ? undefined : Math.round(ms * 1000);
}
