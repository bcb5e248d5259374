import type { Actors } from '../../kernel/actor.ts';
import { electionMachine, latch } from '../../machines/lock/election.ts';
import { lockMachine } from '../../machines/lock/lock.ts';
import { registrarMachine } from '../../machines/registry/registrar.ts';
import type { ClientRecipe } from '../../machines/session/events.ts';

const lockEffects = ['submit', 'queued', 'held', 'doubted', 'lost', 'released', 'intruded', 'puzzled', 'failed'];
const lockWires = Object.fromEntries(lockEffects.map((type) => [type, []]));
const [lock, election] = [['lock'], ['election']];
const toElection = { ...lockWires, held: election, doubted: election, released: election, failed: election };
const toLock = { acquire: lock, release: lock, cancel: lock, lead: [], stepDown: [] };

/** @returns the machines behind a call of `zootrope/client`. None uses timers: the caller has an AbortSignal for that. */
export function recipeActors({ kind, input }: ClientRecipe): Actors {
  switch (kind) {
    case 'lock':
      return { lock: { machine: lockMachine, input, wires: lockWires } };
    case 'election':
      return {
        lock: { machine: lockMachine, input, wires: toElection },
        election: { machine: electionMachine, input: latch, wires: toLock },
      };
    case 'registration':
      return { registrar: { machine: registrarMachine, input, wires: { submit: [] } } };
  }
}
