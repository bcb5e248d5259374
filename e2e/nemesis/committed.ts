import { parentOf } from '../../core/zk/paths.ts';
import type { Transaction } from '../../core/zk/disk/transaction.ts';
import type { Entry, Logged } from './entry.ts';

interface Ephemeral {
  path: string;
  token: number;
  session: string;
  /** How many children its parent had had when it was created. */
  count: number;
}

/** @returns the lives of all ephemerals. @param transactions of the ensemble, in order. */
export function committed(transactions: Iterable<Transaction>): Entry[] {
  const here = new Map<string, Ephemeral>();
  const log: Entry[] = [];
  for (const { atMs, zxid, session, byServer, changes } of transactions) {
    const remove = (path: string, how: Extract<Logged, { is: 'deleted' }>['how']) => {
      const gone = here.get(path);
      here.delete(path);
      if (gone) log.push({ atMs, is: 'deleted', path, token: gone.token, how });
    };
    for (const change of changes)
      if (change.type === 'created' && change.isEphemeral) {
        const { path, siblings: count } = change;
        // ZooKeeper 3.8 may forget what a majority has logged, as long as it has told nobody (ZOOKEEPER-4712). The next znode
        // then gets the same number.
        for (const ephemeral of here.values())
          if (ephemeral.count === count && parentOf(ephemeral.path) === parentOf(path))
            remove(ephemeral.path, 'byClient');
        here.set(path, { path, token: zxid, session, count });
        log.push({ atMs, is: 'created', path, token: zxid, session });
      } else if (change.type === 'deleted') remove(change.path, 'byClient');
      else if (change.type === 'sessionClosed')
        for (const ephemeral of here.values())
          if (ephemeral.session === session) remove(ephemeral.path, byServer ? 'sessionExpired' : 'sessionClosed');
  }
  return log;
}
