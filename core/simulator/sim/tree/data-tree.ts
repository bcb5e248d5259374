import type { ErrorName } from '../../../zk/errors.ts';
import { noSession, type Acl, type Stat } from '../../../zk/messages.ts';
import { baseName, parentOf, rootPath } from '../../../zk/paths.ts';
import { JavaHashSet } from './java-hash-set.ts';
import { quotas, type QuotaLookup } from './quotas.ts';
import type { CreateTxn, Txn, TxnHeader } from './txn.ts';
import { addChild, byteLength, initialZnodes, newZnode, statOf, type TreeNode } from './znode.ts';

/** What validating a write needs from a tree: either the current one, or the one after all pending transactions. */
export interface TreeView {
  /** The empty path is another name for the root. */
  find(path: string): ZnodeView | undefined;
  /** In the order in which closing the session deletes them. */
  ephemeralsOf(session: string): JavaHashSet;
  /** Never includes pending transactions. */
  quotaOn(path: string): QuotaLookup;
}

export type ZnodeView = Readonly<
  Pick<TreeNode, 'data' | 'acl' | 'kind' | 'owner' | 'version' | 'aversion' | 'childrenCreated'>
> & { readonly children: { readonly size: number } };

interface Applied {
  changes: ZnodeChange[];
  result: TxnResult;
}

export interface ZnodeChange {
  change: 'created' | 'changed' | 'aclChanged' | 'deleted';
  path: string;
  /** The session that owns it, `0x0` for none. */
  owner: string;
  /** Right after the change; absent for a deletion. */
  content?: Pick<TreeNode, 'data' | 'version'>;
  /** The ACLs decide which watchers may be notified. */
  acl: readonly Acl[];
  parentAcl: readonly Acl[];
}

/** What the reply to a transaction is built from: the state right after it. */
export type TxnResult =
  | { type: 'create'; path: string; stat: Stat }
  | { type: 'setData' | 'setACL'; stat: Stat }
  | { type: 'delete' | 'check' | 'createSession' | 'closeSession' }
  | { type: 'multi'; results: TxnResult[] }
  | { type: 'error'; error: ErrorName | null };

/** The znodes of one server. Source: `DataTree`. */
export class DataTree implements TreeView {
  readonly #znodes = initialZnodes();
  readonly #ephemerals = new Map<string, JavaHashSet>();
  readonly #idle = new Map<string, number>();
  readonly #quotas = quotas((path) => this.find(path));
  #lastZxid: number;

  /** @param firstZxid the start of the epoch, before its first transaction. */
  constructor(firstZxid: number) {
    this.#lastZxid = firstZxid;
  }

  lastZxid(): number {
    return this.#lastZxid;
  }

  find(path: string): TreeNode | undefined {
    return this.#znodes.get(path || rootPath);
  }

  ephemeralsOf(session: string): JavaHashSet {
    return this.#ephemerals.get(session)?.clone() ?? new JavaHashSet();
  }

