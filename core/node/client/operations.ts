import * as v from 'valibot';
import type { ErrorName } from '../../zk/errors.ts';
import type {
  Acl,
  ClientInfo,
  CreateMode,
  MultiOp,
  MultiResult,
  Stat,
  WatchMode,
  WatchTable,
} from '../../zk/messages.ts';
import { watchModes, watchTables } from '../../zk/wire-codes.ts';
import {
  base64,
  type Data,
  type Operation,
  formatValue,
  validAcl,
  validNumber,
  validOperation,
  validPath,
  validText,
  validWatcher,
  validWord,
  validZnode,
  ArgumentError,
} from './arguments.ts';
import { checkOptions, strictOptions } from '../wire/check-options.ts';
import type { SendRequest } from './requests.ts';
import type { Watcher } from './listeners.ts';
import { describeRequest, ZooKeeperError } from './zookeeper-error.ts';

export type { Data, Operation };

/** The options of {@link ZooKeeper.create} and {@link ZooKeeper.create2}. */
export interface CreateOptions {
  /**
   * A {@link CreateMode}.
   * @default `persistent`
   */
  mode?: Exclude<CreateMode, number>;
  /** The znode's ACL. By default, anyone may do anything, because a znode doesn't inherit its parent's ACL. */
  acl?: Acl[];
  /** The time to live, for the modes that end in `WithTtl`. */
  ttlMs?: number;
}

/**
 * The methods of a client that each send one request. They reject with a {@link ZooKeeperError}. Any of them can fail
 * with `BadArguments`, `NoAuth`, `ConnectionLoss` or `SessionExpired`, and with `Unimplemented` on a server that is too
 * old. Those that need an existing znode fail with `NoNode` if it is missing, and then set no watch.
 *
 * If you pass a `version`, the call fails with `BadVersion` unless the znode has that version. The default, -1, matches
 * any.
 */
export interface Operations {
  /**
   * Creates a znode, and resolves to its path, to which a sequential mode adds a number. The call rejects with
   * `NodeExists` if the path is taken, `NoNode` if the parent is missing, and `NoChildrenForEphemerals` if the parent
   * is ephemeral.
   */
  create(path: string, data?: Data, options?: CreateOptions): Promise<string>;
  /** Does the same as `create`, but also returns the new znode's stat, whose `czxid` can serve as a fencing token. */
  create2(path: string, data?: Data, options?: CreateOptions): Promise<{ path: string; stat: Stat }>;
  /** Deletes a znode. The call rejects with `NotEmpty` if the znode has children. */
  delete(path: string, version?: number): Promise<void>;
  /**
   * Resolves to a znode's stat, or to `null` if it doesn't exist. The watcher fires once, when the znode is created,
   * changed or deleted.
   */
  exists(path: string, watcher?: Watcher): Promise<Stat | null>;
  /** Reads a znode's data and stat. The watcher fires once, when the znode is changed or deleted. */
  getData(path: string, watcher?: Watcher): Promise<{ data: Buffer | null; stat: Stat }>;
  /** Replaces a znode's data, and resolves to its new stat. */
  setData(path: string, data: Data, version?: number): Promise<Stat>;
  /**
   * Lists the names of a znode's children, in no particular order. The watcher fires once, when a child is added or
   * removed, or the znode is deleted.
   */
  getChildren(path: string, watcher?: Watcher): Promise<string[]>;
  /** Does the same as `getChildren`, but also returns the parent's stat. */
  getChildren2(path: string, watcher?: Watcher): Promise<{ children: string[]; stat: Stat }>;
  /** Reads a znode's ACL and stat. */
  getAcl(path: string): Promise<{ acl: Acl[]; stat: Stat }>;
  /**
   * Replaces a znode's ACL, and resolves to its stat. The znode's children keep their own ACLs. `version` is compared
   * with `stat.aversion`, and an invalid ACL fails with `InvalidACL`.
   */
  setAcl(path: string, acl: Acl[], version?: number): Promise<Stat>;
  /**
   * Waits for the connected server to catch up with the ensemble's leader. The next read can still be stale.
   * @see docs/client/data.md#read-another-clients-write
   */
  sync(path: string): Promise<void>;
  /**
   * Applies all of the operations as one transaction, or none of them. If one fails, the call rejects with that
   * operation's error, which has all the `results`.
   */
  multi(operations: readonly Operation[]): Promise<MultiResult[]>;
  /**
   * Adds credentials to this connection and all later ones. For the scheme `digest`, pass `name:password`. If the
   * server refuses them, the call rejects with `AuthFailed`, and the session is over. A wrong `digest` password isn't
   * refused here: later requests fail with `NoAuth`.
   */
  addAuth(scheme: string, auth: Data): Promise<void>;
  /**
   * Sets a watch that keeps firing until you remove it or the session ends. The znode needn't exist yet. The watch
   * doesn't report changes that happened while the client was disconnected.
   */
  addWatch(path: string, mode: WatchMode, watcher: Watcher): Promise<void>;
  /**
   * Removes this client's watches on a path: all of them, unless you give a `table`. The call rejects with `NoWatcher`
   * if there are none. Recipes such as `follow` set theirs again.
   */
  removeWatches(path: string, table?: WatchTable): Promise<void>;
  /** Lists the paths of this session's ephemeral znodes, or only those that start with `prefix`. */
  getEphemerals(prefix?: string): Promise<string[]>;
  /** Counts a znode's descendants, at any depth. */
  getAllChildrenNumber(path: string): Promise<number>;
  /** Lists the identities that the server knows this client by. */
  whoAmI(): Promise<ClientInfo[]>;
}

