/**
 * Tells a downgrade in Curator before 5.5 from a reader in another thread of the same client. Their znodes are alike, but
 * their requests differ: a downgrade lists the queue before it releases the write lock, and never watches a writer.
 *
 * Source: Curator's `LockInternals.internalLockLoop`.
 */
import type { Ephemeral, EphemeralQueue } from '../../../incidents/ephemeral.ts';
import { waitingIn } from '../../../incidents/no-loss-headline.ts';
import { isCuratorReader, isCuratorWriter } from '../../../incidents/znode-paths.ts';
import type { LoggedChange } from '../../../zk/disk/transaction.ts';
import type { Request } from '../../../zk/messages.ts';
import { parentOf } from '../../../zk/paths.ts';

/** A reader whose session had a writer in the same queue when it joined. */
export interface CuratorReader {
  session: string;
  writer: string;
  hasListed: boolean;
  /** Whether its session has since sent a request that a waiter sends. */
  seemsToWait: boolean;
  /** Whether its session had further znodes in the queue, whose threads may have sent that request. */
  hasCompany: boolean;
}

export function curatorReaders() {
  /** The sessions of Curator's current readers and writers, by znode. */
  const owners = new Map<string, string>();
  /** Includes those that have left, for the run's figure. */
  const readers = new Map<string, CuratorReader>();

  const znodesOf = (session: string, lock: string | undefined): string[] =>
    [...owners].flatMap(([path, owner]) => (owner === session && parentOf(path) === lock ? path : []));
  const readersAmong = (paths: readonly string[]): CuratorReader[] => paths.flatMap((path) => readers.get(path) ?? []);

  function add(session: string, path: string): void {
    if (!isCuratorReader(path) && !isCuratorWriter(path)) return;
    const own = znodesOf(session, parentOf(path));
    const writer = own.find(isCuratorWriter);
    for (const reader of readersAmong(own)) reader.hasCompany = true;
    if (writer !== undefined && isCuratorReader(path))
      readers.set(path, { session, writer, hasListed: false, seemsToWait: false, hasCompany: own.length > 1 });
    owners.set(path, session);
  }

  return {
    /** The readers in a queue that hold the lock already if they have downgraded. */
    possibleDowngrades: (ephemerals: readonly Ephemeral[]): CuratorReader[] =>
      readersAmong(waitingIn(ephemerals).flatMap(({ mayBeDowngrade, path }) => (mayBeDowngrade ? path : []))),
    withKnownWaiters: (queue: EphemeralQueue): EphemeralQueue => ({
      ...queue,
      ephemerals: queue.ephemerals.map((znode) => {
        const reader = readers.get(znode.path);
        return reader?.seemsToWait && !reader.hasCompany ? { ...znode, mayBeDowngrade: false } : znode;
      }),
    }),
    forgetDeleted(): void {
      for (const path of readers.keys()) if (!owners.has(path)) readers.delete(path);
    },
    onChange(session: string, change: LoggedChange): void {
      if (change.type === 'created') add(session, change.path);
      else if (change.type === 'deleted') owners.delete(change.path);
      else if (change.type === 'sessionClosed') for (const path of change.paths ?? []) owners.delete(path);
    },
    onRequest(session: string, request: Request): void {
      if (readers.size === 0) return;
      if (request.op === 'getChildren' || request.op === 'getChildren2')
        for (const reader of readersAmong(znodesOf(session, request.path))) {
          reader.seemsToWait ||= !owners.has(reader.writer) && (!reader.hasListed || reader.hasCompany);
          reader.hasListed = true;
        }
      if ((request.op === 'getData' || request.op === 'exists') && request.watch && isCuratorWriter(request.path))
        for (const reader of readersAmong(znodesOf(session, parentOf(request.path)))) reader.seemsToWait = true;
    },
  };
}
