/** Tells which ZooKeeper client has sent a request to the test's service: by a header, or else by its process. */
import { socketOwners } from '../../wire/socket-owners.ts';
import type { ClientNetwork } from '../client-network.ts';
import type { ServiceCall } from './test-context.ts';
import type { TransactionObserver } from './transaction-observer.ts';

export interface CallSenders {
  /** Looks up the processes of the connected sessions, which can't be done once a session has ended. */
  noteSessions(network: ClientNetwork): void;
  /** @returns none if the sender isn't known to be a client. */
  sessionsOf(call: ServiceCall): string[];
}

export function callSenders({ sessions, nameOf }: TransactionObserver): CallSenders {
  const processes = new Map<string, number | undefined>();
  return {
    noteSessions(network) {
      const current = new Set(sessions());
      for (const session of processes.keys()) if (!current.has(session)) processes.delete(session);
      const added = network.connections().filter(({ session }) => !processes.has(session));
      for (const [at, pid] of socketOwners(added).entries()) processes.set(added[at]!.session, pid);
    },
    sessionsOf({ client, pid }) {
      const named = sessions().filter((session) => nameOf(session) === client);
      // A session whose process is unknown may be the sender's too.
      const areAllKnown = sessions().every((session) => processes.get(session) !== undefined);
      const own = areAllKnown ? sessions().filter((session) => processes.get(session) === pid) : [];
      // Replicas may share a name.
      const both = named.filter((session) => own.includes(session));
      return [both, named].find((found) => found.length > 0) ?? own;
    },
  };
}
