import type { Actors } from '../../kernel/actor.ts';
import { type HomemadeLockInput, homemadeLockMachine } from '../../machines/lock/homemade-lock.ts';
import { sessionActor } from './session.ts';
import type { LockSettings } from './zookeeper.ts';

export type WaitingStyle = Omit<HomemadeLockInput, 'path' | 'contender'>;

/** A homemade lock at `name/lock`, and its session. It never tells `asker` that the lock is in doubt or lost. */
export function homemadeLock(
  name: string,
  asker: string,
  { path, sessionTimeoutMs, servers }: Omit<LockSettings, 'permits'>,
  how: WaitingStyle,
): Actors {
  const lock = `${name}/lock`;
  const wires = { submit: [`${name}/session`], held: [asker], released: [asker], failed: [asker] };
  return {
    [lock]: { machine: homemadeLockMachine, input: { path, contender: name, ...how }, wires },
    ...sessionActor(name, { timeoutMs: sessionTimeoutMs, servers }, [lock], { connected: [], suspended: [] }),
  };
}
