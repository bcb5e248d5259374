import { openAcl } from '../../zk/acl.ts';
import type { ErrorName } from '../../zk/errors.ts';
import type { CreateMode, MultiOp, Request } from '../../zk/messages.ts';
import { validatePath } from '../../zk/paths.ts';
import { opCodes } from '../../zk/wire-codes.ts';
import { keptAcl, permission, permits } from '../tree/access.ts';
import type { TreeView } from '../tree/view.ts';
import type { PartTxn, WriteTxn } from '../tree/txn.ts';
import { isVersion, type PrepareContext, preparePart, errorResult } from './prepare-part.ts';
import { outstandingChanges } from './outstanding-changes.ts';

/** A request that goes through the leader and uses up a zxid, whatever comes of it. */
export type WriteRequest =
  | MultiOp
  | SetAcl
  | Extract<Request, { op: 'multi' | 'reconfig' }>
  /** One that could not be read. */
  | Extract<Request, { op: 'unreadable' }>
  /** Not a client's: containers and znodes with a time to live are removed by the leader itself. */
  | { op: 'deleteContainer'; path: string };

type SetAcl = Extract<Request, { op: 'setACL' }>;

/**
 * Makes a write into the transaction that carries it out, or into the error that says why not; the order of the
 * checks is what decides which of several errors a client gets to see.
 *
 * @param tree as it will be when all that comes before has been applied: see `outstandingChanges`.
 *
 * Source: `PrepRequestProcessor.pRequest2Txn`.
 */
export function prepare(request: WriteRequest, tree: TreeView, context: PrepareContext): WriteTxn {
  switch (request.op) {
    case 'setACL':
      return prepareSetAcl(request, tree, context);
    case 'multi':
      return prepareMulti(request.ops, tree, context);
    case 'reconfig':
      // No server here can change its ensemble, which is what a standalone one says.
      return errorResult(context.rules.reconfigEnabled ? 'Unimplemented' : 'ReconfigDisabled');
    case 'deleteContainer':
      return prepareDeleteContainer(request.path, tree);
    case 'unreadable':
      return errorResult(errorOf(request, context));
    default:
      return preparePart(request, tree, context);
  }
}

const validatePathFirst: readonly number[] = [opCodes.setData, opCodes.setACL, opCodes.check];

/** Java may look at other fields of a request before it trips over a null path, or find that null is no valid path. */
function errorOf({ code, hasNull }: Extract<Request, { op: 'unreadable' }>, { rules }: PrepareContext): ErrorName {
  // ZooKeeper reads a client's deleteContainer in a way that finds a path with zeros in it.
  if (code === 20) return 'BadArguments';
  if (!hasNull) return 'MarshallingError';
  if (code === opCodes.createTTL && !rules.extendedTypesEnabled) return 'Unimplemented';
  return validatePathFirst.includes(code) ? 'BadArguments' : 'MarshallingError';
}

function prepareSetAcl(
  { path, acl = [...openAcl], version }: SetAcl,
  tree: TreeView,
  { auth }: PrepareContext,
): WriteTxn {
  if (validatePath(path) !== undefined) return errorResult('BadArguments');
  const kept = keptAcl(acl, auth);
  if (typeof kept === 'string') return errorResult(kept);
  const znode = tree.find(path);
  if (!znode) return errorResult('NoNode');
  if (!permits(znode.acl, permission.admin, auth)) return errorResult('NoAuth');
  if (!isVersion(version, znode.aversion)) return errorResult('BadVersion');
  return { type: 'setACL', path, acl: kept, version: (znode.aversion + 1) | 0 };
}

function prepareDeleteContainer(path: string, tree: TreeView): PartTxn {
  const znode = tree.find(path);
  if (!znode) return errorResult('NoNode');
  if (znode.children.size > 0) return errorResult('NotEmpty');
  return znode.kind === 'ephemeral' ? errorResult('BadVersion') : { type: 'delete', path };
}

/**
 * Each operation meets the tree as those before it leave it. When one cannot be done, none is.
 *
 * Source: `PrepRequestProcessor.pRequestHelper`, `DataTree.processTxn`, `Op.create`.
 */
function prepareMulti(ops: readonly MultiOp[], tree: TreeView, context: PrepareContext): WriteTxn {
  const ahead = outstandingChanges(tree);
  const parts: PartTxn[] = [];
  for (const op of ops) {
    // As a part of a multi, such a create trips ZooKeeper up.
    if ((op.op === 'create' || op.op === 'create2') && isTtlMode(op.mode)) return errorResult('MarshallingError');
    const part = preparePart(asPart(op), ahead, context);
    // Java does not catch this one part by part.
    if (part.type === 'error' && part.error === 'MarshallingError') return part;
    if (part.type === 'error') return failed(parts.length, part, ops.length);
    parts.push(part);
    ahead.add(0, context.session, part);
  }
  return { type: 'multi', parts };
}

/** In a multi, a create is what its flags say, whatever it came as. */
function asPart(op: MultiOp): MultiOp {
  if (op.op === 'createTTL') return isTtlMode(op.mode) ? op : { ...op, op: 'create' };
  if (op.op !== 'create' && op.op !== 'create2') return op;
  const { asContainer, ...plain } = op;
  return asContainer || op.mode === 4 ? { ...plain, mode: op.mode === 4 ? 'container' : op.mode } : op;
}

function isTtlMode(mode: CreateMode): boolean {
  return mode === 'persistentWithTtl' || mode === 'persistentSequentialWithTtl';
}

function failed(before: number, why: PartTxn, count: number): WriteTxn {
  const parts = Array.from({ length: count }, (_, at): PartTxn => {
    if (at === before) return why;
    return { type: 'error', error: at < before ? null : 'RuntimeInconsistency' };
  });
  return { type: 'multi', parts };
}
