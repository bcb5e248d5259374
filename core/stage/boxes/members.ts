import { type Step, stepsOf } from '../../facts/steps.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { BoxRole } from '../roles.ts';
import type { Run } from '../run.ts';

/** A machine of a box. */
export interface Member {
  address: string;
  /** The machine's id: `kazooLock`. */
  machine: string;
  input: object;
  steps: readonly Step[];
}

/** @param role all of the run's machines by default. */
export function membersOf({ actors, trace }: Run, role?: BoxRole): Member[] {
  const participants = role && new Set(role.members);
  return Object.entries(actors)
    .filter(([address]) => participants?.has(participantOf(address)) ?? true)
    .map(([address, { machine, input }]) => {
      // A name without a slash also finds the machines of that name in other participants.
      const named = stepsOf(trace, address);
      const steps = address.includes('/') ? named : named.filter(({ actor }) => actor === address);
      return { address, machine: machine.id, input, steps };
    });
}
