/**
 * Client requests.
 *
 * Source: `zookeeper.jute` and `ZooDefs.OpCode` of Apache ZooKeeper 3.8.
 */

/**
 * A znode's lifetime and naming. Source: `CreateMode`. A number stands for invalid flags, which get BadArguments. The
 * exception is 4, the container flag, on an op other than createContainer: that creates a persistent znode, or within a
 * multi a container.
 */
export type CreateMode =
  | 'persistent'
  | 'persistentSequential'
  | 'ephemeral'
  | 'ephemeralSequential'
  | 'container'
  | 'persistentWithTtl'
  | 'persistentSequentialWithTtl'
  | number;

export interface Acl {
  /** Bit mask: read 1, write 2, create 4, delete 8, admin 16. */
  perms: number;
  scheme: string;
  id: string;
}

/** An ACL entry as it arrives. Some clients send `auth` with a null id. Any other null is an error. */
export interface RequestedAcl {
  perms: number;
  scheme: string | null;
  id: string | null;
}

/** Which of a server’s two watch tables is meant. Source: `Watcher.WatcherType`. */
export type WatchTable = 'children' | 'data' | 'any';

/** Source: `AddWatchMode`. */
export type WatchMode = 'persistent' | 'persistentRecursive';

export type MultiOp =
  /**
   * Without `acl`, world:anyone has every permission. A container is sent as createContainer, which outside a multi
   * creates a container whatever its flags are. `asContainer` marks such a request whose flags disagree.
   */
  | { op: 'create' | 'create2'; path: string; data: Data; mode: CreateMode; acl?: RequestedAcl[]; asContainer?: true }
  | { op: 'createTTL'; path: string; data: Data; mode: CreateMode; ttlMs: number; acl?: RequestedAcl[] }
  | { op: 'delete' | 'check'; path: string; version: number }
  | { op: 'setData'; path: string; data: Data; version: number };

/** The operations allowed in a multiRead, where they set no watch. */
export type ReadOp = { op: 'getData' | 'getChildren'; path: string; watch: boolean };

/** Base64; null is not the same as empty, and comes back as null. */
type Data = string | null;

/** One operation, named as in `ZooDefs.OpCode`. */
export type Request =
  | MultiOp
  | ReadOp
  | { op: 'exists' | 'getChildren2'; path: string; watch: boolean }
  | { op: 'getACL' | 'sync' | 'getAllChildrenNumber'; path: string }
  /** The session's own ephemerals whose paths start with `prefix`. */
  | { op: 'getEphemerals'; prefix: string }
  | { op: 'setACL'; path: string; version: number; acl?: RequestedAcl[] }
  | { op: 'multi'; ops: MultiOp[] }
  | { op: 'multiRead'; ops: ReadOp[] }
  /** `auth` is the credentials in base64: `name:password` for digest. */
  | { op: 'auth'; scheme: string; auth: Data }
  /** Restores a previous connection's watches, and fires those that missed a change after `relativeZxid`. */
  | ({ op: 'setWatches' } & LostWatches)
  | ({ op: 'setWatches2'; persistentWatches: string[]; persistentRecursiveWatches: string[] } & LostWatches)
  | { op: 'addWatch'; path: string; mode: WatchMode }
  | { op: 'checkWatches' | 'removeWatches'; path: string; table: WatchTable }
  | { op: 'reconfig'; joining: string | null; leaving: string | null; members: string | null; configId: number }
  | { op: 'sasl'; token: Data }
  | { op: 'whoAmI' }
  | { op: 'ping' | 'closeSession' }
  /**
   * A request with an unknown op code or a malformed body, which is in base64. `hasNull` means that its only defect is
   * a null string, which servers answer differently.
   */
  | { op: 'unreadable'; code: number; body: string; hasNull?: true };

interface LostWatches {
  relativeZxid: number;
  /** Set by getData, or by exists on an existing znode. */
  dataWatches: string[];
  /** Set by exists on a missing znode. */
  existWatches: string[];
  childWatches: string[];
}

export type Op = Request['op'];
