import { openAcl } from '../../../zk/acl.ts';
import type { ErrorName } from '../../../zk/errors.ts';
import type { CreateMode, MultiOp, Request } from '../../../zk/messages.ts';
import { validatePath } from '../../../zk/paths.ts';
import { deleteContainerCode, opCodes } from '../../../zk/wire-codes.ts';
import { accessible, resolveAcl, permission } from '../tree/access.ts';
import type { TreeView } from '../tree/data-tree.ts';
import type { PartTxn, WriteTxn, ZnodeKind } from '../tree/txn.ts';
import { outstandingChanges } from './outstanding-changes.ts';
import { quotaError } from '../tree/quotas.ts';
import { byteLength } from '../tree/znode.ts';
import type { AuthInfo } from '../tree/auth-infos.ts';

/** The ZooKeeper system properties of the same names. */
export interface TreeRules {
  /** Whether TTL znodes are allowed. */
  extendedTypesEnabled: boolean;
  /** Whether hard quota limits are enforced. */
  enforceQuota: boolean;
  /** Only changes the error that a reconfig gets. */
  reconfigEnabled: boolean;
  /** `znode.container.checkIntervalMs`: how often to check for containers and TTL znodes to remove. */
  containerCheckIntervalMs: number;
}

export const defaultRules: TreeRules = {
  extendedTypesEnabled: false,
  enforceQuota: false,
  reconfigEnabled: false,
  containerCheckIntervalMs: 60_000,
};

interface PrepareContext {
  session: string;
  /** The connection's authenticated identities at the time of the request. */
  auth: readonly AuthInfo[];
  rules: TreeRules;
}

/** A request that goes through the leader and uses up a zxid, even if it fails. */
export type WriteRequest =
  | MultiOp
  | Extract<Request, { op: 'setACL' | 'multi' | 'reconfig' | 'unreadable' }>
  /** Sent by the leader itself, to remove containers and TTL znodes. */
  | { op: 'deleteContainer'; path: string };

type RequestOf<Op> = Extract<Request, { op: Op }>;

/**
 * Turns a write into a transaction, or into an error. The order of the checks decides which error a client sees when
 * several apply.
 *
 * @param tree the tree after all earlier transactions: see `outstandingChanges`.
 *
 * Source: `PrepRequestProcessor.pRequest2Txn`.
 */
export function prepare(request: WriteRequest, tree: TreeView, context: PrepareContext): WriteTxn {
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
    case 'setACL':
      return prepareSetAcl(request, tree, context);
    case 'multi':
      return prepareMulti(request.ops, tree, context);
    case 'reconfig':
      // Limitation: the ensemble can't be reconfigured, so every server answers like a standalone one.
      return errorResult(context.rules.reconfigEnabled ? 'Unimplemented' : 'ReconfigDisabled');
    case 'deleteContainer':
      return prepareDeleteContainer(request.path, tree);
    case 'unreadable':
      return errorResult(errorOf(request, context));
  }
}

const validatePathFirst: readonly number[] = [opCodes.setData, opCodes.setACL, opCodes.check];

/** Depending on the op, a null path makes Java fail validation or throw, possibly after it has checked other fields. */
function errorOf({ code, hasNull }: RequestOf<'unreadable'>, { rules }: PrepareContext): ErrorName {
  // ZooKeeper misparses a client's deleteContainer, and finds NUL characters in the path.
  if (code === deleteContainerCode) return 'BadArguments';
  if (!hasNull) return 'MarshallingError';
  if (code === opCodes.createTTL && !rules.extendedTypesEnabled) return 'Unimplemented';
  return validatePathFirst.includes(code) ? 'BadArguments' : 'MarshallingError';
}

function prepareSetAcl(request: RequestOf<'setACL'>, tree: TreeView, { auth }: PrepareContext): WriteTxn {
  const { path, acl = openAcl, version } = request;
  if (validatePath(path) !== undefined) return errorResult('BadArguments');
  const storedAcl = resolveAcl(acl, auth);
  if (typeof storedAcl === 'string') return errorResult(storedAcl);
  const znode = accessible(tree.find(path), permission.admin, auth);
  if (typeof znode === 'string') return errorResult(znode);
  if (!isVersion(version, znode.aversion)) return errorResult('BadVersion');
  return { type: 'setACL', path, acl: storedAcl, version: (znode.aversion + 1) | 0 };
}

