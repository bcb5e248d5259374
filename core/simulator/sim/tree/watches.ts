import type { Acl, WatchEventType, WatchMode, WatchTable } from '../../../zk/messages.ts';
import { parentOf, rootPath } from '../../../zk/paths.ts';
import { permission, permits } from './access.ts';
import type { AuthInfos } from './auth-infos.ts';
import type { ZnodeChange } from './data-tree.ts';

type Table = 'data' | 'children';
type Mode = WatchMode | 'once';

/** Sets a watch for one particular client. */
export type SetWatch = (table: Table, path: string, mode?: Mode) => void;

/** A connection and its session. Compared by object identity. */
export interface WatchOwner {
  readonly connection: string;
  readonly session: string;
  /** The connection's current identities. */
  readonly auth: AuthInfos;
}

export interface Fired {
  /** Where it was set. For a recursive watch this can be an ancestor of `path`. */
  watched: string;
  path: string;
  watcher: WatchOwner;
  /** Null if the watcher has just been sent the same event, or lacks the read permission. */
  event: WatchEventType | null;
}

interface WatchIndex {
  byPath: Map<string, Map<WatchOwner, Mode>>;
  byWatcher: Map<WatchOwner, Set<string>>;
  /** The number of recursive watches. With none, ancestors needn't be checked. */
  recursive: number;
}

/**
 * The watches on one server. A watch belongs to a connection rather than to a session, and is in one of two tables:
 * getData and exists set a data watch, getChildren a child watch, and addWatch both. It fires once, unless addWatch set
 * it. A recursive watch also covers all descendants, but never reports changed children.
 *
 * Setting a watch replaces an existing one, so a getData turns a persistent watch into a one-time watch. Source:
 * `WatchManager`, `WatcherModeManager`; `DataTree.createNode`, `deleteNode` and `setData` for what fires when.
 */
export function watches() {
  const tables: Record<Table, WatchIndex> = { data: noWatches(), children: noWatches() };
  const tablesFor = (table: WatchTable) => (table === 'any' ? [tables.children, tables.data] : [tables[table]]);

  /** @param notified the watches that have just fired for the same change. */
  function trigger(
    index: WatchIndex,
    path: string,
    event: WatchEventType,
    acl: readonly Acl[],
    notified: readonly Fired[] = [],
  ) {
    if (index.byPath.size === 0) return [];
    const hit = new Map<WatchOwner, string>();
    const from = index.recursive > 0 ? withAncestors(path) : [path];
    for (const watched of from) {
      for (const [watcher, mode] of index.byPath.get(watched) ?? []) {
        if (mode === 'persistentRecursive' ? event === 'NodeChildrenChanged' : watched !== path) continue;
        if (!hit.has(watcher)) hit.set(watcher, watched);
        if (mode === 'once') removeWatch(index, watched, watcher);
      }
    }
    return Array.from(hit, ([watcher, watched]): Fired => {
      const known = notified.some((fired) => fired.watcher === watcher);
      const notifies = !known && permits(acl, permission.read, watcher.auth.list());
      return { watched, path, watcher, event: notifies ? event : null };
    });
  }

  return {
    /** @returns false if this watcher already had one. */
    set(table: Table, path: string, watcher: WatchOwner, mode: Mode = 'once'): boolean {
      const isNew = !tables[table].byPath.get(path)?.has(watcher);
      addWatch(tables[table], path, watcher, mode);
      return isNew;
    },
    /** Fires the watches for a change, in order, and removes the one-time watches. */
    fire({ change, path, acl, parentAcl }: ZnodeChange): Fired[] {
      const { data, children } = tables;
      if (change === 'aclChanged') return [];
      if (change === 'changed') return trigger(data, path, 'NodeDataChanged', acl);
      const first = trigger(data, path, change === 'created' ? 'NodeCreated' : 'NodeDeleted', acl);
      const second = change === 'created' ? [] : trigger(children, path, 'NodeDeleted', acl, first);
      const parent = parentOf(path) ?? rootPath;
      return [...first, ...second, ...trigger(children, parent, 'NodeChildrenChanged', parentAcl)];
    },
    /**
     * Whether any client watches a path. ZooKeeper doesn't check which.
     *
     * @returns undefined for a malformed path, on which ZooKeeper throws while walking up to the root.
     */
    has(table: WatchTable, path: string): boolean | undefined {
      const found = tablesFor(table).map((index) => isWatched(index, path));
      return found.includes(undefined) ? undefined : found.includes(true);
    },
    isSet: (path: string, watcher: WatchOwner) =>
      tablesFor('any').some(({ byWatcher }) => byWatcher.get(watcher)?.has(path)),
    /** @returns whether there was one to remove. */
    remove: (table: WatchTable, path: string, watcher: WatchOwner) =>
      tablesFor(table).filter((index) => removeWatch(index, path, watcher)).length > 0,
    all: () =>
      (['data', 'children'] as const).flatMap((table) =>
        [...tables[table].byPath].flatMap(([path, watchers]) =>
          [...watchers.keys()].map(({ session }) => ({ table, path, session })),
        ),
      ),
    drop(watcher: WatchOwner): void {
      for (const index of [tables.data, tables.children])
        for (const path of [...(index.byWatcher.get(watcher) ?? [])]) removeWatch(index, path, watcher);
    },
  };
}

function noWatches(): WatchIndex {
  return { byPath: new Map(), byWatcher: new Map(), recursive: 0 };
}

function addWatch(index: WatchIndex, path: string, watcher: WatchOwner, mode: Mode): void {
  const watchers = index.byPath.get(path) ?? new Map<WatchOwner, Mode>();
  index.recursive += count(mode) - count(watchers.get(watcher));
  index.byPath.set(path, watchers.set(watcher, mode));
  index.byWatcher.set(watcher, (index.byWatcher.get(watcher) ?? new Set()).add(path));
}

/** @returns whether it was there. */
function removeWatch(index: WatchIndex, path: string, watcher: WatchOwner): boolean {
  const watchers = index.byPath.get(path);
  const mode = watchers?.get(watcher);
  if (!watchers || mode === undefined) return false;
  index.recursive -= count(mode);
  watchers.delete(watcher);
  if (watchers.size === 0) index.byPath.delete(path);
  const paths = index.byWatcher.get(watcher)!;
  paths.delete(path);
  if (paths.size === 0) index.byWatcher.delete(watcher);
  return true;
}

/** Source: `PathParentIterator.next`, which needs a slash, and walks up to the root if there are recursive watches. */
function isWatched({ byPath, recursive }: WatchIndex, path: string): boolean | undefined {
  if (path === '') return false;
  if (!path.includes('/')) return undefined;
  if (byPath.has(path)) return true;
  return recursive > 0 && !path.startsWith('/') ? undefined : false;
}

function count(mode: Mode | undefined): number {
  return mode === 'persistentRecursive' ? 1 : 0;
}

/** A path and its ancestors, the root last. */
function withAncestors(path: string): string[] {
  const all: string[] = [];
  for (let at: string | undefined = path; at !== undefined; at = parentOf(at)) all.push(at);
  return all;
}
