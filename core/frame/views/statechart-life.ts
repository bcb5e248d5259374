import type { RecordOf, Trace } from '../../trace/record.ts';
import { countUntil, createStringTable } from '../reading/timeline.ts';
import { spaced } from '../reading/words.ts';
import { machineOf, participantOf } from '../../trace/participant-of.ts';
import { isInState } from '../../facts/steps.ts';

/** Every event that one machine received, and every timer that it set. */
export interface MachineHistory {
  /** The time of each event, ascending. */
  timesMs: number[];
  /** The record of each event. */
  seqs: number[];
  /** The state after each event, and the event's type, as indexes into `words`. */
  states: number[];
  events: number[];
  waits: TimerHistory[];
}

/** The times at which one timer ran; they do not overlap. */
export interface TimerHistory {
  /** `pingInterval@connected.sending.resting`: the delay, and the state that waits. */
  timer: string;
  fromMs: number[];
  dueMs: number[];
  /** When it fired or was cancelled; infinite while neither has happened. */
  untilMs: number[];
  /** The records that set it. */
  seqs: number[];
}

/** The machines of a run, by address. */
export interface Lives {
  words: readonly string[];
  byActor: ReadonlyMap<string, MachineHistory>;
}

export function livesOf({ records }: Trace): Lives {
  const { intern, strings } = createStringTable();
  const byActor = new Map<string, MachineHistory>();
  for (const record of records) {
    if (record.kind !== 'step') continue;
    const life = byActor.get(record.actor) ?? { timesMs: [], seqs: [], states: [], events: [], waits: [] };
    byActor.set(record.actor, life);
    life.timesMs.push(record.atMs);
    life.seqs.push(record.seq);
    life.states.push(intern(record.to));
    life.events.push(intern(record.event.type));
    recordTimers(life.waits, record);
  }
  return { words: strings, byActor };
}

/** @returns the timer that an event comes from, as `delay@state`; undefined for any other event. */
export function firedTimer(eventType: string): string | undefined {
  const match = /^xstate\.after\.([^.]+)\.[^.]+\.?(.*)$/.exec(eventType);
  return match ? `${match[1]}@${match[2]}` : undefined;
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

export interface WaitNow {
  timer: string;
  fromMs: number;
  dueMs: number;
  /** The elapsed fraction, from 0 to 1. It stays at 1 while a paused process hasn't received the timer's event. */
  part: number;
}

export interface LifeNow {
  /** Null before the machine starts. */
  state: string | null;
  /** The state before the last event, and that event's type. */
  before: string | null;
  event: string;
  /** The time and record of the last event; `seq` is −1 if there is none. */
  sinceMs: number;
  seq: number;
  waits: WaitNow[];
}

export function lifeAt({ words, byActor }: Lives, actor: string, atMs: number): LifeNow {
  const life = byActor.get(actor);
  const last = life ? countUntil(life.timesMs, atMs) - 1 : -1;
  if (!life || last < 0) return { state: null, before: null, event: '', sinceMs: 0, seq: -1, waits: [] };
  const word = (index: number | undefined) => words[index ?? -1] ?? '';
  return {
    state: word(life.states[last]),
    before: last === 0 ? null : word(life.states[last - 1]),
    event: word(life.events[last]),
    sinceMs: life.timesMs[last] ?? 0,
    seq: life.seqs[last] ?? -1,
    waits: life.waits.flatMap((wait) => waitAt(wait, atMs) ?? []),
  };
}

/** @returns when a machine next enters one of these states, or null if it never does. */
export function nextInto(lives: Lives, actor: string, atMs: number, paths: readonly string[]): number | null {
  const { words, byActor } = lives;
  const life = byActor.get(actor);
  if (!life) return null;
  const isIn = (index: number) =>
    (words[life.states[index] ?? -1] ?? '').split(' + ').some((leaf) => paths.some((path) => isInState(leaf, path)));
  for (let index = countUntil(life.timesMs, atMs); index < life.timesMs.length; index += 1)
    if (isIn(index) && !(index > 0 && isIn(index - 1) && life.states[index] === life.states[index - 1]))
      return life.timesMs[index] ?? null;
  return null;
}

function waitAt({ timer, fromMs, dueMs, untilMs }: TimerHistory, atMs: number): WaitNow | undefined {
  const last = countUntil(fromMs, atMs) - 1;
  const [from = 0, due = 0, until = 0] = [fromMs[last], dueMs[last], untilMs[last]];
  if (last < 0 || until <= atMs) return undefined;
  return { timer, fromMs: from, dueMs: due, part: due <= from ? 1 : Math.min(1, (atMs - from) / (due - from)) };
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
export function timersDueAt({ byActor }: Lives, atMs: number, who: string | null = null): Due[] {
  const found = [...byActor].flatMap(([actor, { waits }]): Due[] => {
    const [participant, machine] = [participantOf(actor), machineOf(actor)];
    if (who !== null && participant !== who) return [];
    const running = waits.flatMap((wait) => waitAt(wait, atMs) ?? []);
    return running.map(({ timer, dueMs }) => ({ what: delayName(timer), who: participant, machine, actor, dueMs }));
  });
  return found.sort((a, b) => a.dueMs - b.dueMs);
}

/** `pingInterval@connected.sending` → `ping interval`. */
function delayName(timer: string): string {
  const [delay = ''] = timer.split('@');
  return spaced(delay);
}
