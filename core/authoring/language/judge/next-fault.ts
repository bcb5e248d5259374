/** Finds the time of a fault that waits for an event. */
import type { RunView } from '../../../pictures/frame/figure/run.ts';
import type { Setup } from '../build/setup.ts';
import type { ScheduledFault } from '../parse/script.ts';
import { atWork, timesOf } from './event-times.ts';

export interface TimedFault {
  scheduled: ScheduledFault;
  fromMs: number;
}

/** A run takes this as an argument, so that a page loads it only for a text with such a fault. */
export type NextFault = typeof nextFault | undefined;

/** The earliest fault may prevent the others. Up to its time, the run is the same with or without it. */
export function nextFault(waiting: readonly ScheduledFault[], run: RunView, setup: Setup): TimedFault | undefined {
  const due = waiting.flatMap((scheduled) => {
    const { when, fault } = scheduled;
    const first = 'after' in when ? timesOf(when.after, run, setup)[0] : undefined;
    if (!first) return [];
    const atMs = first.fromMs + ('byMs' in when ? when.byMs : 0);
    return [{ scheduled, fromMs: fault.type === 'hang' ? workingFrom(atMs, scheduled, run) : atMs }];
  });
  return due.sort((a, b) => a.fromMs - b.fromMs)[0];
}

/** Work can only hang once it has begun, and that is a moment after the lock was granted. */
function workingFrom(atMs: number, { fault }: ScheduledFault, run: RunView): number {
  return Math.max(atMs, atWork(run, fault.targets[0]!).find(({ toMs }) => toMs > atMs)?.fromMs ?? 0);
}
