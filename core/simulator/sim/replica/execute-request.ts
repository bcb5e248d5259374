import type { ErrorName } from '../../../zk/errors.ts';
import type { MultiResult, Op, ReplyBody, Request } from '../../../zk/messages.ts';
import { createContainerCode, createFlags, deleteContainerCode, opCodes, wordFor } from '../../../zk/wire-codes.ts';
import type { AuthInfos } from '../tree/auth-infos.ts';
import type { TxnResult } from '../tree/data-tree.ts';
import { isTtlMode, type WriteRequest } from '../changes/prepare.ts';
import type { WatchOwner } from '../tree/watches.ts';
import type { Effect, ReadRequest, Replica } from './replica.ts';

/** The body of a reply, an error, or undefined for a request that gets no reply. */
export type RequestResult = ReplyBody | ErrorName | undefined;

/**
 * How a request is handled:
 * - `write`: committed by a quorum.
 * - `sync`: goes to the leader, and returns after everything that the leader has committed.
 * - `local`: answered, in order, by the server that the client is connected to.
 * - `immediate`: concerns only the connection, and overtakes queued requests.
 *
 * Source: `FollowerRequestProcessor`, `CommitProcessor.needCommit`, `ZooKeeperServer.processPacket`.
 */
type RequestRoute = 'write' | 'sync' | 'local' | 'immediate';

const routes = {
  create: 'write',
  create2: 'write',
  createTTL: 'write',
  delete: 'write',
  setData: 'write',
  setACL: 'write',
  check: 'write',
  multi: 'write',
  reconfig: 'write',
  closeSession: 'write',
  sync: 'sync',
  exists: 'local',
  getData: 'local',
  getChildren: 'local',
  getChildren2: 'local',
  getACL: 'local',
  getAllChildrenNumber: 'local',
  getEphemerals: 'local',
  multiRead: 'local',
  whoAmI: 'local',
  ping: 'local',
  setWatches: 'local',
  setWatches2: 'local',
  addWatch: 'local',
  checkWatches: 'local',
  removeWatches: 'local',
  auth: 'immediate',
  sasl: 'immediate',
} as const satisfies Record<Exclude<Op, 'unreadable'>, RequestRoute>;

export function routeOf(request: Request): RequestRoute {
  if (request.op !== 'unreadable') return routes[request.op];
  if (request.code === createContainerCode || request.code === deleteContainerCode) return 'write';
  const op = wordFor(opCodes, request.code);
  // An unreadable reconfig doesn't use up a zxid.
  return op === undefined ? 'immediate' : op === 'reconfig' ? 'local' : routes[op];
}

export function isWrite(request: Request): request is Extract<Request, WriteRequest> {
  return routeOf(request) === 'write' && request.op !== 'closeSession';
}

export function replyToCommitted(request: Request, result: TxnResult): RequestResult {
  if (isWrite(request)) return replyTo(request, result);
  return result.type === 'error' ? (result.error ?? undefined) : { op: 'closeSession' };
}

/** Executes a request that doesn't involve the leader. */
export function executeLocally(
  request: Request,
  replica: Replica,
  client: WatchOwner,
): { outcome: RequestResult; effects: Effect[] } {
  if (request.op === 'ping') return { outcome: { op: 'ping' }, effects: [] };
  if (reads(request)) return replica.read(request, client);
  const isNullPath = request.op === 'unreadable' && request.hasNull;
  const op = isNullPath ? wordFor(opCodes, request.code) : undefined;
  return { outcome: (op && answersToNullPath[op]) ?? 'MarshallingError', effects: [] };
}

/** Requests whose path Java only passes on or looks up. */
const answersToNullPath: Partial<Record<Op, RequestResult>> = {
  sync: { op: 'sync', path: '' },
  addWatch: { op: 'addWatch' },
  removeWatches: 'NoWatcher',
};

function reads(request: Request): request is ReadRequest {
  const route = routeOf(request);
  return request.op !== 'unreadable' && request.op !== 'ping' && (route === 'local' || route === 'sync');
}

interface ImmediateResult {
  outcome: RequestResult;
  zxid: number;
  staysOpen: boolean;
}

/**
 * An auth request, or an unknown operation. Rejected credentials end the connection, and unreadable ones end it
 * silently. A server without SASL answers a SASL request with nothing.
 */
export function executeImmediately(request: Request, auth: AuthInfos): ImmediateResult {
  if (request.op === 'auth') {
    const accepted = auth.add(request.scheme, request.auth);
    return { outcome: accepted ? { op: 'auth' } : 'AuthFailed', zxid: 0, staysOpen: accepted };
  }
  if (request.op === 'sasl') return { outcome: { op: 'sasl', token: null }, zxid: 0, staysOpen: true };
  const isAuth = request.op === 'unreadable' && (request.code === opCodes.auth || request.code === opCodes.sasl);
  return { outcome: isAuth ? undefined : 'Unimplemented', zxid: -1, staysOpen: false };
}

/**
 * The reply to an applied write. A successful `check` outside a multi gets none, because ZooKeeper throws while
 * building it.
 *
 * Source: `FinalRequestProcessor.processRequest`.
 */
function replyTo(request: WriteRequest, result: TxnResult): RequestResult {
  const { op } = request;
  switch (result.type) {
    case 'create': {
      const { path, stat } = result;
      return op === 'create' ? { op, path } : { op: op === 'createTTL' ? op : 'create2', path, stat };
    }
    case 'setData':
    case 'setACL':
      return { op: result.type, stat: result.stat };
    case 'delete':
      return { op: 'delete' };
    case 'multi':
      return { op: 'multi', results: multiResults(request, result.results) };
    case 'error':
      return result.error ?? undefined;
    case 'check':
    case 'createSession':
    case 'closeSession':
      return undefined;
  }
}

/** In a multi, only the results of container and TTL creates include a stat. */
function multiResults(request: WriteRequest, results: readonly TxnResult[]): MultiResult[] {
  const ops = request.op === 'multi' ? request.ops : [];
  return results.map((result, at): MultiResult => {
    const operation = ops[at];
    switch (result.type) {
      case 'create': {
        const { path, stat } = result;
        const mode = operation && 'mode' in operation ? operation.mode : 'persistent';
        const hasStat = mode === 'container' || mode === createFlags.container || isTtlMode(mode);
        return hasStat ? { op: 'create2', path, stat } : { op: 'create', path };
      }
      case 'setData':
        return { op: 'setData', stat: result.stat };
      case 'delete':
      case 'check':
        return { op: result.type };
      case 'error':
        return { op: 'error', error: result.error };
      default:
        throw new Error(`${result.type} is not allowed in a multi`);
    }
  });
}
