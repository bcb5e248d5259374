import type { Actors } from '../../kernel/actor.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { Trace } from '../../trace/record.ts';
import type { BoxRole } from '../roles.ts';
import { identifier, type Program } from './listing.ts';

/** @param roles the run's boxes, whose names the code uses. */
export function programOf(
  members: readonly string[],
  actors: Actors,
  trace: Trace,
  roles: readonly BoxRole[],
): Program {
  const nounOf = (address: string) => {
    const who = participantOf(address);
    return identifier(roles.find((role) => role.kind !== 'crowd' && role.members.includes(who))?.name ?? who);
  };
  return { own: firstClient(ownedBy(members, actors)), actors, trace, nounOf };
}

export function ownedBy(members: readonly string[], actors: Actors): Actors {
  const own = new Set(members);
  return Object.fromEntries(Object.entries(actors).filter(([address]) => own.has(participantOf(address))));
}

/** Limitation: of a process with a client for each of several services (`ana/etcd/lock`), only the first is shown. */
function firstClient(own: Actors): Actors {
  const client = /^[^/]+\/[^/]+\//.exec(Object.keys(own)[0] ?? '')?.[0] ?? '';
  return Object.fromEntries(Object.entries(own).filter(([address]) => address.startsWith(client)));
}
