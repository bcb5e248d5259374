import type { ErrorName } from '../../zk/errors.ts';
import type { ReplyBody, Request, WatchEventType } from '../../zk/messages.ts';
import { type ZnodeChange, dataTree, type DataTree, type TxnResult } from '../tree/data-tree.ts';
import { type PlainRead, executeRead } from '../tree/read.ts';
import type { Txn, TxnHeader } from '../tree/txn.ts';
import { type LeaveWatch, type WatchOwner, watches } from '../tree/watches.ts';
import type { RecordBody } from '../server/outbox.ts';

/** What every server answers by itself, out of what it has applied so far. */
export type ReadRequest =
  PlainRead | SetWatches | Extract<Request, { op: 'addWatch' | 'checkWatches' | 'removeWatches' }>;

/** What happened, and who to notify, in order. */
export type Effect = { fact: RecordBody } | { tell: TriggeredWatch };

export interface TriggeredWatch {
  path: string;
  watcher: WatchOwner;
  event: WatchEventType;
}

/**
 * The part of a server that every server of an ensemble has alike: the tree it keeps up to date, and the clients
 * that read it and watch it.
 *
 * @param firstZxid that of the epoch's beginning.
 */
export function replica(firstZxid: number) {
  const tree = dataTree(firstZxid);
  const watching = watches();

  function effectsOf(change: ZnodeChange, zxid: number): Effect[] {
    const what = change.change === 'aclChanged' ? 'changed' : change.change;
    const fired = watching.fire(change).flatMap(({ watched, path, watcher, event }): Effect[] => {
      const fact: RecordBody = { kind: 'watch', change: 'fired', path: watched, session: watcher.session };
      return event ? [{ fact }, { tell: { path, watcher, event } }] : [{ fact }];
    });
    return [{ fact: { kind: 'znode', change: what, path: change.path, zxid, owner: change.owner } }, ...fired];
  }

  function answer(request: ReadRequest, watcher: WatchOwner, effects: Effect[]): ReplyBody | ErrorName {
    const { session } = watcher;
    const leave: LeaveWatch = (table, path, mode) => {
      const isNew = watching.set(table, path, watcher, mode);
      if (isNew) effects.push({ fact: { kind: 'watch', change: 'set', path, session } });
    };
    switch (request.op) {
      case 'setWatches':
      case 'setWatches2': {
        const missed = catchUp(request, tree, leave);
        effects.push(...missed.map(({ path, event }) => ({ tell: { path, watcher, event } })));
        return { op: request.op };
      }
      case 'addWatch':
        for (const table of ['data', 'children'] as const) leave(table, request.path, request.mode);
        return { op: request.op };
      case 'checkWatches': {
        const found = watching.has(request.table, request.path);
        if (found === undefined) return 'MarshallingError';
        return found ? { op: request.op } : 'NoWatcher';
      }
      case 'removeWatches':
        return watching.remove(request.table, request.path, watcher) ? { op: request.op } : 'NoWatcher';
      default:
        return executeRead(request, tree, { session, auth: watcher.auth.list(), leave });
    }
  }

  return {
    tree,
    /** Applies a transaction; each change is followed by the watches that it fires. What its author is told: `replyTo`. */
    apply(header: TxnHeader, txn: Txn): { result: TxnResult; effects: Effect[] } {
      const { changes, result } = tree.apply(header, txn);
      return { result, effects: changes.flatMap((change) => effectsOf(change, header.zxid)) };
    },
    /**
     * Reads, and leaves a watch if it is asked to. The effects come before the answer. Source: `FinalRequestProcessor`.
     */
    read(request: ReadRequest, watcher: WatchOwner): { outcome: ReplyBody | ErrorName; effects: Effect[] } {
      const effects: Effect[] = [];
      const outcome = answer(request, watcher, effects);
      return { outcome, effects };
    },
    /** Forgets the watches of a connection that has ended. */
    forget: (watcher: WatchOwner) => watching.drop(watcher),
    /** The watches that have been left and have not fired. */
    watches: watching.all,
  };
}

export type Replica = ReturnType<typeof replica>;

type SetWatches = Extract<Request, { op: 'setWatches' | 'setWatches2' }>;

/**
 * Restores an earlier connection's watches, or fires them if their event has happened since. A znode that was created
 * and deleted again in between goes unnoticed.
 *
 * @returns the notifications, in order.
 *
 * Source: `DataTree.setWatches`.
 */
function catchUp(request: SetWatches, tree: DataTree, leave: LeaveWatch): { path: string; event: WatchEventType }[] {
  const { relativeZxid, dataWatches, existWatches, childWatches } = request;
  const missed: { path: string; event: WatchEventType }[] = [];

  function settle(table: 'data' | 'children', path: string, event: WatchEventType | undefined): void {
    if (event) missed.push({ path, event });
    else leave(table, path);
  }

  for (const path of dataWatches) {
    const znode = tree.find(path);
    const changed = znode && znode.mzxid > relativeZxid ? 'NodeDataChanged' : undefined;
    settle('data', path, znode ? changed : 'NodeDeleted');
  }
  for (const path of existWatches) settle('data', path, tree.find(path) && 'NodeCreated');
  for (const path of childWatches) {
    const znode = tree.find(path);
    const changed = znode && znode.pzxid > relativeZxid ? 'NodeChildrenChanged' : undefined;
    settle('children', path, znode ? changed : 'NodeDeleted');
  }
  if (request.op === 'setWatches') return missed;
  for (const table of ['children', 'data'] as const) {
    for (const path of request.persistentWatches) leave(table, path, 'persistent');
    for (const path of request.persistentRecursiveWatches) leave(table, path, 'persistentRecursive');
  }
  return missed;
}