function prepareDeleteContainer(path: string, tree: TreeView): PartTxn {
  const znode = tree.find(path);
  if (!znode) return errorResult('NoNode');
  if (znode.children.size > 0) return errorResult('NotEmpty');
  return znode.kind === 'ephemeral' ? errorResult('BadVersion') : { type: 'delete', path };
}

/**
 * Each operation sees the changes of those before it. If one fails, none is applied.
 *
 * Source: `PrepRequestProcessor.pRequestHelper`, `DataTree.processTxn`, `Op.create`.
 */
function prepareMulti(ops: readonly MultiOp[], tree: TreeView, context: PrepareContext): WriteTxn {
  const futureTree = outstandingChanges(tree);
  const parts: PartTxn[] = [];
  for (const op of ops) {
    // ZooKeeper throws on such a create inside a multi.
    if ((op.op === 'create' || op.op === 'create2') && isTtlMode(op.mode)) return errorResult('MarshallingError');
    const part = prepare(asPart(op), futureTree, context) as PartTxn;
    // Java doesn't catch this per operation, so the whole request fails.
    if (part.type === 'error' && part.error === 'MarshallingError') return part;
    if (part.type === 'error') return failedMulti(parts.length, part, ops.length);
    parts.push(part);
    futureTree.add(0, context.session, part);
  }
  return { type: 'multi', parts };
}

/** In a multi, the flags decide the kind of create, whatever its op code. */
function asPart(op: MultiOp): MultiOp {
  if (op.op === 'createTTL') return isTtlMode(op.mode) ? op : { ...op, op: 'create' };
  if (op.op !== 'create' && op.op !== 'create2') return op;
  const { asContainer, ...plain } = op;
  return asContainer || op.mode === 4 ? { ...plain, mode: op.mode === 4 ? 'container' : op.mode } : op;
}

export function isTtlMode(mode: CreateMode): boolean {
  return mode === 'persistentWithTtl' || mode === 'persistentSequentialWithTtl';
}

function failedMulti(failedAt: number, error: PartTxn, count: number): WriteTxn {
  const parts = Array.from({ length: count }, (_, at): PartTxn => {
    if (at === failedAt) return error;
    return { type: 'error', error: at < failedAt ? null : 'RuntimeInconsistency' };
  });
  return { type: 'multi', parts };
}

type PathAndVersion = RequestOf<'delete' | 'check'>;

/** Source: `DataTree.isSpecialPath`. */
const specialPaths = ['/', '/zookeeper', '/zookeeper/quota', '/zookeeper/config'];

function prepareDelete({ path, version }: PathAndVersion, tree: TreeView, { auth }: PrepareContext): PartTxn {
  const slash = path.lastIndexOf('/');
  if (slash === -1 || path.includes('\0') || specialPaths.includes(path)) return errorResult('BadArguments');
  const parent = accessible(tree.find(path.slice(0, slash)), permission.delete, auth);
  if (typeof parent === 'string') return errorResult(parent);
  const znode = tree.find(path);
  if (!znode) return errorResult('NoNode');
  if (!isVersion(version, znode.version)) return errorResult('BadVersion');
  if (znode.children.size > 0) return errorResult('NotEmpty');
  return { type: 'delete', path };
}

function prepareSetData(request: RequestOf<'setData'>, tree: TreeView, { auth, rules }: PrepareContext): PartTxn {
  const { path, data, version } = request;
  if (validatePath(path) !== undefined) return errorResult('BadArguments');
  const znode = accessible(tree.find(path), permission.write, auth);
  if (typeof znode === 'string') return errorResult(znode);
  const addedBytes = byteLength(data) - byteLength(znode.data);
  const tooMuch = rules.enforceQuota && quotaError(tree.quotaOn(path), 0, addedBytes);
  if (tooMuch) return errorResult(tooMuch);
  if (!isVersion(version, znode.version)) return errorResult('BadVersion');
  return { type: 'setData', path, data, version: (znode.version + 1) | 0 };
}

