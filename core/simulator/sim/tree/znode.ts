import { openAcl } from '../../../zk/acl.ts';
import { noSession, type Acl, type Stat } from '../../../zk/messages.ts';
import { baseName, parentOf, rootPath } from '../../../zk/paths.ts';
import { JavaHashSet } from './java-hash-set.ts';
import type { CreateTxn } from './txn.ts';

type ZnodeContent = Pick<CreateTxn, 'data' | 'acl' | 'kind' | 'ttlMs'>;

export interface TreeNode extends ZnodeContent {
  /** The session of an ephemeral, `0x0` for any other. */
  owner: string;
  czxid: number;
  mzxid: number;
  pzxid: number;
  ctimeMs: number;
  mtimeMs: number;
  version: number;
  aversion: number;
  /** How many children it has ever had. Only sequence numbers show it; `Stat.cversion` is a different number. */
  childrenCreated: number;
  children: JavaHashSet;
}

/** Only an administrator may change the configuration. Source: `DataTree.addConfigNode`. */
const readOnlyAcl: readonly Acl[] = [{ perms: 1, scheme: 'world', id: 'anyone' }];

/** Shared by all znodes that never had a child. */
const childless = new JavaHashSet();

export function newZnode(content: ZnodeContent, owner: string, zxid: number, timeMs: number): TreeNode {
  const { data, acl, kind, ttlMs } = content;
  return {
    data,
    acl,
    kind,
    owner,
    ttlMs,
    czxid: zxid,
    mzxid: zxid,
    pzxid: zxid,
    ctimeMs: timeMs,
    mtimeMs: timeMs,
    version: 0,
    aversion: 0,
    childrenCreated: 0,
    children: childless,
  };
}

export function addChild(parent: TreeNode, name: string): void {
  // Half of the default capacity. Source: `DataNode.addChild`.
  if (parent.children === childless) parent.children = new JavaHashSet(8);
  parent.children.add(name);
}

export function statOf(znode: TreeNode): Stat {
  return {
    czxid: znode.czxid,
    mzxid: znode.mzxid,
    ctimeMs: znode.ctimeMs,
    mtimeMs: znode.mtimeMs,
    version: znode.version,
    // Creations plus deletions of children. Source: `DataNode.copyStat`.
    cversion: (2 * znode.childrenCreated - znode.children.size) | 0,
    aversion: znode.aversion,
    ephemeralOwner: znode.owner,
    dataLength: byteLength(znode.data),
    numChildren: znode.children.size,
    pzxid: znode.pzxid,
  };
}

/** The decoded length of base64 text. */
export function byteLength(base64: string | null): number {
  if (base64 === null) return 0;
  const padding = base64.endsWith('==') ? 2 : base64.endsWith('=') ? 1 : 0;
  return (base64.length / 4) * 3 - padding;
}

/** The znodes that every server starts with. No transaction created them. */
export function initialZnodes(): Map<string, TreeNode> {
  const open: ZnodeContent = { data: '', acl: openAcl, kind: 'persistent', ttlMs: 0 };
  const paths = [rootPath, '/zookeeper', '/zookeeper/quota', '/zookeeper/config'];
  const znodes = new Map(paths.map((path) => [path, newZnode(open, noSession, 0, 0)]));
  for (const path of paths.slice(1)) addChild(znodes.get(parentOf(path) ?? rootPath)!, baseName(path));
  znodes.set('/zookeeper/config', { ...newZnode({ ...open, acl: readOnlyAcl }, noSession, 0, 0), aversion: -1 });
  return znodes;
}
