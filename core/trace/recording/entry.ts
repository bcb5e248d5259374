/** A record before it has its place in a trace. Its time is the host's, and its actor has no address yet. */

import type { CastMember, TraceRecord } from '../record.ts';
import type { HostPeriod } from './host-period.ts';
import type { ProcessLife } from './process-life.ts';

export type EntryBody = TraceRecord extends infer R
  ? R extends TraceRecord
    ? Omit<R, 'seq' | 'atMs' | 'actor' | 'cause'>
    : never
  : never;

/** The actor that stands for whatever a stack of policies calls. */
export const service = 'service';

/** Machines come and go, but pictures want few addresses. So machines of one `key` that don't overlap get the same `index`. */
export interface MachinePlace extends CastMember {
  process: ProcessLife;
  /** The participant that its session is named after. Other machines go by the first name in their process. */
  name: string | undefined;
  key: string;
  index: number;
  /** The history of its session, without which its own records can't be understood. */
  session?: RecordedEpisode | undefined;
  /** The path of the first lock that has used a session. Such a session appears only beside its locks. */
  firstLock?: string | undefined;
}

export interface Entry {
  /** Orders the entries of one instant. It grows in the order in which entries are made, or in which the observer confirms them. */
  id: number;
  atMs: number;
  /** Absent for the server's entries. */
  place?: MachinePlace;
  /** Whether the actor is the service, and `place` is the other end of the message. */
  isService?: boolean;
  /** The id of the entry that caused it. */
  cause?: number | undefined;
  /** A step's timers are still delays. The server's entries are filled in last, because evidence about them keeps arriving. */
  body: EntryBody;
}

/** Entries that are kept or left out together, such as a call with all its tries, or one turn at a lock. */
export interface RecordedEpisode {
  entries: Entry[];
  isOver: boolean;
  /** When it ended, if it has no entry for that because its process died. */
  endMs?: number;
  isKept: boolean;
  /** Those without which it can't be understood: the znode with which a turn held its lock, or the latest calls that a call's tries made. */
  parts?: RecordedEpisode[];
}

export function periodOf({ entries, endMs = -Infinity }: Pick<RecordedEpisode, 'entries' | 'endMs'>): HostPeriod {
  const period = { fromMs: Infinity, toMs: endMs };
  for (const { atMs } of entries) {
    period.fromMs = Math.min(period.fromMs, atMs);
    period.toMs = Math.max(period.toMs, atMs);
  }
  return period;
}

export function slotOf({ process, name, key, index }: MachinePlace): string {
  return `${process.number} ${index} ${name}/${key}`;
}

/** @returns `held` for `held.watching`, and `connected` for `connected.hearing + connected.sending`. */
export function topStateOf(state: string): string {
  return /^[^. ]*/.exec(state)![0];
}

/** @returns the state in which a machine has nothing to do. */
export function restingStateOf(machine: string): string {
  return machine === 'session' || machine === 'breaker' ? 'closed' : 'idle';
}
