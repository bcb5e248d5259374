import type { ErrorName } from '../../../zk/errors.ts';
import type { ReplyBody, Request, WatchEventType } from '../../../zk/messages.ts';
import { type ZnodeChange, DataTree, type TxnResult } from '../tree/data-tree.ts';
import { type PlainRead, executeRead } from '../tree/read.ts';
import type { Txn, TxnHeader } from '../tree/txn.ts';
import { type SetWatch, type WatchOwner, watches } from '../tree/watches.ts';
import type { RecordBody } from '../server/outbox.ts';
import { znodeRecord } from './znode-record.ts';

/** Requests that a server answers from its own copy of the tree. */
export type ReadRequest =
  | PlainRead
  | SetWatches
  | Extract<Request, { op: 'addWatch' | 'checkWatches' | 'removeWatches' }>;

/** A record for the trace, or a watch event for a client. */
export type Effect = { record: RecordBody } | { notify: TriggeredWatch };

export interface TriggeredWatch {
  path: string;
  watcher: WatchOwner;
  event: WatchEventType;
}

/**
 * The paths that each session watches on its latest connection, even after that has closed. Only for the trace: the
 * servers of an ensemble share it, because the leader records the end of a session and knows no other server's watches.
 */
export type WatchedPaths = Map<string, Set<string>>;

/**
 * A server's copy of the tree, and the watches that its clients have set on it.
 *
 * @param firstZxid the start of the epoch.
 */
export function createReplica(firstZxid: number, watchedPaths: WatchedPaths = new Map()) {
  const tree = new DataTree(firstZxid);
  const watching = watches();

  /** A persistent watch outlasts its firing, and a path may have a watch in each table. */
  function noteIfUnwatched(path: string, watcher: WatchOwner): void {
    if (!watching.isSet(path, watcher)) watchedPaths.get(watcher.session)?.delete(path);
  }

  function effectsOf(change: ZnodeChange, zxid: number): Effect[] {
    const fired = watching.fire(change).flatMap(({ watched, path, watcher, event }): Effect[] => {
      noteIfUnwatched(watched, watcher);
      const record: RecordBody = { kind: 'watch', change: 'fired', path: watched, session: watcher.session };
      return event ? [{ record }, { notify: { path, watcher, event } }] : [{ record }];
    });
    return [{ record: znodeRecord(change, zxid) }, ...fired];
  }

  function answer(request: ReadRequest, watcher: WatchOwner, effects: Effect[]): ReplyBody | ErrorName {
    const { session } = watcher;
    const setWatch: SetWatch = (table, path, mode) => {
      const isNew = watching.set(table, path, watcher, mode);
      watchedPaths.set(session, (watchedPaths.get(session) ?? new Set<string>()).add(path));
      if (isNew) effects.push({ record: { kind: 'watch', change: 'set', path, session } });
    };
    switch (request.op) {
      case 'setWatches':
      case 'setWatches2': {
        const missed = catchUp(request, tree, setWatch);
        effects.push(...missed.map(({ path, event }) => ({ notify: { path, watcher, event } })));
        return { op: request.op };
      }
      case 'addWatch':
        for (const table of ['data', 'children'] as const) setWatch(table, request.path, request.mode);
        return { op: request.op };
      case 'checkWatches': {
        const found = watching.has(request.table, request.path);
        if (found === undefined) return 'MarshallingError';
        return found ? { op: request.op } : 'NoWatcher';
      }
      case 'removeWatches':
        if (!watching.remove(request.table, request.path, watcher)) return 'NoWatcher';
        noteIfUnwatched(request.path, watcher);
        return { op: request.op };
      default:
        return executeRead(request, tree, { session, auth: watcher.auth.list(), setWatch });
    }
  }

  return {
    tree,
    watchedPaths,
    /** Applies a transaction. Each change is followed by the watches that it fires. */
    apply(header: TxnHeader, txn: Txn): { result: TxnResult; effects: Effect[] } {
      const { changes, result } = tree.apply(header, txn);
      if (txn.type === 'closeSession') watchedPaths.delete(header.session);
      return { result, effects: changes.flatMap((change) => effectsOf(change, header.zxid)) };
    },
    /**
     * Reads, and sets a watch if asked to. The effects must be sent before the reply. Source: `FinalRequestProcessor`.
     */
    read(request: ReadRequest, watcher: WatchOwner): { outcome: ReplyBody | ErrorName; effects: Effect[] } {
      const effects: Effect[] = [];
      const outcome = answer(request, watcher, effects);
      return { outcome, effects };
    },
    /** Forgets the watches of a connection that has ended. */
    forget: (watcher: WatchOwner) => watching.drop(watcher),
    /** The watches that are set and haven't fired. */
    watches: watching.all,
  };
}

export type Replica = ReturnType<typeof createReplica>;

type SetWatches = Extract<Request, { op: 'setWatches' | 'setWatches2' }>;

/**
 * Restores an earlier connection's watches, or fires them if their event has happened since. A znode that was created
 * and deleted again in between goes unnoticed.
 *
 * @returns the notifications, in order.
 *
 * Source: `DataTree.setWatches`.
 */
function catchUp(request: SetWatches, tree: DataTree, setWatch: SetWatch): { path: string; event: WatchEventType }[] {
  const { relativeZxid, dataWatches, existWatches, childWatches } = request;
  const missed: { path: string; event: WatchEventType }[] = [];

  function settle(table: 'data' | 'children', path: string, event: WatchEventType | undefined): void {
    if (event) missed.push({ path, event });
    else setWatch(table, path);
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
    for (const path of request.persistentWatches) setWatch(table, path, 'persistent');
    for (const path of request.persistentRecursiveWatches) setWatch(table, path, 'persistentRecursive');
  }
  return missed;
}
