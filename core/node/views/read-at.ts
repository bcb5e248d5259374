import { ParseError } from '../../language/parse/diagnostic.ts';
import { clockIn, sinceStart } from '../../language/parse/clock.ts';
import { isLesson } from '../../../lessons/kit/lesson.ts';
import { stillOf } from '../../../lessons/kit/element/figure-text.ts';
import { formatTimeOfDay } from '../../text/duration.ts';
import { timeIn } from '../../trace/time-in.ts';
import { asUsage, UsageError } from '../wire/usage-error.ts';
import { readFigureText } from './package-data.ts';
import type { ResolvedRun } from './resolve-run.ts';

/** @returns the time that `12s`, `02:14:07` or the number of a story's beat stands for. @throws {UsageError} */
export function readAt(at: string, { lesson, trace, figure }: ResolvedRun, endMs: number): number {
  const atMs = timeIn(at) ?? sinceClock(at, figure.clockMs);
  if (atMs !== undefined && atMs <= Math.max(endMs, figure.roundedEndMs ?? 0)) return Math.min(atMs, endMs);
  const end = timeIn(at) === undefined ? formatTimeOfDay((figure.clockMs ?? 0) + Math.floor(endMs)) : `${endMs} ms`;
  if (atMs !== undefined) throw new UsageError(`--at ${at} is after the end of the figure, which is at ${end}`);
  const model = lesson?.model;
  if (!model || !isLesson(model))
    throw new UsageError(`for ${model ? 'this run' : 'a text'}, --at takes a time such as 12s, not "${at}"`);
  if (!/^\d+$/.test(at)) throw new UsageError(`--at takes a time, such as 12s, or the number of a beat, not "${at}"`);
  return asUsage(`--at ${at}: `, () => stillOf(model, readFigureText(model), trace, Number(at)));
}

function sinceClock(at: string, clockMs: number | undefined): number | undefined {
  const clock = clockIn(at);
  return clock && asUsage(`--at ${at}: `, () => sinceStart(clock, clockMs), ParseError);
}
