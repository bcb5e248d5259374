/** A call's timers at an instant. All times count from the start of the call. */

import type { Tone } from '../../figure/figure.ts';
import { seconds } from '../pen.ts';
import type { PartOf, TimedCall } from '../stage.ts';
import { type Instant, valueAt } from '../track.ts';

export interface CallTimer {
  /** The longest wording comes first, as in `notes`. */
  names: string[];
  notes: string[];
  lengthMs: number;
  /** How much of its length has passed. */
  runMs: number;
  tone: Tone | 'ink';
  hasFired?: boolean;
}

type Stopwatch = PartOf<'stopwatch'>;

/** kazoo's own timer is left out until a call has taken this long, since a healthy one never gets near it. */
const slowCallMs = 300;

/** A real timer fires a little late. The watch shows tenths of a second, so less than this counts as on time. */
const timerSlackMs = 50;

export function callTimers(part: Stopwatch, now: Instant): CallTimer[] {
  const call = valueAt(part.call, now);
  const tookMs = Math.round(elapsedMs(part, now));
  return [
    deadlineOf(part, call, tookMs),
    timeoutOf(part, call, tookMs),
    ...(call?.hangUpMs !== undefined && tookMs > slowCallMs ? [silenceOf(call.hangUpMs - call.fromMs, tookMs)] : []),
  ];
}

function timer(names: string[], lengthMs: number, tookMs: number, hasFired = false): CallTimer {
  const notes = hasFired ? ['ended the call'] : [];
  return { names, notes, lengthMs, runMs: Math.min(lengthMs, tookMs), tone: hasFired ? 'ink' : 'done', hasFired };
}

function deadlineOf({ deadlineMs }: Stopwatch, call: TimedCall | undefined, tookMs: number): CallTimer {
  const deadline = timer(['Retry deadline', 'Deadline'], deadlineMs, tookMs);
  if (!call || tookMs <= deadlineMs) return deadline;
  const checkedMs = (call.checkedMs ?? -Infinity) - call.fromMs;
  if (checkedMs < deadlineMs) return { ...deadline, tone: 'waits', notes: ['passed, but not checked', 'not checked'] };
  const at = seconds(checkedMs);
  return { ...deadline, tone: 'waits', notes: [`first checked at ${at}`, `checked at ${at}`, 'checked late'] };
}

function timeoutOf({ timeoutMs }: Stopwatch, call: TimedCall | undefined, tookMs: number): CallTimer {
  const names = ['Call timeout', 'Timeout'];
  if (timeoutMs === undefined) return { ...timer(names, 0, 0), notes: ['none'] };
  return timer(names, timeoutMs, tookMs, call?.end === 'timed out');
}

function silenceOf(dueMs: number, tookMs: number): CallTimer {
  const names = ['kazoo’s silence timer', 'Silence timer', 'Silence'];
  if (dueMs <= 0) return { ...timer(names, 0, 0), notes: ['fired before the call', 'fired earlier'] };
  const silence = timer(names, dueMs, tookMs, tookMs >= Math.round(dueMs));
  // If the deadline hadn't passed by then, the call has gone on with another try.
  return tookMs > dueMs + timerSlackMs ? { ...silence, notes: ['ended the first try', 'ended try 1'] } : silence;
}

export function elapsedMs({ call, timeoutMs = 0 }: PartOf<'stopwatch'>, now: Instant): number {
  const { fromMs = now.atMs, toMs = now.atMs, end } = valueAt(call, now) ?? {};
  const tookMs = toMs - fromMs;
  return end === 'timed out' && Math.abs(tookMs - timeoutMs) < timerSlackMs ? timeoutMs : tookMs;
}
