import { noSession } from '../../../zk/messages.ts';
import { parentOf } from '../../../zk/paths.ts';
import type { TreeView, ZnodeView } from '../tree/data-tree.ts';
import type { CreateTxn, Txn } from '../tree/txn.ts';

/**
 * The tree as it will be once all pending transactions are applied. The later operations of a multi are validated
 * against it, and so are requests that reach the leader while earlier ones wait for a quorum.
 *
 * It has ZooKeeper's quirks: a pending ACL change isn't visible, a pending session close doesn't lower the child count
 * of its ephemerals' parents, and changes to the root as a parent ('') aren't visible under '/'.
 *
 * Source: `ZooKeeperServer.outstandingChanges`, `PrepRequestProcessor.addChangeRecord`.
 */
export interface OutstandingChanges extends TreeView {
  /** @param session the session that sent the request. */
  add(zxid: number, session: string, txn: Txn): void;
  /** Drops the changes up to this zxid, which have been applied. */
  settle(zxid: number): void;
}

interface ChangeRecord {
  zxid: number;
  path: string;
  /** Undefined for a delete. */
  znode: ZnodeView | undefined;
}

export function outstandingChanges(tree: TreeView): OutstandingChanges {
  let records: ChangeRecord[] = [];
  let settled = 0;
  const latest = new Map<string, ChangeRecord>();

  function find(path: string): ZnodeView | undefined {
    const record = latest.get(path);
    return record ? record.znode : tree.find(path);
  }

  function note(zxid: number, path: string, znode: ZnodeView | undefined): void {
    const record = { zxid, path, znode };
    records.push(record);
    latest.set(path, record);
  }

  /** Updates some fields of a znode that is already known. */
  function amend(zxid: number, path: string, change: (before: ZnodeView) => Partial<ZnodeView>): void {
    const before = find(path);
    if (before) note(zxid, path, { ...viewOf(before), ...change(before) });
  }

  function add(zxid: number, session: string, txn: Txn): void {
    switch (txn.type) {
      case 'create':
        amend(zxid, parentKey(txn.path), ({ children: { size } }) => ({
          childrenCreated: txn.parentCversion,
          children: { size: size + 1 },
        }));
        return note(zxid, txn.path, pendingZnode(txn, session));
      case 'delete':
        amend(zxid, parentKey(txn.path), ({ children: { size } }) => ({ children: { size: size - 1 } }));
        return note(zxid, txn.path, undefined);
      case 'setData':
        return amend(zxid, txn.path, () => ({ data: txn.data, version: txn.version }));
      case 'setACL':
        return amend(zxid, txn.path, () => ({ aversion: txn.version }));
      case 'multi':
        for (const part of txn.parts) add(zxid, session, part);
        return;
      case 'closeSession':
        for (const path of txn.paths) note(zxid, path, undefined);
        return;
      case 'createSession':
      case 'check':
      case 'error':
        return;
    }
  }

  return {
    find,
    add,
    settle(zxid) {
      for (let next = records[settled]; next && next.zxid <= zxid; next = records[++settled])
        if (latest.get(next.path) === next) latest.delete(next.path);
      if (2 * settled < records.length) return;
      records = records.slice(settled);
      settled = 0;
    },
    ephemeralsOf(session) {
      const paths = tree.ephemeralsOf(session);
      for (const { path, znode } of records.slice(settled)) {
        if (znode === undefined) paths.delete(path);
        else if (znode.kind === 'ephemeral' && znode.owner === session) paths.add(path);
      }
      return paths;
    },
    quotaOn: (path) => tree.quotaOn(path),
  };
}

/** The parent's path as ZooKeeper derives it, which is empty for the root. */
function parentKey(path: string): string {
  const parent = parentOf(path) ?? '';
  return parent === '/' ? '' : parent;
}

function viewOf({ data, acl, kind, owner, version, aversion, childrenCreated, children }: ZnodeView): ZnodeView {
  return { data, acl, kind, owner, version, aversion, childrenCreated, children: { size: children.size } };
}

function pendingZnode({ data, acl, kind }: CreateTxn, session: string): ZnodeView {
  const owner = kind === 'ephemeral' ? session : noSession;
  return { data, acl, kind, owner, version: 0, aversion: 0, childrenCreated: 0, children: { size: 0 } };
}
