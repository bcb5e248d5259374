/** The wall clock, the Lamport clock and the vector clock, as values. The hybrid one is in hybrid-clock.ts. */

/**
 * A node's own clock, which is never exact and can jump backwards.
 *
 * Source: Mills, RFC 5905 (NTP), section 11: a clock's offset is slewed where it is small and stepped where it is not.
 */
export interface WallClock {
  /** How far ahead it was when the run began; negative, behind. */
  offsetMs: number;
  /** How fast it runs: 1.01 gains ten milliseconds a second. */
  rate: number;
  /** Corrections, in order of time: at `atMs` of true time it jumps by `byMs`. */
  steps: readonly { atMs: number; byMs: number }[];
}

export const trueClock: WallClock = { offsetMs: 0, rate: 1, steps: [] };

/** @returns what the clock shows at a true instant, in milliseconds. */
export function clockReading({ offsetMs, rate, steps }: WallClock, nowMs: number): number {
  const stepped = steps.reduce((sum, { atMs, byMs }) => (atMs <= nowMs ? sum + byMs : sum), 0);
  return offsetMs + nowMs * rate + stepped;
}

/** @returns the clock, set forwards or back at this true instant. */
export function stepped(clock: WallClock, atMs: number, byMs: number): WallClock {
  return { ...clock, steps: [...clock.steps, { atMs, byMs }] };
}

/**
 * A Lamport clock: an effect always has a greater number than its cause. The converse doesn't hold, so a smaller number
 * need not have come first.
 *
 * Source: Lamport, Time, Clocks, and the Ordering of Events in a Distributed System (1978), rules IR1 and IR2.
 */
export const lamportStart = 0;

/** @returns the number of the next event here, sending included. */
export function lamportTick(count: number): number {
  return count + 1;
}

export function lamportReceive(count: number, heard: number): number {
  return Math.max(count, heard) + 1;
}

/**
 * One counter for each node, which is enough to tell causally ordered events from concurrent ones.
 *
 * Source: Fidge, Timestamps in Message-Passing Systems That Preserve the Partial Ordering (1988); Mattern, Virtual Time
 * and Global States of Distributed Systems (1989).
 */
export type VectorClock = Readonly<Record<string, number>>;

export type CausalOrder = 'before' | 'after' | 'same' | 'concurrent';

/** @returns the stamp of the next event at `node`, sending included. */
export function vectorTick(clock: VectorClock, node: string): VectorClock {
  return { ...clock, [node]: (clock[node] ?? 0) + 1 };
}

export function vectorReceive(clock: VectorClock, heard: VectorClock, node: string): VectorClock {
  const merged: Record<string, number> = { ...clock };
  for (const [name, count] of Object.entries(heard)) merged[name] = Math.max(merged[name] ?? 0, count);
  return vectorTick(merged, node);
}

/** A node that a stamp does not name counts zero there. */
export function vectorOrder(a: VectorClock, b: VectorClock): CausalOrder {
  const nodes = [...Object.keys(a), ...Object.keys(b)];
  const less = nodes.some((node) => (a[node] ?? 0) < (b[node] ?? 0));
  const more = nodes.some((node) => (a[node] ?? 0) > (b[node] ?? 0));
  if (less && more) return 'concurrent';
  if (less) return 'before';
  return more ? 'after' : 'same';
}
