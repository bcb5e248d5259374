/** What the readers of sessions, locks and policies have in common. */

import type { Entry, RecordedEpisode, MachinePlace, EntryBody } from './entry.ts';
import type { Histories } from './histories.ts';
import { Indexes } from './indexes.ts';
import type { MachineLine, StepLine } from './line.ts';
import type { SeenLocks } from './seen-locks.ts';
import type { ProcessLife } from './process-life.ts';
import type { BoundedHistory } from './bounded-history.ts';

export type MachineStep = Omit<StepLine, 'kind' | 'id'>;

/** Turns the steps of one machine into entries. */
export interface MachineReader {
  readonly declared: MachineLine;
  /** Null before its first step. */
  readonly state: string | null;
  /** Whether it has no episode under way. */
  readonly isAtRest: boolean;
  step(step: MachineStep): void;
  /** Ends its episode without a step, because its process has ended. */
  abandon(atMs: number): void;
}

/** An episode, with the history that it belongs to. */
export interface Thread {
  history: BoundedHistory;
  episode: RecordedEpisode;
}

export function beginThread(history: BoundedHistory): Thread {
  return { history, episode: history.begin() };
}

/** @returns a thread for something that takes no time. */
export function briefThread(history: BoundedHistory): Thread {
  const thread = beginThread(history);
  history.end(thread.episode);
  return thread;
}

/** What the readers of one process write with. */
export class Scribe {
  readonly histories: Histories;
  readonly locks: SeenLocks;
  readonly process: ProcessLife;
  /** The indexes in use, by participant and key. */
  readonly #taken = new Map<string, Indexes>();

  constructor(histories: Histories, locks: SeenLocks, process: ProcessLife) {
    this.histories = histories;
    this.locks = locks;
    this.process = process;
  }

  write({ history, episode }: Thread, atMs: number, place: MachinePlace, body: EntryBody, cause?: number): Entry {
    const entry = { id: this.histories.nextId(), atMs, place, cause, body };
    history.add(episode, entry);
    return entry;
  }

  writeStep(thread: Thread, place: MachinePlace, step: MachineStep, cause?: number): Entry {
    const { at, event, from, to, effects, set, cancelled } = step;
    const body: EntryBody = { kind: 'step', event, from, to, effects };
    if (set) body.set = set;
    if (cancelled) body.cancelled = cancelled;
    return this.write(thread, at, place, body, cause);
  }

  /** @returns a place whose index is free. */
  take(place: Omit<MachinePlace, 'index' | 'process'>): MachinePlace {
    const [firstName] = this.process.participants.values();
    const name = place.name === firstName ? undefined : place.name;
    const group = `${name} ${place.key}`;
    const taken = this.#taken.get(group) ?? new Indexes();
    this.#taken.set(group, taken);
    const { machine, input, key, session, firstLock } = place;
    return { machine, input, key, session, firstLock, name, process: this.process, index: taken.take() };
  }

  isTaken({ name, key, index }: MachinePlace): boolean {
    return this.#taken.get(`${name} ${key}`)?.has(index) === true;
  }

  vacate({ name, key, index }: MachinePlace): void {
    const group = `${name} ${key}`;
    const taken = this.#taken.get(group);
    taken?.vacate(index);
    if (taken?.isEmpty) this.#taken.delete(group);
  }
}

/** @returns a copy in which every `path` is as the server knows it. */
export function withChroot<Value>(value: Value, chroot: string): Value {
  if (chroot === '' || typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((item: unknown) => withChroot(item, chroot)) as Value;
  const fields = Object.entries(value).map(([key, field]: [string, unknown]) => {
    // Messages to and from the server have the chroot already.
    if (key === 'message') return [key, field];
    const isPath = key === 'path' && typeof field === 'string' && field.startsWith('/');
    return [key, isPath ? chroot + (field === '/' ? '' : field) : withChroot(field, chroot)];
  });
  return Object.fromEntries(fields) as Value;
}
