import type { AnyStateMachine } from 'xstate';
import type { StepRecord, Typed } from '../trace/record.ts';
import type { Agenda, AgendaEntry } from './agenda.ts';
import type { RecordedValue, Scalar } from './values.ts';
import type { MachineState, MachineStepper, TimerCommand } from './xstate.ts';

/** A running machine: what the kernel runs at an address such as `caller-3/lock`. */
export interface Actor {
  machine: AnyStateMachine;
  input: object;
  /**
   * Which actors receive each type of effect: `{ submit: ['caller-3/session'] }`. An effect with no subscribers (`[]`)
   * is only recorded. An effect with a `to` goes only to that actor.
   */
  wires?: Record<string, string[]>;
  /**
   * Its wires reach even a frozen or dead participant. Limitation: for a breaker's callers, whose calls only the breaker
   * counts. If they were withheld, a run would report that no call had failed.
   */
  reachesFrozen?: boolean;
  /** Adds `nowMs`, the time of delivery, to every event. For machines that need to know how old things are. */
  clocked?: boolean;
  /**
   * A clocked actor's events get `isOverdue: true` while that timer of another actor is past due and hasn't fired yet, as
   * after a freeze. `delay` is the name of the timer's delay. For code that checks a deadline against the clock.
   */
  minds?: { address: string; delay: string };
  /** After a freeze, `holdBack` keeps its overdue timers from firing until the rest of its process has caught up. */
  wakesLast?: boolean;
  /** The context fields that it persists before it emits anything. After a restart, the new machine gets them in its input. */
  disk?: readonly string[];
  /**
   * Receives every fault as an event, and the active ones again after a restart. For servers that model faults
   * themselves.
   */
  hearsFaults?: boolean;
  /** Filters the effects that are wired to it. For actors that share a session, and mustn't see each other's replies. */
  accepts?: (effect: Typed) => boolean;
  /** Builds the actors that its effect `spawn` adds. They replace those at their addresses, and end with their process. */
  spawn?: (effect: Typed) => Record<string, SpawnedActor>;
  /** Some of its steps go to another actor, as the event `stepped` with the step's `actor`, `event`, `state` and `effects`. */
  observer?: { address: string; wants: (step: Pick<StepRecord, 'event' | 'from' | 'to' | 'effects'>) => boolean };
}

export interface SpawnedActor extends Actor {
  /** The types of effect that it receives from actors that are already running, by their addresses. */
  subscriptions: Record<string, readonly string[]>;
}

export type Actors = Record<string, Actor>;

/** What a machine may ask of the world; every other effect must be wired. The drivers carry these out. */
export type WorldRequest =
  /** Open a connection to the ensemble. Answered by `opened`, or by `disconnected` on failure. */
  | { type: 'connect'; server: number }
  /** Send a ZooKeeper message on the connection. Eventually answered by `received`. */
  | { type: 'send'; message: Typed }
  /** Drop the connection. Answered by `disconnected`, as whenever a connection ends. */
  | { type: 'disconnect' }
  /** Send `message` to another actor, which receives it as an event with `from` added. It may be lost. */
  | { type: 'post'; to: string; message: Typed }
  /** Be busy for a while. Answered by `worked`, with the same `id`. */
  | { type: 'work'; id: string; forMs: number }
  /** Randomness comes from outside. Answered at once by `drawn`, with a `draw` uniform in [0, 1). */
  | { type: 'draw' };

/**
 * What the world tells a machine about its connection. Randomness and time come from outside: `draw` is uniform in [0,
 * 1), and `silentMs` is the time since the actor last received `opened` or `received`, or first dialled.
 */
export type ConnectionEvent =
  | { type: 'opened' }
  | { type: 'received'; message: Typed }
  | { type: 'disconnected'; draw: number; silentMs: number };

const worldRequests: Record<WorldRequest['type'], true> = {
  connect: true,
  send: true,
  disconnect: true,
  post: true,
  work: true,
  draw: true,
};

export function isWorldRequest(effect: Typed): effect is WorldRequest {
  return Object.hasOwn(worldRequests, effect.type);
}

/** A machine at its address: its current state, and its timers on the agenda. */
export interface ActorInstance {
  readonly address: string;
  actor: Actor;
  readonly stepper: MachineStepper;
  /** The recipients of each type of effect: the actor's wires, once resolved. Several instances may share one map. */
  subscribers: ReadonlyMap<string, readonly ActorInstance[]>;
  /** Undefined before its first step. */
  state: MachineState | undefined;
  /** The first of a chain. Most machines have one timer, and an array would take more memory than the timer does. */
  timer: AgendaEntry<Timer> | undefined;
  /** The values that its machine records, and what they were at its last step. */
  readonly recorded: readonly RecordedValue[];
  readonly lastValues: (Scalar | undefined)[];
}

