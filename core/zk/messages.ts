/**
 * The messages between a ZooKeeper client and server, as plain JSON values.
 *
 * 64-bit session ids are hex strings (`0x100000a1b2c0000`). Zxids are numbers, exact up to epoch 2^21 (the codec
 * rejects more). Data is base64. Only the wire codec deals with bytes and BigInt.
 *
 * Source: `zookeeper.jute` and `ZooDefs.OpCode` of Apache ZooKeeper 3.8.
 */

import type { ErrorName } from './errors.ts';
import type { Names } from './name-list.ts';

/** First frame of a connection. `sessionId` `0x0` asks for a new session. */
export interface ConnectRequest {
  type: 'connect';
  lastZxidSeen: number;
  timeoutMs: number;
  sessionId: string;
  /** 16 bytes, base64. */
  password: string;
}

/** `timeoutMs` 0 and `sessionId` `0x0` mean that the session has expired. */
export interface ConnectResponse {
  type: 'connected';
  timeoutMs: number;
  sessionId: string;
  password: string;
}

/** `xid` counts from 1; the reserved ones (-2 ping, -4 auth, -8 setWatches) are the protocol's. */
export interface RequestMessage {
  type: 'request';
  xid: number;
  request: Request;
}

/** The zxid is the last that the server has applied; 0 in a reply to auth, -1 when the server knows no such op. */
export type Reply =
  | { type: 'reply'; xid: number; zxid: number; error: null; body: ReplyBody }
  | { type: 'reply'; xid: number; zxid: number; error: ErrorName; body: null };

export type WatchEventType = 'NodeCreated' | 'NodeDeleted' | 'NodeDataChanged' | 'NodeChildrenChanged';

/** A watch has fired. On the wire: xid -1, zxid -1. */
export interface Notification {
  type: 'notification';
  event: WatchEventType;
  path: string;
}

export type ClientMessage = ConnectRequest | RequestMessage;
export type ServerMessage = ConnectResponse | Reply | Notification;

/** The xid of every ping. Source: `ClientCnxn.PING_XID`. */
export const pingXid = -2;
/** The xid of every notification. Source: `ClientCnxn.NOTIFICATION_XID`. */
export const notificationXid = -1;
/** The xid of every auth. Source: `ClientCnxn.AUTHPACKET_XID`. */
export const authXid = -4;
/** The xid with which a client restores its watches. Source: `ClientCnxn.SET_WATCHES_XID`. */
export const setWatchesXid = -8;
export const noSession = '0x0';
/** Sixteen zero bytes in base64: the password of no session. */
export const noPassword = 'AAAAAAAAAAAAAAAAAAAAAA==';

// Client requests.

/**
 * How long a new znode lasts. A sequential mode also adds a number to the znode's name. Don't pass a number as the
 * mode: the type allows one only to represent invalid flags in the wire protocol.
 *
 * - A persistent znode lasts until it is deleted.
 * - An ephemeral znode lasts until its session ends.
 * - A container is removed by the server some time after its last child has gone.
 * - A znode with a TTL is removed once it has no children and has gone unchanged for `ttlMs`. This needs
 *   `zookeeper.extendedTypesEnabled=true`. Any other server answers `Unimplemented`, and closes the connection.
 */
export type CreateMode =
  | 'persistent'
  | 'persistentSequential'
  | 'ephemeral'
  | 'ephemeralSequential'
  | 'container'
  | 'persistentWithTtl'
  | 'persistentSequentialWithTtl'
  // Invalid flags from the wire, which get BadArguments. The exception is 4, the container flag, on an op other than
  // createContainer: that creates a persistent znode, or within a multi a container.
  | number;

/** One entry of an access control list (ACL), which says who may do what with a znode. */
export interface Acl {
  /** The sum of the permissions: read 1, write 2, create 4, delete 8 and admin 16. */
  perms: number;
  /** How clients are identified, such as `world`, `digest`, or `auth` for the caller's own credentials. */
  scheme: string;
  /** Who has the permissions: `anyone` for `world`, and an empty string for `auth`. */
  id: string;
}

/** An ACL entry as it arrives. Some clients send `auth` with a null id. Any other null is an error. */
export interface RequestedAcl {
  perms: number;
  scheme: string | null;
  id: string | null;
}

/** Which watches to remove. `data` means those of `getData` and `exists`, and `children` those of `getChildren`. */
export type WatchTable = 'children' | 'data' | 'any';

/** What a persistent watch covers: one znode, or with `persistentRecursive` its descendants too. */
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

// Replies to successful requests.

/** A znode's metadata. A zxid is the id of a transaction, and later transactions have greater ones. */
export interface Stat {
  /** The zxid that created the znode. */
  czxid: number;
  /** The zxid of the last write to its data. */
  mzxid: number;
  /** When it was created, in milliseconds since 1970, or since the start of a simulation. */
  ctimeMs: number;
  /** When its data was last written. */
  mtimeMs: number;
  /** How often its data has changed. */
  version: number;
  /** How often its list of children has changed. */
  cversion: number;
  /** How often its ACL has changed. */
  aversion: number;
  /** The id of the session that owns it, or `0x0` if it isn't ephemeral. */
  ephemeralOwner: string;
  /** The size of its data in bytes. */
  dataLength: number;
  /** How many children it has. */
  numChildren: number;
  /** The zxid of the last change to its list of children. */
  pzxid: number;
}

/** The result of an operation that can be sent alone or in a multi. */
export type OpResult =
  | { op: 'create'; path: string }
  | { op: 'create2'; path: string; stat: Stat }
  | { op: 'setData'; stat: Stat }
  /** `data` is null if the znode was created with null. */
  | { op: 'getData'; data: string | null; stat: Stat }
  | { op: 'getChildren'; children: Names }
  | { op: 'delete' | 'check' };

/**
 * The result of one operation in a multi. The client never returns the results `getChildren` and `getData`, which
 * belong to ZooKeeper's `multiRead` request.
 * In a failed multi, every result has `op: 'error'`, and its `error` is `null` for the operations before the one that
 * failed, and `RuntimeInconsistency` for those after it.
 */
export type MultiResult = OpResult | { op: 'error'; error: ErrorName | null };

/** One identity that a server knows a client by, such as `{ scheme: 'ip', user: '127.0.0.1' }`. */
export interface ClientInfo {
  scheme: string;
  user: string;
}

/** The body of a reply to each operation, when it succeeded. */
export type ReplyBody =
  | OpResult
  | { op: 'createTTL'; path: string; stat: Stat }
  | { op: 'exists' | 'setACL'; stat: Stat }
  | { op: 'getChildren2'; children: Names; stat: Stat }
  | { op: 'getACL'; acl: Acl[]; stat: Stat }
  | { op: 'getAllChildrenNumber'; count: number }
  | { op: 'getEphemerals'; ephemerals: string[] }
  | { op: 'sync'; path: string }
  | { op: 'multi' | 'multiRead'; results: MultiResult[] }
  | { op: 'reconfig'; data: string | null; stat: Stat }
  | { op: 'whoAmI'; clients: ClientInfo[] }
  | { op: 'sasl'; token: string | null }
  | { op: 'auth' | 'setWatches' | 'setWatches2' | 'addWatch' | 'checkWatches' | 'removeWatches' }
  | { op: 'ping' | 'closeSession' };
