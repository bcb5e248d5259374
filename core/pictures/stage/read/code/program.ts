import type { Actors } from '../../../../kernel/actor.ts';
import { participantOf } from '../../../../trace/participant-of.ts';
import { ownedBy } from '../actors.ts';
import type { BoxRole } from '../roles.ts';
import { identifier, type Program } from './listing.ts';

/**
 * @param roles the run's boxes, whose names the code uses.
 * @param whoIs names a participant that has no box.
 */
export function programOf(
  members: readonly string[],
  { actors, trace, language }: Pick<Program, 'actors' | 'trace' | 'language'>,
  roles: readonly BoxRole[],
  whoIs = (id: string) => id,
): Program {
  const nounOf = (address: string) => {
    const who = participantOf(address);
    return identifier(roles.find((role) => role.kind !== 'crowd' && role.members.includes(who))?.name ?? whoIs(who));
  };
  return { own: firstClient(ownedBy(members, actors)), actors, trace, language, nounOf };
}

/** Limitation: of a process with a client for each of several services (`ana/etcd/lock`), only the first is shown. */
function firstClient(own: Actors): Actors {
  const client = /^[^/]+\/[^/]+\//.exec(Object.keys(own)[0] ?? '')?.[0] ?? '';
  if (client === '') return own;
  return Object.fromEntries(Object.entries(own).filter(([address]) => address.startsWith(client)));
}