const nothing = () => undefined;

export function clientOperations(send: SendRequest): Operations {
  return {
    create: (path, data, options) => {
      const znode = newZnode(path, data, options);
      const name = (body: { path: string }) => body.path;
      return 'ttlMs' in znode ? send({ op: 'createTTL', ...znode }, name) : send({ op: 'create', ...znode }, name);
    },
    create2: (path, data, options) => {
      const znode = newZnode(path, data, options);
      const withStat = (body: { path: string; stat: Stat }) => ({ path: body.path, stat: body.stat });
      return 'ttlMs' in znode
        ? send({ op: 'createTTL', ...znode }, withStat)
        : send({ op: 'create2', ...znode }, withStat);
    },
    delete: (path, version = -1) =>
      send({ op: 'delete', path: validPath(path), version: validNumber(version, 'a version') }, nothing),
    exists: (path, given) => {
      const [request, options] = watching('exists', path, given);
      return send(request, ({ stat }): Stat | null => stat, { ...options, nullFor: 'NoNode' });
    },
    getData: (path, given) => {
      const [request, options] = watching('getData', path, given);
      return send(request, ({ data, stat }) => ({ data: bytes(data), stat }), options);
    },
    setData: (path, data, version = -1) => {
      const written = { path: validPath(path), data: base64(data), version: validNumber(version, 'a version') };
      return send({ op: 'setData', ...written }, ({ stat }) => stat);
    },
    getChildren: (path, given) => {
      const [request, options] = watching('getChildren', path, given);
      return send(request, ({ children }) => [...children], options);
    },
    getChildren2: (path, given) => {
      const [request, options] = watching('getChildren2', path, given);
      return send(request, ({ children, stat }) => ({ children: [...children], stat }), options);
    },
    getAcl: (path) => send({ op: 'getACL', path: validPath(path) }, ({ acl, stat }) => ({ acl, stat })),
    setAcl: (path, acl, version = -1) => {
      const written = { path: validPath(path), acl: validAcl(acl), version: validNumber(version, 'a version') };
      return send({ op: 'setACL', ...written }, ({ stat }) => stat);
    },
    sync: (path) => send({ op: 'sync', path: validPath(path) }, nothing),
    multi: (operations) => {
      if (!Array.isArray(operations))
        throw new ArgumentError(`operations must be a list, not ${formatValue(operations)}`);
      const ops = Array.from(operations as Operation[], validOperation);
      return send({ op: 'multi', ops }, ({ results }) => {
        const failedAt = results.findIndex((result) => result.op === 'error' && result.error !== null);
        return failedAt < 0 ? results : failedMulti(ops, results, failedAt);
      });
    },
    addAuth: (scheme, auth) => send({ op: 'auth', scheme: validText(scheme, 'a scheme'), auth: base64(auth) }, nothing),
    addWatch: (path, mode, watcher) => {
      const request = { op: 'addWatch', path: validPath(path), mode: validWord(mode, watchModes, 'mode') } as const;
      return send(request, nothing, { watcher: validWatcher(watcher) });
    },
    removeWatches: (path, table = 'any') =>
      send({ op: 'removeWatches', path: validPath(path), table: validWord(table, watchTables, 'table') }, nothing),
    getEphemerals: (prefix = '') =>
      send({ op: 'getEphemerals', prefix: validText(prefix, 'a prefix') }, ({ ephemerals }) => ephemerals),
    getAllChildrenNumber: (path) => send({ op: 'getAllChildrenNumber', path: validPath(path) }, ({ count }) => count),
    whoAmI: () => send({ op: 'whoAmI' }, ({ clients }) => clients),
  };
}

/** A request that may set a watch, with its watcher. */
function watching<O extends 'exists' | 'getData' | 'getChildren' | 'getChildren2'>(
  op: O,
  path: string,
  given: unknown,
) {
  const watcher = validWatcher(given);
  return [{ op, path: validPath(path), watch: !!watcher }, { watcher }] as const;
}

function bytes(data: string | null): Buffer | null {
  return data === null ? null : Buffer.from(data, 'base64');
}

/** The values are checked together with those of a `multi`, in `validZnode`. */
const createOptions = strictOptions({
  mode: v.optional(v.unknown()),
  acl: v.optional(v.unknown()),
  ttlMs: v.optional(v.unknown()),
} satisfies Record<keyof CreateOptions, unknown>);

function newZnode(path: string, data: Data = '', options?: CreateOptions) {
  if (options !== undefined) checkOptions(createOptions, options, 'options');
  const { mode = 'persistent', acl, ttlMs } = options ?? {};
  const znode = validZnode({ path, data, mode, acl });
  return ttlMs === undefined ? znode : { ...znode, ttlMs: validNumber(ttlMs, 'ttlMs') };
}

function failedMulti(operations: readonly MultiOp[], results: MultiResult[], at: number): ZooKeeperError {
  const { error } = results[at] as { error: ErrorName };
  return new ZooKeeperError(error, `multi: ${describeRequest(operations[at]!, error)}`, { results });
}