function prepareCheck({ path, version }: PathAndVersion, tree: TreeView, { auth }: PrepareContext): PartTxn {
  if (validatePath(path) !== undefined) return errorResult('BadArguments');
  const znode = accessible(tree.find(path), permission.read, auth);
  if (typeof znode === 'string') return errorResult(znode);
  if (!isVersion(version, znode.version)) return errorResult('BadVersion');
  return { type: 'check', path, version: (znode.version + 1) | 0 };
}

type CreateRequest = RequestOf<'create' | 'create2' | 'createTTL'>;

const modes = {
  persistent: { kind: 'persistent', sequential: false },
  persistentSequential: { kind: 'persistent', sequential: true },
  ephemeral: { kind: 'ephemeral', sequential: false },
  ephemeralSequential: { kind: 'ephemeral', sequential: true },
  container: { kind: 'container', sequential: false },
  persistentWithTtl: { kind: 'ttl', sequential: false },
  persistentSequentialWithTtl: { kind: 'ttl', sequential: true },
  /** The container flag, sent with an op other than createContainer. */
  4: { kind: 'persistent', sequential: false },
} as const satisfies Record<string, { kind: ZnodeKind; sequential: boolean }>;

/** Source: `EphemeralType.TTL`, which has 40 bits for it. */
const longestTtlMs = 2 ** 40 - 1;

/** Source: `PrepRequestProcessor.pRequest2TxnCreate`. */
function prepareCreate(request: CreateRequest, tree: TreeView, { rules, auth }: PrepareContext): PartTxn {
  if (!Object.hasOwn(modes, request.mode)) return errorResult('BadArguments');
  const mode = modes[request.mode as keyof typeof modes];
  if (mode.kind === 'ttl' && !rules.extendedTypesEnabled) return errorResult('Unimplemented');
  const ttlMs = request.op === 'createTTL' ? request.ttlMs : -1;
  if (mode.kind === 'ttl' ? !isTtl(ttlMs) : ttlMs >= 0) return errorResult('BadArguments');
  const slash = request.path.lastIndexOf('/');
  if (slash === -1 || request.path.includes('\0')) return errorResult('BadArguments');
  const acl = resolveAcl(request.acl ?? openAcl, auth);
  if (typeof acl === 'string') return errorResult(acl);
  const parent = accessible(tree.find(request.path.slice(0, slash)), permission.create, auth);
  if (typeof parent === 'string') return errorResult(parent);
  const path = mode.sequential ? request.path + sequenceSuffix(parent.childrenCreated) : request.path;
  if (validatePath(path) !== undefined) return errorResult('BadArguments');
  if (tree.find(path)) return errorResult('NodeExists');
  if (parent.kind === 'ephemeral') return errorResult('NoChildrenForEphemerals');
  const tooMuch = rules.enforceQuota && quotaError(tree.quotaOn(path), 1, byteLength(request.data));
  if (tooMuch) return errorResult(tooMuch);
  // A real server would create it and then crash.
  if (request.op === 'createTTL' && mode.kind !== 'ttl') return errorResult('BadArguments');
  const kind = 'asContainer' in request && request.asContainer ? 'container' : mode.kind;
  const parentCversion = (parent.childrenCreated + 1) | 0;
  return { type: 'create', path, data: request.data, acl, kind, ttlMs: Math.max(ttlMs, 0), parentCversion };
}

function isTtl(ttlMs: number): boolean {
  return ttlMs > 0 && ttlMs <= longestTtlMs;
}

/** Ten characters, including the sign. Source: `String.format("%010d")`. */
function sequenceSuffix(count: number): string {
  return count < 0 ? `-${String(-count).padStart(9, '0')}` : String(count).padStart(10, '0');
}

function errorResult(error: ErrorName): { type: 'error'; error: ErrorName } {
  return { type: 'error', error };
}

/** @param expected -1 for any. Source: `PrepRequestProcessor.checkAndIncVersion`. */
function isVersion(expected: number, current: number): boolean {
  return expected === -1 || expected === current;
}
