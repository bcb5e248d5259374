import { formatTimeOfDay } from '../../text/duration.ts';
import type { Timeline } from './timeline.ts';

/** A linear time axis: no stretch is compressed. */
export interface Axis {
  fromMs: number;
  toMs: number;
  left: number;
  right: number;
  startedAtMs?: number;
}

export function axisOf(
  { startMs = 0, endMs, clockMs, startedAtMs = clockMs }: Timeline,
  left: number,
  right: number,
  besideMs = 0,
): Axis {
  return { fromMs: startMs, toMs: Math.max(endMs, besideMs, startMs + 1), left, right, startedAtMs };
}

export function xOf({ fromMs, toMs, left, right }: Axis, atMs: number): number {
  const part = (atMs - fromMs) / (toMs - fromMs);
  return left + Math.min(1, Math.max(0, part)) * (right - left);
}

const stepsMs = [
  1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000, 10_000, 15_000, 30_000, 60_000, 120_000, 300_000, 600_000,
  1_800_000, 3_600_000, 10_800_000, 43_200_000, 86_400_000,
];

/** @returns instants for the axis, as close together as `gap` pixels allow. */
export function ticksOf({ fromMs, toMs, left, right, startedAtMs = 0 }: Axis, gap: number): number[] {
  const leastMs = ((toMs - fromMs) * gap) / Math.max(1, right - left);
  const stepMs = stepsMs.find((step) => step >= leastMs) ?? toMs - fromMs;
  const first = Math.ceil((startedAtMs + fromMs) / stepMs);
  const count = Math.floor((startedAtMs + toMs) / stepMs) - first + 1;
  return Array.from({ length: count }, (_, i) => (first + i) * stepMs - startedAtMs);
}

/** @returns `5 s`, or `2.5 s` and `340 ms` on shorter axes; `21:05:30` if it shows the time of day. */
export function tickText(atMs: number, axis: Axis): string {
  const text = nowText(atMs, axis);
  return axis.startedAtMs === undefined ? text.replace('.0', '') : text;
}

/**
 * Like `tickText`, but with all digits, so its width stays fixed during playback: `5.0 s`. Milliseconds count from the
 * start of the axis.
 */
export function nowText(atMs: number, { fromMs, toMs, startedAtMs }: Axis): string {
  if (startedAtMs !== undefined) return timeOfDay(startedAtMs + atMs).slice(0, toMs - fromMs < 5000 ? 12 : 8);
  return toMs - fromMs < 1000 ? `${Math.round(atMs - fromMs)} ms` : `${(atMs / 1000).toFixed(1)} s`;
}

/** @param atMs since 1970. @returns `21:05:30.250`, in UTC. */
export function timeOfDay(atMs: number): string {
  return formatTimeOfDay(Math.floor(atMs), 3);
}
