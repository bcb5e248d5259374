/** Tells which ZooKeeper client has sent a request to the test's service: by a header, or else by its process. */
import { socketOwners } from '../../wire/socket-owners.ts';
import type { ClientNetwork } from '../client-network.ts';
import type { SentCall } from './claim.ts';
import type { CallSender, ServiceCall } from './test-context.ts';
import type { TransactionObserver } from './transaction-observer.ts';

export interface CallSenders {
  /** Looks up the processes of the connected sessions, which can't be done once a session has ended. */
  noteSessions(network: ClientNetwork): void;
  identify(call: ServiceCall): SentCall;
  /** @returns undefined if several clients could have sent it. */
  senderOf(call: SentCall): CallSender | undefined;
}

export function callSenders(observer: TransactionObserver): CallSenders {
  const { sessions, nameOf, isNamed } = observer;
  const processes = new Map<string, number | undefined>();
  return {
    noteSessions(network) {
      const current = new Set(sessions());
      for (const session of processes.keys()) if (!current.has(session)) processes.delete(session);
      const added = network.connections().filter(({ session }) => !processes.has(session));
      for (const [at, pid] of socketOwners(added).entries()) processes.set(added[at]!.session, pid);
    },
    senderOf(call) {
      if (call.client !== undefined && !call.sessions.some((session) => nameOf(session) === call.client))
        return undefined;
      const owners = new Set(observer.queues().flatMap(({ ephemerals }) => ephemerals.map(({ session }) => session)));
      // An app's process may keep a further session for other work, or open one without a name for each job.
      const active = call.process === 'app' ? call.sessions.filter((session) => owners.has(session)) : [];
      const candidates = active.length > 0 ? active : call.sessions;
      const names = new Set(candidates.map(nameOf));
      const isOneApp = call.process === 'app' && !candidates.some(isNamed);
      if (names.size !== 1 && !isOneApp) return undefined;
      const held = observer.contenders().filter(({ session, isHolder }) => isHolder && candidates.includes(session));
      return { name: nameOf(held[0]?.session ?? candidates.at(-1)!), locks: held.map(({ lock }) => lock) };
    },
    identify({ method, path, client, pid, isFromTest }) {
      const named = sessions().filter((session) => nameOf(session) === client);
      // A session whose process is unknown may be the sender's too.
      const areAllKnown = sessions().every((session) => processes.get(session) !== undefined);
      const own = areAllKnown ? sessions().filter((session) => processes.get(session) === pid) : [];
      // Replicas may share a name.
      const both = named.filter((session) => own.includes(session));
      if (both.length === 0 && named.length > 0) return { method, path, client, sessions: named };
      const process = own.length === 0 ? undefined : isFromTest ? 'test' : 'app';
      return { method, path, client, sessions: both.length > 0 ? both : own, process };
    },
  };
}
