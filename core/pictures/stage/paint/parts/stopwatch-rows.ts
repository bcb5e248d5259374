/** A call and its timers at an instant. All times count from the start of the call. */

import type { Tone } from '../../../timeline/timeline.ts';
import { seconds } from '../pen.ts';
import type { PartOf, TimedCall } from '../../stage.ts';
import { type Instant, valueAt } from '../../track.ts';

export interface TimerRow {
  /** The longest wording comes first, as in `notes`. */
  names: string[];
  notes: string[];
  lengthMs: number;
  /** How much of its length has passed. */
  runMs: number;
  tone: Tone | 'ink';
  hasFired?: boolean;
  /** The part of a call after its deadline. */
  late?: { fromMs: number; tone: Tone };
  /** How long a deadline that has passed goes unnoticed. */
  ignoredUntilMs?: number;
  isChecked?: boolean;
}

type Stopwatch = PartOf<'stopwatch'>;

/** kazoo's own timer is left out until a call has taken this long, since a healthy one never gets near it. */
const slowCallMs = 300;

/** A real timer fires a little late. The watch shows tenths of a second, so less than this counts as on time. */
const timerSlackMs = 50;

export function timerRows(part: Stopwatch, now: Instant): TimerRow[] {
  const call = valueAt(part.call, now);
  const tookMs = elapsedMs(part, now);
  return [
    callRow(part, call, tookMs),
    deadlineRow(part, call, tookMs),
    timeoutRow(part, call, tookMs),
    ...(call?.hangUpMs !== undefined && tookMs > slowCallMs ? [hangUpRow(call.hangUpMs - call.fromMs, tookMs)] : []),
  ];
}

function callRow({ deadlineMs, tone }: Stopwatch, call: TimedCall | undefined, tookMs: number): TimerRow {
  const took = seconds(tookMs);
  return {
    names: ['Call'],
    notes: call ? [call.end ? `${call.end} after ${took}` : `waiting for ${took}`, took] : [],
    lengthMs: tookMs,
    runMs: tookMs,
    tone: 'calls',
    ...(Math.round(tookMs) > deadlineMs && { late: { fromMs: deadlineMs, tone } }),
  };
}

function timer(names: string[], lengthMs: number, tookMs: number, hasFired = false): TimerRow {
  const length = seconds(lengthMs);
  const notes = hasFired ? [`fires after ${length}`, length] : [length];
  return { names, notes, lengthMs, runMs: Math.min(lengthMs, tookMs), tone: hasFired ? 'ink' : 'done', hasFired };
}

function deadlineRow({ deadlineMs }: Stopwatch, call: TimedCall | undefined, tookMs: number): TimerRow {
  const row = timer(['Retry deadline', 'Deadline'], deadlineMs, tookMs);
  if (!call || Math.round(tookMs) <= deadlineMs) return row;
  const due = seconds(deadlineMs);
  const checkedMs = (call.checkedMs ?? -Infinity) - call.fromMs;
  if (checkedMs < deadlineMs) return { ...row, notes: [`${due}, not checked`, due], ignoredUntilMs: tookMs };
  const checked = `checked at ${seconds(checkedMs)}`;
  const notes = [`${due}, first ${checked}`, `${due}, ${checked}`, checked, due];
  return { ...row, notes, ignoredUntilMs: checkedMs, isChecked: true };
}

function timeoutRow({ timeoutMs }: Stopwatch, call: TimedCall | undefined, tookMs: number): TimerRow {
  const names = ['Call timeout', 'Timeout'];
  if (timeoutMs === undefined) return { ...timer(names, 0, 0), notes: ['none'] };
  return timer(names, timeoutMs, tookMs, call?.end === 'timed out');
}

function hangUpRow(dueMs: number, tookMs: number): TimerRow {
  const names = ['2/3 of session timeout', '2/3 of session', 'Session'];
  if (dueMs <= 0) return { ...timer(names, 0, 0), notes: ['fired before the call began', 'fired earlier'] };
  const row = timer(names, dueMs, tookMs, Math.round(tookMs) >= Math.round(dueMs));
  // The silence may have begun before the call, so this can be less than the timer's full length.
  return row.hasFired ? row : { ...row, notes: [`due after ${seconds(dueMs)}`, ...row.notes] };
}

export function elapsedMs({ call, timeoutMs = 0 }: PartOf<'stopwatch'>, now: Instant): number {
  const { fromMs = now.atMs, toMs = now.atMs, end } = valueAt(call, now) ?? {};
  const tookMs = toMs - fromMs;
  return end === 'timed out' && Math.abs(tookMs - timeoutMs) < timerSlackMs ? timeoutMs : tookMs;
}