export interface Timer {
  instance: ActorInstance;
  timer: string;
  event: Typed;
  /** Another timer of the same machine. */
  next: AgendaEntry<Timer> | undefined;
}

/** An event as its machine receives it: a clocked actor also gets the time. */
export function clockedEvent({ actor }: ActorInstance, event: Typed, nowUs: number): Typed {
  if (!actor.clocked) return event;
  const copy = extensibleCopy(event);
  copy['nowMs'] = nowUs / 1000;
  return copy;
}

/** Equivalent to `{ ...event }`, but adding a field to the result of a spread is several times slower. */
export function extensibleCopy(event: Typed): Typed {
  const copy: Record<string, unknown> = {};
  for (const field in event) copy[field] = event[field];
  return copy as Typed;
}

/** Resets the machine for a new process: it is back before its first step, with what was on its disk. */
export function resetInstance(instance: ActorInstance): void {
  const { actor, state } = instance;
  instance.state = undefined;
  instance.lastValues.fill(undefined);
  if (!actor.disk || !state) return;
  const persisted = Object.entries(state.context).filter(([field]) => actor.disk!.includes(field));
  instance.actor = { ...actor, input: { ...actor.input, ...Object.fromEntries(persisted) } };
}

/** Syncs the agenda with the timers that a machine set and cancelled. @returns those timers, if any. */
export function setTimers(
  instance: ActorInstance,
  agenda: Agenda<Timer>,
  nowUs: number,
  commands: readonly TimerCommand[],
): Pick<StepRecord, 'set' | 'cancelled'> | undefined {
  if (commands.length === 0) return undefined;
  let set: Record<string, number> | undefined;
  let cancelled: string[] | undefined;
  /** Cancelled timers. One that is set again in the same step is only postponed. */
  let reusable: AgendaEntry<Timer>[] | undefined;
  for (const command of commands) {
    const { timer } = command;
    const pending = takeTimer(instance, timer);
    if (pending) {
      reusable = reusable ? [...reusable, pending] : [pending];
      cancelled = cancelled ? [...cancelled, timer] : [timer];
    }
    if (command.kind === 'cancelTimer') continue;
    // An infinite delay needs no wake-up.
    if (command.afterMs === Infinity) continue;
    const dueUs = nowUs + Math.round(command.afterMs * 1000);
    const { event } = command;
    const reused = reusable && postpone(reusable, agenda, dueUs, command);
    addTimer(reused ?? agenda.add(dueUs, { instance, timer, event, next: undefined }));
    (set ??= {})[timer] = dueUs / 1000;
  }
  if (reusable) for (const entry of reusable) agenda.remove(entry);
  if (set === undefined) return cancelled && { cancelled };
  // A timer that was set again doesn't count as cancelled.
  const gone = cancelled?.filter((timer) => !Object.hasOwn(set, timer)) ?? [];
  return gone.length > 0 ? { set, cancelled: gone } : { set };
}

/** @returns the entry of a timer that was just cancelled, reused with a later deadline. */
function postpone(
  reusable: AgendaEntry<Timer>[],
  agenda: Agenda<Timer>,
  dueUs: number,
  { timer, event }: Pick<Timer, 'timer' | 'event'>,
): AgendaEntry<Timer> | undefined {
  const entry = reusable.find(({ item }) => item.timer === timer && item.event === event);
  if (!entry) return undefined;
  drop(reusable, reusable.indexOf(entry));
  agenda.move(entry, dueUs);
  return entry;
}

/** Gives a timer that is on the agenda to its machine. */
export function addTimer(entry: AgendaEntry<Timer>): void {
  const { instance } = entry.item;
  entry.item.next = instance.timer;
  instance.timer = entry;
}

/** Removes a timer that has fired or been cancelled. A machine never has more than a few. */
export function takeTimer(instance: ActorInstance, timer: string): AgendaEntry<Timer> | undefined {
  let before: Timer | undefined;
  for (let entry = instance.timer; entry; entry = entry.item.next) {
    if (entry.item.timer === timer) {
      if (before) before.next = entry.item.next;
      else instance.timer = entry.item.next;
      return entry;
    }
    before = entry.item;
  }
  return undefined;
}

export function timersOf(instance: ActorInstance): AgendaEntry<Timer>[] {
  const timers: AgendaEntry<Timer>[] = [];
  for (let entry = instance.timer; entry; entry = entry.item.next) timers.push(entry);
  return timers;
}

/** Removes an item from a list whose order doesn't matter. */
function drop(list: unknown[], at: number): void {
  list[at] = list.at(-1);
  list.pop();
}
