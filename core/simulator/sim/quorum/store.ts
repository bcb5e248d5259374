import type { Proposal } from '../changes/proposal.ts';
import { createReplica, type Replica, type WatchedPaths } from '../replica/replica.ts';
import { journal, type JournalItem } from './journal.ts';

/** One server's copy of the data: its log, and the tree and sessions that result from the entries applied so far. */
export type Store = ReturnType<typeof store>;

interface StoreHost {
  firstZxid: number;
  watchedPaths?: WatchedPaths | undefined;
  /** Whether other servers may ask for entries that have been applied here. */
  shared: boolean;
  fsyncMs(): number;
  written(item: JournalItem): void;
  /** Called before and after each transaction is applied. */
  applying(zxid: number): void;
  applied(proposal: Proposal, outcome: ReturnType<Replica['apply']>): void;
}

export function store(host: StoreHost) {
  const replica = createReplica(host.firstZxid, host.watchedPaths);
  const log = journal(host.firstZxid, host.fsyncMs, host.written);
  /** The timeout that each session was opened with. */
  const sessions = new Map<string, number>();
  let appliedZxid = host.firstZxid;

  function apply(proposal: Proposal): void {
    const { header, txn } = proposal;
    appliedZxid = header.zxid;
    if (txn.type === 'createSession') sessions.set(header.session, txn.timeoutMs);
    if (txn.type === 'closeSession') sessions.delete(header.session);
    host.applying(header.zxid);
    host.applied(proposal, replica.apply(header, txn));
  }

  return {
    replica,
    journal: log,
    sessions,
    appliedZxid: () => appliedZxid,
    /** The highest zxid that it knows of, which may be the start of an epoch rather than a transaction. */
    seenZxid: () => Math.max(log.lastZxid(), replica.tree.lastZxid()),
    applyUpTo(zxid: number): void {
      for (let next = log.next(appliedZxid); next && next.header.zxid <= zxid; next = log.next(appliedZxid))
        apply(next);
      if (!host.shared) log.forget(appliedZxid);
    },
  };
}
