import { firedTimer } from '../words/fired-timer.ts';
import type { RecordOf, Trace } from '../../trace/record.ts';
import { countUntil } from './count-until.ts';
import { spaced } from '../words/state-words.ts';
import { machineOf, participantOf } from '../../trace/participant-of.ts';
import { stepsOf } from '../../analysis/facts/steps.ts';

/** The times at which one timer ran; they do not overlap. */
interface TimerHistory {
  /** `pingInterval@connected.sending.resting`: the delay, and the state that waits. */
  timer: string;
  fromMs: number[];
  dueMs: number[];
  /** When it fired or was cancelled; infinite while neither has happened. */
  untilMs: number[];
  /** The records that set it. */
  seqs: number[];
}

/** Every timer that a run sets, by the address of its actor. */
export type Timers = ReadonlyMap<string, TimerHistory[]>;

export function timersOf(trace: Trace): Timers {
  const byActor = new Map<string, TimerHistory[]>();
  for (const step of stepsOf(trace)) {
    if (!byActor.has(step.actor)) byActor.set(step.actor, []);
    recordTimers(byActor.get(step.actor)!, step);
  }
  return byActor;
}

/** Ends timers before starting new ones: re-entering a state restarts its timer, and a new process has no timers. */
function recordTimers(waits: TimerHistory[], step: RecordOf<'step'>): void {
  const { atMs, seq, event, from, set = {}, cancelled = [] } = step;
  const ended = [...cancelled, ...Object.keys(set), firedTimer(event.type)];
  for (const wait of waits) {
    const last = wait.untilMs.length - 1;
    if ((from === null || ended.includes(wait.timer)) && wait.untilMs[last] === Infinity) wait.untilMs[last] = atMs;
  }
  for (const [timer, dueMs] of Object.entries(set)) {
    let wait = waits.find((history) => history.timer === timer);
    if (!wait) waits.push((wait = { timer, fromMs: [], dueMs: [], untilMs: [], seqs: [] }));
    wait.fromMs.push(atMs);
    wait.dueMs.push(dueMs);
    wait.untilMs.push(Infinity);
    wait.seqs.push(seq);
  }
}

/** @returns nothing unless the timer is running. */
function runningAt({ timer, fromMs, dueMs, untilMs }: TimerHistory, atMs: number): { timer: string; dueMs: number }[] {
  const last = countUntil(fromMs, atMs) - 1;
  return last < 0 || untilMs[last]! <= atMs ? [] : [{ timer, dueMs: dueMs[last]! }];
}

/** A timer that is running at an instant. An earlier event may still cancel it. */
export interface Due {
  /** The name of the delay, in words: `ping interval`. */
  what: string;
  who: string;
  machine: string;
  actor: string;
  dueMs: number;
}

/** @returns the running timers, soonest first, including those that are overdue because their process is paused. */
export function timersDueAt(timers: Timers, atMs: number, who: string | null = null): Due[] {
  const found = [...timers].flatMap(([actor, waits]): Due[] => {
    const [participant, machine] = [participantOf(actor), machineOf(actor)];
    if (who !== null && participant !== who) return [];
    const running = waits.flatMap((wait) => runningAt(wait, atMs));
    return running.map(({ timer, dueMs }) => ({ what: delayName(timer), who: participant, machine, actor, dueMs }));
  });
  return found.sort((a, b) => a.dueMs - b.dueMs);
}

/** `pingInterval@connected.sending` → `ping interval`. */
function delayName(timer: string): string {
  const [delay = ''] = timer.split('@');
  return spaced(delay);
}
