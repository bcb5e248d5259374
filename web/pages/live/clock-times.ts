import { dayMs, formatTimeOfDay } from '../../../core/text/duration.ts';
import type { ShownRun } from '../trace/opened-trace.ts';

/** @returns how far the reader's clock is ahead of UTC at an instant since 1970. */
export const localOffsetMs = (atMs: number): number => -60_000 * new Date(atMs).getTimezoneOffset();

/** @returns `UTC`, or `UTC+5:30`. */
export function zoneName(offsetMs: number): string {
  const hours = formatTimeOfDay(Math.abs(offsetMs), 0).replace(/^0|(:00)?:00$/g, '');
  return offsetMs === 0 ? 'UTC' : `UTC${offsetMs > 0 ? '+' : '−'}${hours}`;
}

/** @param zeroMs what the clock shows at the recording's time 0, in milliseconds since 1970. */
export function withClockTimes(run: ShownRun, zeroMs: number): ShownRun {
  const steps = run.stage.steps.map((step) => ({ ...step, clock: formatTimeOfDay(zeroMs + step.atMs, 2) }));
  return { ...run, stage: { ...run.stage, steps }, figure: { ...run.figure, clockMs: zeroMs % dayMs } };
}
