import type { ErrorName } from '../../../zk/errors.ts';
import type { Acl } from '../../../zk/messages.ts';

/**
 * A transaction: a request that the leader has validated, and that every server can apply with the same result. A
 * rejected request becomes an `error` transaction, which is why it uses up a zxid.
 *
 * Source: `org.apache.zookeeper.txn` in zookeeper.jute.
 */
export type Txn =
  | { type: 'createSession'; timeoutMs: number }
  /** `paths`: the session's ephemerals, in the order in which they are deleted. */
  | { type: 'closeSession'; paths: string[] }
  | WriteTxn;

export type WriteTxn =
  | PartTxn
  | { type: 'setACL'; path: string; acl: readonly Acl[]; version: number }
  /** Atomic: either none of its parts is an error, or all are. */
  | { type: 'multi'; parts: PartTxn[] };

export type PartTxn =
  | CreateTxn
  | { type: 'delete'; path: string }
  /** `version` is the one after the change. */
  | { type: 'setData'; path: string; data: string | null; version: number }
  | { type: 'check'; path: string; version: number }
  | ErrorTxn;

export interface CreateTxn {
  type: 'create';
  path: string;
  /** Base64, or null for no data. */
  data: string | null;
  acl: readonly Acl[];
  kind: ZnodeKind;
  /** How long a `ttl` znode may go unchanged; 0 for the others. */
  ttlMs: number;
  /** How many children the parent has ever had, including this one. */
  parentCversion: number;
}

/** In a failed multi, null stands for an operation that would otherwise have succeeded. */
interface ErrorTxn {
  type: 'error';
  error: ErrorName | null;
}

/**
 * A znode's lifetime: a container goes with its last child, a TTL znode when it has no children and has been unchanged
 * for its TTL, and an ephemeral with its session.
 */
export type ZnodeKind = 'persistent' | 'ephemeral' | 'container' | 'ttl';

export interface TxnHeader {
  zxid: number;
  /** Becomes ctime and mtime, in whole milliseconds. */
  timeMs: number;
  /** The session that sent the request, or `0x0` for the server's own. */
  session: string;
}
