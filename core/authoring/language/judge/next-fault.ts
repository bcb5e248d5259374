/** Finds the time of a fault that waits for an event. */
import { holdingsOf } from '../../../analysis/facts/holdings.ts';
import { stepsOf } from '../../../analysis/facts/steps.ts';
import type { RunView } from '../../../pictures/timeline/run-view.ts';
import { isIn } from '../../../pictures/timeline/spans.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import type { Setup } from '../build/setup.ts';
import { roles, type FaultSentence } from '../parse/faults.ts';
import type { ScheduledFault } from '../parse/script.ts';
import { atWork, timesOf } from './event-times.ts';

export interface TimedFault {
  scheduled: ScheduledFault;
  /** As it is injected: a role such as `them` has become a name. */
  fault: FaultSentence;
  fromMs: number;
}

/** A run takes this as an argument, so that a page loads it only for a text with such a fault. */
export type NextFault = typeof nextFault | undefined;

/** The earliest fault may prevent the others. Up to its time, the run is the same with or without it. */
export function nextFault(waiting: readonly ScheduledFault[], run: RunView, setup: Setup): TimedFault | undefined {
  const due = waiting.flatMap((scheduled) => {
    const { when } = scheduled;
    if (!('after' in when)) return [];
    const [first] = timesOf(when.after, run, setup);
    if (!first) return [];
    const atMs = first.fromMs + when.byMs;
    const targets = scheduled.fault.targets.map((name) => {
      if (setup.names.includes(name)) return name;
      if (name === roles.actor) return first.who ?? when.after.who;
      return name === roles.next ? nextInLine(atMs, run, setup) : name;
    });
    if (!targets.every((name) => name !== undefined)) return [];
    const fault = { ...scheduled.fault, targets };
    return [{ scheduled, fault, fromMs: fault.type === 'hang' ? workingFrom(atMs, fault, run) : atMs }];
  });
  return due.sort((a, b) => a.fromMs - b.fromMs)[0];
}

/** @returns the participant that has waited longest for a lock on ZooKeeper. */
function nextInLine(atMs: number, { trace }: RunView, { permits, paths = [] }: Setup): string | undefined {
  const waiting = new Set<string>();
  for (const { actor, values, atMs: stepMs } of stepsOf(trace, 'lock')) {
    if (stepMs > atMs) break;
    // A step records the client's znode only when that changes.
    if (values?.['own']) waiting.add(participantOf(actor));
    else if (values?.['own'] === null) waiting.delete(participantOf(actor));
  }
  const holders = holdingsOf(trace, Infinity, paths.length === 1 ? { permits } : {}).filter((holding) =>
    isIn([holding], atMs),
  );
  return [...waiting].find((who) => !holders.some(({ participant }) => participant === who));
}

/** Work can only hang once it has begun, and that is a moment after the lock was granted. */
function workingFrom(atMs: number, fault: FaultSentence, run: RunView): number {
  return Math.max(atMs, atWork(run, fault.targets[0]!).find(({ toMs }) => toMs > atMs)?.fromMs ?? 0);
}
