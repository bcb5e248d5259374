import type { MultiOp } from '../../zk/messages.ts';
import { validatePath } from '../../zk/paths.ts';
import { keptAcl, permission, permits } from '../tree/access.ts';
import { quotaError } from '../tree/quota-check.ts';
import type { TreeView } from '../tree/view.ts';
import type { PartTxn, ZnodeKind } from '../tree/txn.ts';
import { byteLength } from '../tree/znode.ts';
import { openAcl } from '../../zk/acl.ts';
import type { ErrorName } from '../../zk/errors.ts';
import type { AuthInfo } from '../tree/auth-infos.ts';
import type { TreeRules } from '../tree/rules.ts';

type Versioned<Name extends MultiOp['op']> = Extract<MultiOp, { op: Name; version: number }>;

/** Source: `DataTree.isSpecialPath`. */
const ownPaths = ['/', '/zookeeper', '/zookeeper/quota', '/zookeeper/config'];

/** A write that can stand alone as well as in a multi. Source: `PrepRequestProcessor.pRequest2Txn`. */
export function preparePart(request: MultiOp, tree: TreeView, context: PrepareContext): PartTxn {
  switch (request.op) {
    case 'create':
    case 'create2':
    case 'createTTL':
      return prepareCreate(request, tree, context);
    case 'delete':
      return prepareDelete(request, tree, context);
    case 'setData':
      return prepareSetData(request, tree, context);
    case 'check':
      return prepareCheck(request, tree, context);
  }
}

function prepareDelete(
  { path, version }: Versioned<'delete' | 'check'>,
  tree: TreeView,
  { auth }: PrepareContext,
): PartTxn {
  const slash = path.lastIndexOf('/');
  if (slash === -1 || path.includes('\0') || ownPaths.includes(path)) return errorResult('BadArguments');
  const parent = tree.find(path.slice(0, slash));
  if (!parent) return errorResult('NoNode');
  if (!permits(parent.acl, permission.delete, auth)) return errorResult('NoAuth');
  const znode = tree.find(path);
  if (!znode) return errorResult('NoNode');
  if (!isVersion(version, znode.version)) return errorResult('BadVersion');
  if (znode.children.size > 0) return errorResult('NotEmpty');
  return { type: 'delete', path };
}

function prepareSetData(request: Versioned<'setData'>, tree: TreeView, { auth, rules }: PrepareContext): PartTxn {
  const { path, data, version } = request;
  if (validatePath(path) !== undefined) return errorResult('BadArguments');
  const znode = tree.find(path);
  if (!znode) return errorResult('NoNode');
  if (!permits(znode.acl, permission.write, auth)) return errorResult('NoAuth');
  const more = byteLength(data) - byteLength(znode.data);
  const tooMuch = rules.enforceQuota && quotaError(tree, path, 0, more);
  if (tooMuch) return errorResult(tooMuch);
  if (!isVersion(version, znode.version)) return errorResult('BadVersion');
  return { type: 'setData', path, data, version: (znode.version + 1) | 0 };
}

function prepareCheck(
  { path, version }: Versioned<'delete' | 'check'>,
  tree: TreeView,
  { auth }: PrepareContext,
): PartTxn {
  if (validatePath(path) !== undefined) return errorResult('BadArguments');
  const znode = tree.find(path);
  if (!znode) return errorResult('NoNode');
  if (!permits(znode.acl, permission.read, auth)) return errorResult('NoAuth');
  if (!isVersion(version, znode.version)) return errorResult('BadVersion');
  return { type: 'check', path, version: (znode.version + 1) | 0 };
}

type CreateRequest = Extract<MultiOp, { op: 'create' | 'create2' | 'createTTL' }>;

interface Mode {
  kind: ZnodeKind;
  sequential: boolean;
}

const modes = {
  persistent: { kind: 'persistent', sequential: false },
  persistentSequential: { kind: 'persistent', sequential: true },
  ephemeral: { kind: 'ephemeral', sequential: false },
  ephemeralSequential: { kind: 'ephemeral', sequential: true },
  container: { kind: 'container', sequential: false },
  persistentWithTtl: { kind: 'ttl', sequential: false },
  persistentSequentialWithTtl: { kind: 'ttl', sequential: true },
  /** The flags of a container under another op than its own. */
  4: { kind: 'persistent', sequential: false },
} as const satisfies Record<string, Mode>;

/** Source: `EphemeralType.TTL`, which has 40 bits for it. */
const longestTtlMs = 2 ** 40 - 1;

/** Source: `PrepRequestProcessor.pRequest2TxnCreate`. */
function prepareCreate(request: CreateRequest, tree: TreeView, context: PrepareContext): PartTxn {
  const { rules, auth } = context;
  if (!Object.hasOwn(modes, request.mode)) return errorResult('BadArguments');
  const mode = modes[request.mode as keyof typeof modes];
  if (mode.kind === 'ttl' && !rules.extendedTypesEnabled) return errorResult('Unimplemented');
  const ttlMs = request.op === 'createTTL' ? request.ttlMs : -1;
  if (mode.kind === 'ttl' ? !isTtl(ttlMs) : ttlMs >= 0) return errorResult('BadArguments');
  const slash = request.path.lastIndexOf('/');
  if (slash === -1 || request.path.includes('\0')) return errorResult('BadArguments');
  const acl = keptAcl(request.acl ?? openAcl, auth);
  if (typeof acl === 'string') return errorResult(acl);
  const parent = tree.find(request.path.slice(0, slash));
  if (!parent) return errorResult('NoNode');
  if (!permits(parent.acl, permission.create, auth)) return errorResult('NoAuth');
  const path = mode.sequential ? request.path + sequenceSuffix(parent.childrenCreated) : request.path;
  if (validatePath(path) !== undefined) return errorResult('BadArguments');
  if (tree.find(path)) return errorResult('NodeExists');
  if (parent.kind === 'ephemeral') return errorResult('NoChildrenForEphemerals');
  const tooMuch = rules.enforceQuota && quotaError(tree, path, 1, byteLength(request.data));
  if (tooMuch) return errorResult(tooMuch);
  // A real server would make it, and end.
  if (request.op === 'createTTL' && mode.kind !== 'ttl') return errorResult('BadArguments');
  const kind = 'asContainer' in request && request.asContainer ? 'container' : mode.kind;
  const parentCversion = (parent.childrenCreated + 1) | 0;
  return { type: 'create', path, data: request.data, acl, kind, ttlMs: Math.max(ttlMs, 0), parentCversion };
}

function isTtl(ttlMs: number): boolean {
  return ttlMs > 0 && ttlMs <= longestTtlMs;
}

/** Source: `String.format("%010d")`: ten places, the sign being one of them. */
function sequenceSuffix(count: number): string {
  return count < 0 ? `-${String(-count).padStart(9, '0')}` : String(count).padStart(10, '0');
}

export interface PrepareContext {
  session: string;
  /** The connection's authenticated identities at the time of the request. */
  auth: readonly AuthInfo[];
  rules: TreeRules;
}

export function errorResult(error: ErrorName): { type: 'error'; error: ErrorName } {
  return { type: 'error', error };
}

/** @param expected -1 for any. Source: `PrepRequestProcessor.checkAndIncVersion`. */
export function isVersion(expected: number, current: number): boolean {
  return expected === -1 || expected === current;
}
