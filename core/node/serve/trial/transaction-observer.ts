import type { Ephemeral } from '../../../incident/ephemeral.ts';
import { EphemeralTracker } from '../../../incident/ephemeral-tracker.ts';
import { incidentsIn } from '../../../incident/incident.ts';
import type { Proposal } from '../../../sim/changes/proposal.ts';
import type { Txn } from '../../../sim/tree/txn.ts';
import type { LoggedChange, Transaction } from '../../../zk/disk/transaction.ts';
import { fromBase64 } from '../../../zk/base64.ts';
import type { Request } from '../../../zk/messages.ts';

/** What the transactions of an ensemble tell of its clients: who they are, and who holds which lock. */
export type TransactionObserver = ReturnType<typeof witness>;

/** Longer data is no name. */
const longestName = 40;

export function witness() {
  const log = new EphemeralTracker({ path: () => true, data: true, most: 1000 });
  /** In the order in which they were opened. */
  const sessions: string[] = [];
  const names = new Map<string, string>();
  const known = new Set<string>();

  /** Who has lost its session has a new one, and may write its name without being in a line again. */
  function recognise(session: string, data: string | null, isEphemeral: boolean): void {
    if (data === null || data.length > 2 * longestName) return;
    const text = Buffer.from(data, 'base64').toString();
    if (text === '' || text.length > longestName || !(isEphemeral || known.has(text))) return;
    known.add(text);
    // The latest comes last.
    names.delete(session);
    names.set(session, text);
  }

  /** The znodes of those who hold a lock. */
  function holdingsOf(lock: string): Ephemeral[] {
    const held = incidentsIn(log.queues()).find(({ path }) => path === lock)?.holdings ?? [];
    return held.filter(({ toMs }) => toMs === Infinity).map(({ ephemeral }) => ephemeral);
  }

  return {
    add(proposal: Proposal): void {
      const { header, txn } = proposal;
      if (txn.type === 'createSession') sessions.push(header.session);
      for (const part of txn.type === 'multi' ? txn.parts : [txn])
        if (part.type === 'create') recognise(header.session, part.data, part.kind === 'ephemeral');
        else if (part.type === 'setData') recognise(header.session, part.data, false);
      log.add(transactionOf(proposal));
    },
    /**
     * Looks up a client by its session, by `client-2` for the second that connected, or by its name: what it writes into its
     * ephemerals, as kazoo's locks do. Of several with that name it is the latest.
     */
    sessionOf(who: string): string | undefined {
      const [, count] = /^client-(\d+)$/.exec(who) ?? [];
      if (count !== undefined) return sessions[Number(count) - 1];
      return sessions.includes(who) ? who : [...names].findLast(([, name]) => name === who)?.[0];
    },
    nameOf: (session: string) => names.get(session) ?? `client-${sessions.indexOf(session) + 1}`,
    sessions: (): readonly string[] => sessions,
    /** The session that has waited longest for a lock. */
    nextInLine: (lock: string) =>
      incidentsIn(log.queues())
        .find(({ path }) => path === lock)
        ?.queue.ephemerals.find(({ heldFromMs, toMs }) => heldFromMs === undefined && toMs === undefined)?.session,
    holdersOf: (lock: string) => holdingsOf(lock).map(({ session }) => session),
    holdingsOf,
    lines: () => log.queues(),
  };
}

/** @returns what a server's log would say of a transaction of the simulated ensemble. */
function transactionOf({ header, txn, asker }: Proposal): Transaction {
  const { zxid, timeMs: atMs, session } = header;
  return { zxid, atMs, session, byServer: !asker, changes: changesIn(txn) };
}

function changesIn(txn: Txn): readonly LoggedChange[] {
  switch (txn.type) {
    case 'createSession':
      return [{ type: 'sessionOpened', timeoutMs: txn.timeoutMs }];
    case 'closeSession':
      return [{ type: 'sessionClosed', paths: txn.paths }];
    case 'create': {
      const { path, kind, parentCversion: siblings } = txn;
      const data = txn.data === null ? null : fromBase64(txn.data);
      return [{ type: 'created', path, data, isEphemeral: kind === 'ephemeral', siblings }];
    }
    case 'delete':
      return [{ type: 'deleted', path: txn.path }];
    case 'multi':
      return txn.parts.flatMap(changesIn);
    default:
      return [];
  }
}

/** @returns the paths that a request would change. Of a sequential znode it is the one to which the server appends digits. */
export function pathsWrittenBy(request: Request): string[] {
  const all = request.op === 'multi' ? request.ops : [request];
  return all.flatMap((part) => {
    switch (part.op) {
      case 'create':
      case 'create2':
      case 'createTTL':
      case 'setData':
      case 'delete':
        return [part.path];
      default:
        return [];
    }
  });
}

export function isWithin(path: string, root: string): boolean {
  return path === root || path.startsWith(root === '/' ? root : `${root}/`);
}
