/** Candidates for leader, over our lock or kazoo's. */

import type { Actors } from '../../kernel/actor.ts';
import { electionMachine, type ElectionInput } from '../../machines/lock/election.ts';
import { kazooLockOf, type KazooLockSettings } from './kazoo.ts';
import { lockWithSession, type HolderLockSettings } from './zookeeper.ts';

/**
 * A candidate for leader, with its own lock and session; its election is told to `start`.
 *
 * @param led the actors to notify when it leads and when it steps down.
 */
export function elector(
  name: string,
  input: ElectionInput,
  lock: Omit<HolderLockSettings, 'permits'>,
  led: string[] = [],
): Actors {
  return { ...electing(name, input, led), ...lockWithSession(name, `${name}/election`, { ...lock, permits: 1 }) };
}

/** The same over kazoo's lock and client. */
export function kazooElector(name: string, input: ElectionInput, lock: KazooLockSettings, led: string[] = []): Actors {
  return { ...electing(name, input, led), ...kazooLockOf(name, `${name}/election`, lock) };
}

function electing(name: string, input: ElectionInput, led: string[]): Actors {
  const lock = [`${name}/lock`];
  const wires = { acquire: lock, release: lock, cancel: lock, lead: led, stepDown: led };
  return { [`${name}/election`]: { machine: electionMachine, input, wires } };
}
