import type { ErrorName } from '../../zk/errors.ts';
import type { Request, WatchEventType } from '../../zk/messages.ts';
import { parentOf } from '../../zk/paths.ts';
import { encodeUtf8 } from '../../zk/utf8.ts';

/**
 * The watches that a client has set on the ensemble, as far as it knows: enough to notify its watchers, and to restore
 * the watches on a new connection.
 *
 * Source: `ZKWatchManager`, `ZooKeeper.WatchRegistration` of Apache ZooKeeper 3.8.
 */
export type ClientWatches = Readonly<Record<WatchKind, readonly ClientWatch[]>>;

/** `exists` on an existing znode sets a data watch. */
export type WatchKind = 'data' | 'exist' | 'child' | 'persistent' | 'persistentRecursive';

interface ClientWatch {
  path: string;
  /** The watch's owner. A watcher watches a path once, however often it asks. Empty for an anonymous watch. */
  watcher: string;
}

export const noWatches: ClientWatches = { data: [], exist: [], child: [], persistent: [], persistentRecursive: [] };

/** @returns the kind of watch that an answered request has set, if any. */
export function watchLeft(request: Request, error: ErrorName | null): WatchKind | undefined {
  if (request.op === 'addWatch') return error === null ? request.mode : undefined;
  if (!('watch' in request) || !request.watch) return undefined;
  if (request.op === 'exists' && error === 'NoNode') return 'exist';
  if (error !== null) return undefined;
  return request.op === 'getChildren' || request.op === 'getChildren2' ? 'child' : 'data';
}

export function withWatch(watches: ClientWatches, kind: WatchKind, watch: ClientWatch): ClientWatches {
  const isThere = watches[kind].some(({ path, watcher }) => path === watch.path && watcher === watch.watcher);
  if (isThere) return watches;
  // Avoids `{ ...watches, [kind]: … }`, which is slow.
  const more = { ...watches };
  more[kind] = [...watches[kind], watch];
  return more;
}

/** @returns the watches after a removeWatches that the ensemble has answered. */
export function withoutWatches(watches: ClientWatches, request: Request): ClientWatches {
  if (request.op !== 'removeWatches') return watches;
  const { path, table } = request;
  const kinds = { data: ['data', 'exist'], children: ['child'], any: allKinds } as const;
  return without(watches, kinds[table], path);
}

interface Fired {
  watches: ClientWatches;
  watchers: string[];
}

/** A watch fires once; a persistent one stays. */
export function fire(watches: ClientWatches, event: WatchEventType, path: string): Fired {
  const once = firedBy[event];
  const fired: ClientWatch[] = [];
  for (const kind of once) for (const watch of watches[kind]) if (watch.path === path) fired.push(watch);
  const left = fired.length === 0 ? watches : without(watches, once, path);
  for (const watch of watches.persistent) if (watch.path === path) fired.push(watch);
  if (event !== 'NodeChildrenChanged') fired.push(...watchesAbove(watches, path));
  const watchers = Array.from(fired, ({ watcher }) => watcher);
  return { watches: left, watchers: watchers.length > 1 ? [...new Set(watchers)] : watchers };
}

export function isWatching(watches: ClientWatches, watcher: string): boolean {
  for (const kind of allKinds) for (const watch of watches[kind]) if (watch.watcher === watcher) return true;
  return false;
}

/** @returns every watcher that has a watch. Each is told about session events. */
export function watchersOf(watches: ClientWatches): Set<string> {
  return new Set(allKinds.flatMap((kind) => watches[kind].map(({ watcher }) => watcher)));
}

const allKinds: readonly WatchKind[] = ['data', 'exist', 'child', 'persistent', 'persistentRecursive'];

const firedBy: Record<WatchEventType, readonly WatchKind[]> = {
  NodeCreated: ['data', 'exist'],
  NodeDataChanged: ['data', 'exist'],
  NodeChildrenChanged: ['child'],
  NodeDeleted: ['data', 'exist', 'child'],
};

/** The recursive watches on a path and its ancestors. They don't fire for changes to lists of children. */
function watchesAbove({ persistentRecursive }: ClientWatches, path: string): ClientWatch[] {
  if (persistentRecursive.length === 0) return [];
  const paths = new Set<string>();
  for (let above: string | undefined = path; above !== undefined; above = parentOf(above)) paths.add(above);
  return persistentRecursive.filter((watch) => paths.has(watch.path));
}

function without(watches: ClientWatches, kinds: readonly WatchKind[], path: string): ClientWatches {
  const left = { ...watches };
  for (const kind of kinds) if (left[kind].length > 0) left[kind] = left[kind].filter((watch) => watch.path !== path);
  return left;
}

/** The longest list of paths in one request, in bytes. Source: `ClientCnxn.SET_WATCHES_MAX_LENGTH`. */
const mostBytes = 128 * 1024;

/** A setWatches2 without paths, and what each path adds to its own bytes. */
const emptyRequestBytes = 36;
const lengthBytes = 4;

type Lists = Record<WatchKind, string[]>;

/**
 * The requests that restore the watches on a new connection: the server sets them again, and at once reports what has
 * happened since `relativeZxid`. Long path lists are split, since a server hangs up on a request above its limit.
 *
 * Uses setWatches2 only if there is a persistent watch: servers before 3.6 don't support it.
 */
export function catchUp(watches: ClientWatches, relativeZxid: number, maxRequestBytes = Infinity): Request[] {
  const roomBytes = Math.min(mostBytes, maxRequestBytes - emptyRequestBytes);
  const batches: Lists[] = [];
  let bytes = Infinity;
  for (const kind of allKinds) {
    for (const path of new Set(watches[kind].map((watch) => watch.path))) {
      const more = lengthBytes + encodeUtf8(path).length;
      if (bytes + more > roomBytes) {
        batches.push({ data: [], exist: [], child: [], persistent: [], persistentRecursive: [] });
        bytes = 0;
      }
      bytes += more;
      batches.at(-1)![kind].push(path);
    }
  }
  return Array.from(batches, (batch) => setWatches(batch, relativeZxid));
}

function setWatches({ data, exist, child, persistent, persistentRecursive }: Lists, relativeZxid: number): Request {
  const lost = { relativeZxid, dataWatches: data, existWatches: exist, childWatches: child };
  if (persistent.length + persistentRecursive.length === 0) return { op: 'setWatches', ...lost };
  return {
    op: 'setWatches2',
    ...lost,
    persistentWatches: persistent,
    persistentRecursiveWatches: persistentRecursive,
  };
}
