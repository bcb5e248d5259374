/** Candidates for leader, over our lock or kazoo's. */

import type { Actors } from '../kernel/actor.ts';
import { electionMachine, type ElectionInput } from '../machines/lock/election.ts';
import { kazooLockOf, type KazooGate } from './kazoo.ts';
import { lockWithSession, type HolderGate } from './zookeeper.ts';

/**
 * A candidate for leader, with its own lock and session; its election is told to `start`.
 *
 * @param led the actors to notify when it leads and when it steps down.
 */
export function elector(
  name: string,
  input: ElectionInput,
  gate: Omit<HolderGate, 'permits'>,
  led: string[] = [],
): Actors {
  return { ...electing(name, input, led), ...lockWithSession(name, `${name}/election`, { ...gate, permits: 1 }) };
}

/** The same over kazoo's lock and client. */
export function kazooElector(name: string, input: ElectionInput, gate: KazooGate, led: string[] = []): Actors {
  return { ...electing(name, input, led), ...kazooLockOf(name, `${name}/election`, gate) };
}

function electing(name: string, input: ElectionInput, led: string[]): Actors {
  const lock = [`${name}/lock`];
  const wires = { acquire: lock, release: lock, cancel: lock, lead: led, stepDown: led };
  return { [`${name}/election`]: { machine: electionMachine, input, wires } };
}
