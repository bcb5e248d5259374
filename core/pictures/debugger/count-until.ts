import { bisect } from '../../collections/bisect.ts';

/** @returns how many of the ascending times are at or before `atMs`. */
export function countUntil(timesMs: readonly number[], atMs: number): number {
  return bisect(timesMs, (ms) => ms > atMs);
}
