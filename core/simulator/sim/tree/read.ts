import type { ErrorName } from '../../../zk/errors.ts';
import type { MultiResult, ReadOp, ReplyBody, Request } from '../../../zk/messages.ts';
import { accessible, maskedAcl, permission, permits } from './access.ts';
import { clientInfo, type AuthInfo } from './auth-infos.ts';
import type { DataTree } from './data-tree.ts';
import type { SetWatch } from './watches.ts';
import { statOf } from './znode.ts';

/** Reads of the tree. Requests that only concern watches are handled by the replica. */
export type PlainRead =
  | ReadOp
  | Extract<Request, { op: 'exists' | 'getChildren2' | 'multiRead' }>
  | Extract<Request, { op: 'getACL' | 'getAllChildrenNumber' | 'getEphemerals' | 'sync' | 'whoAmI' }>;

/** The client that reads, and how to set a watch for it. */
export interface ReadContext {
  session: string;
  auth: readonly AuthInfo[];
  setWatch: SetWatch;
}

/** Source: `FinalRequestProcessor.processRequest`. */
export function executeRead(request: PlainRead, tree: DataTree, reader: ReadContext): ReplyBody | ErrorName {
  switch (request.op) {
    case 'exists': {
      const { op, path, watch } = request;
      if (path.includes('\0')) return 'BadArguments';
      // The only read that can set a watch on a missing znode.
      if (watch) reader.setWatch('data', path);
      const znode = tree.find(path);
      return znode ? { op, stat: statOf(znode) } : 'NoNode';
    }
    case 'getData':
    case 'getChildren':
      return readOne(request, tree, reader);
    case 'getChildren2': {
      const { op, path, watch } = request;
      const znode = accessible(tree.find(path), permission.read, reader.auth);
      if (typeof znode === 'string') return znode;
      if (watch) reader.setWatch('children', path);
      return { op, children: znode.children.listed(), stat: statOf(znode) };
    }
    case 'getACL':
      return readAcl(request.path, tree, reader);
    case 'getAllChildrenNumber': {
      const znode = accessible(tree.find(request.path), permission.read, reader.auth);
      return typeof znode === 'string' ? znode : { op: request.op, count: tree.countBelow(request.path) };
    }
    case 'getEphemerals':
      return { op: request.op, ephemerals: ephemeralsUnder(request.prefix, tree, reader.session) };
    case 'multiRead':
      return { op: request.op, results: request.ops.map((op) => readPart(op, tree, reader)) };
    case 'sync':
      return { op: request.op, path: request.path };
    case 'whoAmI':
      return { op: request.op, clients: reader.auth.map(clientInfo) };
  }
}

function readOne({ op, path, watch }: ReadOp, tree: DataTree, reader: ReadContext) {
  const znode = accessible(tree.find(path), permission.read, reader.auth);
  if (typeof znode === 'string') return znode;
  if (watch) reader.setWatch(op === 'getData' ? 'data' : 'children', path);
  return op === 'getData' ? { op, data: znode.data, stat: statOf(znode) } : { op, children: znode.children.listed() };
}

/** In a multiRead, each operation succeeds or fails by itself, and sets no watch. */
function readPart(op: ReadOp, tree: DataTree, reader: ReadContext): MultiResult {
  const outcome = readOne({ ...op, watch: false }, tree, reader);
  return typeof outcome === 'string' ? { op: 'error', error: outcome } : outcome;
}

function readAcl(path: string, tree: DataTree, { auth }: ReadContext): ReplyBody | ErrorName {
  const znode = accessible(tree.find(path), permission.read | permission.admin, auth);
  if (typeof znode === 'string') return znode;
  const acl = permits(znode.acl, permission.admin, auth) ? [...znode.acl] : maskedAcl(znode.acl);
  return { op: 'getACL', acl, stat: statOf(znode) };
}

function ephemeralsUnder(prefix: string, tree: DataTree, session: string): string[] {
  const paths = tree.ephemeralsOf(session).keys();
  // Java's `trim` treats every character up to U+0020 as blank.
  const trimmed = prefix.replace(/^[\0- ]+|[\0- ]+$/g, '');
  return trimmed === '' || trimmed === '/' ? paths : paths.filter((path) => path.startsWith(prefix));
}
