/** What boxes and listings look up about a participant's actors. */
import type { Step } from '../../../analysis/facts/steps.ts';
import { groupBy } from '../../../collections/group-by.ts';
import { memoizeByKey } from '../../../collections/memoize-by-key.ts';
import type { Actors } from '../../../kernel/actor.ts';
import type { InputOf, MachineId } from '../../../machines/catalogue.ts';
import { participantOf } from '../../../trace/participant-of.ts';

/** A crowd asks once for each member, so the addresses are grouped only once. */
const addressIndex = memoizeByKey((actors: Actors) => groupBy(Object.keys(actors), participantOf), new WeakMap());

export function ownedBy(members: readonly string[], actors: Actors): Actors {
  const index = addressIndex(actors);
  const addresses = members.flatMap((member) => index.get(member) ?? []);
  return Object.fromEntries(addresses.map((address) => [address, actors[address]!]));
}

/** A box may have hundreds of actors, and every kind of listing looks for its own machine among them. */
const addressesByMachine = memoizeByKey(
  (actors: Actors) => groupBy(Object.keys(actors), (address) => actors[address]!.machine.id),
  new WeakMap(),
);

export function addressesOf(actors: Actors, machine: MachineId): string[] {
  return [...(addressesByMachine(actors).get(machine) ?? [])];
}

/** @returns the address of the first actor that runs this machine. */
export function addressOf(actors: Actors, machine: MachineId): string | undefined {
  return addressesByMachine(actors).get(machine)?.[0];
}

/** @returns the input of the first actor that runs this machine. */
export function inputOf<Id extends MachineId>(actors: Actors, machine: Id): InputOf<Id> | undefined {
  return actors[addressOf(actors, machine) ?? '']?.input as InputOf<Id> | undefined;
}

export function emits({ effects }: Step, type: string): boolean {
  return effects.some((effect) => effect.type === type);
}
