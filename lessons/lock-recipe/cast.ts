import type { Actors } from '../../core/kernel/actor.ts';
import { type HomemadeLockInput, homemadeLockMachine } from '../../core/machines/lock/homemade-lock.ts';
import { type LockSettings, sessionActor } from '../../core/cast/zookeeper.ts';

export type How = Omit<HomemadeLockInput, 'path' | 'contender'>;

/** The stock at the start. */
export const inStock = 10;

/** A homemade lock at `name/lock`, and its session. It never tells `asker` that the lock is in doubt or lost. */
export function homemadeLock(
  name: string,
  asker: string,
  { path, sessionTimeoutMs, servers }: Omit<LockSettings, 'permits'>,
  how: How,
): Actors {
  const lock = `${name}/lock`;
  const wires = { submit: [`${name}/session`], held: [asker], released: [asker], failed: [asker] };
  return {
    [lock]: { machine: homemadeLockMachine, input: { path, contender: name, ...how }, wires },
    ...sessionActor(name, { timeoutMs: sessionTimeoutMs, servers }, [lock], { connected: [], suspended: [] }),
  };
}

/** @param first the names of the first workers. The others are numbered. */
export function namesOf(workers: number, first: readonly string[] = ['ana', 'bo']): string[] {
  return Array.from({ length: workers }, (_, at) => first[at] ?? `worker-${at + 1}`);
}

/** @returns when each asks for the lock: Ana first, then all others before she is done. */
export function crowding(workers: number, names = namesOf(workers)): Record<string, number> {
  return Object.fromEntries(names.map((name, at) => [name, at === 0 ? 200 : 300 + Math.round((200 * at) / workers)]));
}