  ephemerals(): { session: string; paths: string[] }[] {
    const owners = [...this.#ephemerals].filter(([, owned]) => owned.size > 0);
    return owners.map(([session, owned]) => ({ session, paths: owned.keys() }));
  }

  quotaOn(path: string): QuotaLookup {
    return this.#quotas.on(path);
  }

  /** Containers that have lost their last child and childless TTL znodes, each with the time it became idle. */
  idle(): ReadonlyMap<string, number> {
    return this.#idle;
  }

  /** The number of descendants at any depth. */
  countBelow(path: string): number {
    if (path === rootPath) return this.#znodes.size - 1;
    let count = 0;
    for (const candidate of this.#znodes.keys()) if (candidate.startsWith(`${path}/`)) count++;
    return count;
  }

  /** Counts the root twice, as ZooKeeper does, because it stores the root under two names. */
  size(): { znodes: number; dataBytes: number } {
    let dataBytes = 0;
    for (const [path, { data }] of this.#znodes) dataBytes += path.length + byteLength(data);
    return { znodes: this.#znodes.size + 1, dataBytes };
  }

  /** Checks nothing: the transaction must have been validated by `prepare`. */
  apply(header: TxnHeader, txn: Txn): Applied {
    this.#lastZxid = header.zxid;
    switch (txn.type) {
      case 'create':
        return this.#create(header, txn);
      case 'delete':
        return { changes: this.#delete(header, txn.path), result: { type: 'delete' } };
      case 'setData':
      case 'setACL':
        return this.#update(header, txn);
      case 'multi': {
        const parts = txn.parts.map((part) => this.apply(header, part));
        const results = parts.map(({ result }) => result);
        return { changes: parts.flatMap(({ changes }) => changes), result: { type: 'multi', results } };
      }
      case 'closeSession': {
        const changes = txn.paths.flatMap((path) => this.#delete(header, path));
        this.#ephemerals.delete(header.session);
        return { changes, result: { type: 'closeSession' } };
      }
      case 'error':
        return { changes: [], result: { type: 'error', error: txn.error } };
      case 'createSession':
      case 'check':
        return { changes: [], result: { type: txn.type } };
    }
  }

  #create({ zxid, timeMs, session }: TxnHeader, txn: CreateTxn): Applied {
    const { path, kind, acl } = txn;
    const parentPath = parentOf(path) ?? rootPath;
    const parent = this.find(parentPath)!;
    const parentAcl = parent.acl;
    // Once the counter has overflowed to a negative number, ZooKeeper stops updating both it and the pzxid.
    if (txn.parentCversion > parent.childrenCreated) {
      parent.childrenCreated = txn.parentCversion;
      parent.pzxid = zxid;
    }
    addChild(parent, baseName(path));
    this.#idle.delete(parentPath);
    const owner = kind === 'ephemeral' ? session : noSession;
    const znode = newZnode(txn, owner, zxid, timeMs);
    this.#znodes.set(path, znode);
    if (kind === 'ephemeral') {
      const owned = this.#ephemerals.get(session) ?? new JavaHashSet();
      owned.add(path);
      this.#ephemerals.set(session, owned);
    } else if (kind === 'ttl') this.#idle.set(path, timeMs);
    const stat = statOf(znode);
    this.#quotas.created(path, txn.data);
    const change: ZnodeChange = { change: 'created', path, owner, content: contentOf(znode), acl, parentAcl };
    return { changes: [change], result: { type: 'create', path, stat } };
  }

  #delete({ zxid, timeMs }: TxnHeader, path: string): ZnodeChange[] {
    const znode = this.find(path);
    if (!znode) return [];
    const parentPath = parentOf(path) ?? rootPath;
    const parent = this.find(parentPath)!;
    parent.children.delete(baseName(path));
    parent.pzxid = Math.max(parent.pzxid, zxid);
    const isRemovable = parent.kind === 'ttl' || (parent.kind === 'container' && parent.childrenCreated > 0);
    if (parent.children.size === 0 && isRemovable) this.#idle.set(parentPath, timeMs);
    this.#znodes.delete(path);
    this.#idle.delete(path);
    this.#ephemerals.get(znode.owner)?.delete(path);
    this.#quotas.deleted(path, znode.data);
    return [{ change: 'deleted', path, owner: znode.owner, acl: znode.acl, parentAcl: parent.acl }];
  }

  #update({ zxid, timeMs }: TxnHeader, txn: Extract<Txn, { type: 'setData' | 'setACL' }>): Applied {
    const { type, path } = txn;
    const znode = this.find(path)!;
    const { owner, acl, data } = znode;
    if (txn.type === 'setData') {
      znode.data = txn.data;
      znode.version = txn.version;
      znode.mzxid = zxid;
      znode.mtimeMs = timeMs;
    } else {
      znode.acl = txn.acl;
      znode.aversion = txn.version;
    }
    const stat = statOf(znode);
    if (txn.type === 'setData') this.#quotas.changed(path, data, txn.data);
    const change = type === 'setData' ? 'changed' : 'aclChanged';
    return {
      changes: [{ change, path, owner, content: contentOf(znode), acl, parentAcl: acl }],
      result: { type, stat },
    };
  }
}

/** A copy, because a multi may change the same znode again. */
function contentOf({ data, version }: TreeNode): Pick<TreeNode, 'data' | 'version'> {
  return { data, version };
}
