import { performance } from 'node:perf_hooks';

/** `Date.now()` with a fraction, so that the events of two processes sort correctly within a millisecond. */
export function preciseDateMs(): number {
  const preciseMs = performance.timeOrigin + performance.now();
  // The two part when the machine sleeps or its clock is set.
  return Math.abs(preciseMs - Date.now()) < 2 ? preciseMs : Date.now();
}
