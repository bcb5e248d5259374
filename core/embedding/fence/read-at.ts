import { type AskedTime, timeWithin } from '../../pictures/views/view.ts';
import { clockIn, sinceStart } from '../../authoring/language/parse/clock.ts';
import { ParseError } from '../../authoring/language/parse/diagnostic.ts';
import { formatTimeOfDay } from '../../text/duration.ts';
import { asUsage, UsageError } from '../../text/usage-error.ts';
import { timeIn } from '../../trace/time-in.ts';
import type { ResolvedRun } from './resolved-run.ts';

/** @returns the time that `12s`, `02:14:07` or the number of a story's beat stands for. @throws {UsageError} */
export function readAt(at: string, { lesson, beatMs, figure }: ResolvedRun, endMs: number): number {
  const atMs = timeIn(at) ?? sinceClock(at, figure.clockMs);
  const shownMs = atMs === undefined ? undefined : timeWithin(atMs, figure, endMs);
  if (shownMs !== undefined) return shownMs;
  const end = timeIn(at) === undefined ? formatTimeOfDay((figure.clockMs ?? 0) + Math.floor(endMs)) : `${endMs} ms`;
  if (atMs !== undefined) throw new UsageError(`--at ${at} is after the end of the figure, which is at ${end}`);
  if (!beatMs)
    throw new UsageError(`for ${lesson ? 'this run' : 'a scenario'}, --at takes a time such as 12s, not "${at}"`);
  if (!/^\d+$/.test(at)) throw new UsageError(`--at takes a time, such as 12s, or the number of a beat, not "${at}"`);
  return asUsage(`--at ${at}: `, () => beatMs(Number(at)));
}

export function askedTime(at: string | undefined, run: ResolvedRun): AskedTime | undefined {
  return at === undefined ? undefined : (endMs) => readAt(at, run, endMs);
}

/** A design's last row may come long before its run ends, so any later time shows that row. @throws {UsageError} */
export function askedDesignTime(at: string | undefined, clockMs: number | undefined): AskedTime | undefined {
  if (at === undefined) return undefined;
  const atMs = timeIn(at) ?? sinceClock(at, clockMs);
  if (atMs === undefined) throw new UsageError(`for a design, --at takes a time such as 12s, not "${at}"`);
  return (endMs) => Math.min(atMs, endMs);
}

function sinceClock(at: string, clockMs: number | undefined): number | undefined {
  const clock = clockIn(at);
  return clock && asUsage(`--at ${at}: `, () => sinceStart(clock, clockMs), ParseError);
}
