import type { ErrorName } from '../../zk/errors.ts';
import type { CreateMode, MultiResult, Op, ReplyBody, Request } from '../../zk/messages.ts';
import { createContainerCode, createFlags, opCodes, wordFor } from '../../zk/wire-codes.ts';
import type { AuthInfos } from '../tree/auth-infos.ts';
import type { TxnResult } from '../tree/data-tree.ts';
import type { WriteRequest } from '../changes/prepare.ts';
import type { WatchOwner } from '../tree/watches.ts';
import type { Effect, ReadRequest, Replica } from './replica.ts';

/** What a request came to: the body of its reply, or the error; undefined for one that is never answered. */
export type RequestResult = ReplyBody | ErrorName | undefined;

/**
 * Where a request goes. What writes is `agreed` on by the ensemble; a sync is `flushed`, which is to say that it goes to
 * the leader and comes back behind everything that the leader has committed; what reads is carried out `here`, by the
 * server that the client is connected to; and what is about the connection alone `atOnce`, before all that still waits.
 *
 * Source: `FollowerRequestProcessor`, `CommitProcessor.needCommit`, `ZooKeeperServer.processPacket`.
 */
export type RequestRoute = 'agreed' | 'flushed' | 'here' | 'atOnce';

const ways = {
  create: 'agreed',
  create2: 'agreed',
  createTTL: 'agreed',
  delete: 'agreed',
  setData: 'agreed',
  setACL: 'agreed',
  check: 'agreed',
  multi: 'agreed',
  reconfig: 'agreed',
  closeSession: 'agreed',
  sync: 'flushed',
  exists: 'here',
  getData: 'here',
  getChildren: 'here',
  getChildren2: 'here',
  getACL: 'here',
  getAllChildrenNumber: 'here',
  getEphemerals: 'here',
  multiRead: 'here',
  whoAmI: 'here',
  ping: 'here',
  setWatches: 'here',
  setWatches2: 'here',
  addWatch: 'here',
  checkWatches: 'here',
  removeWatches: 'here',
  auth: 'atOnce',
  sasl: 'atOnce',
} as const satisfies Record<Exclude<Op, 'unreadable'>, RequestRoute>;

/** Clients aren't meant to send it, but ZooKeeper treats it as a write anyway. */
const deleteContainerCode = 20;

export function wayOf(request: Request): RequestRoute {
  if (request.op !== 'unreadable') return ways[request.op];
  if (request.code === createContainerCode || request.code === deleteContainerCode) return 'agreed';
  const op = wordFor(opCodes, request.code);
  // A reconfig that cannot be read is not even counted.
  return op === undefined ? 'atOnce' : op === 'reconfig' ? 'here' : ways[op];
}

export function isWrite(request: Request): request is Extract<Request, WriteRequest> {
  return wayOf(request) === 'agreed' && request.op !== 'closeSession';
}

/** @returns what is said to a request that was agreed on, once it has been applied. */
export function replyToCommitted(request: Request, result: TxnResult): RequestResult {
  if (isWrite(request)) return replyTo(request, result);
  return result.type === 'error' ? (result.error ?? undefined) : { op: 'closeSession' };
}

/** Carries out what needs nobody's agreement. */
export function executeLocally(
  request: Request,
  own: Replica,
  from: WatchOwner,
): { outcome: RequestResult; effects: Effect[] } {
  if (request.op === 'ping') return { outcome: { op: 'ping' }, effects: [] };
  if (reads(request)) return own.read(request, from);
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
  const way = wayOf(request);
  return request.op !== 'unreadable' && request.op !== 'ping' && (way === 'here' || way === 'flushed');
}

/** What is said at once, under which zxid, and whether the connection goes on. */
export interface AtOnce {
  outcome: RequestResult;
  zxid: number;
  carriesOn: boolean;
}

/**
 * An auth request, or an unknown operation. Rejected credentials end the connection, and unreadable ones end it
 * silently. A server without SASL answers a SASL request with nothing.
 */
export function carryOutAtOnce(request: Request, auth: AuthInfos): AtOnce {
  if (request.op === 'auth') {
    const taken = auth.add(request.scheme, request.auth);
    return { outcome: taken ? { op: 'auth' } : 'AuthFailed', zxid: 0, carriesOn: taken };
  }
  if (request.op === 'sasl') return { outcome: { op: 'sasl', token: null }, zxid: 0, carriesOn: true };
  const isProof = request.op === 'unreadable' && (request.code === opCodes.auth || request.code === opCodes.sasl);
  return { outcome: isProof ? undefined : 'Unimplemented', zxid: -1, carriesOn: false };
}

/**
 * What the author of a write is told when it has been applied; undefined for nothing at all, which is what ZooKeeper
 * says to a check that stands alone and succeeds, because it trips over its own answer.
 *
 * Source: `FinalRequestProcessor.processRequest`.
 */
function replyTo(request: WriteRequest, result: TxnResult): ReplyBody | ErrorName | undefined {
  switch (result.type) {
    case 'create':
      return createReply(request, result);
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

function createReply({ op }: WriteRequest, { path, stat }: Extract<TxnResult, { type: 'create' }>): ReplyBody {
  return op === 'create' ? { op, path } : { op: op === 'createTTL' ? op : 'create2', path, stat };
}

const toldTheirStat: readonly (CreateMode | undefined)[] = [
  ...(['container', 'persistentWithTtl', 'persistentSequentialWithTtl'] as const),
  createFlags.container,
];

/** In a multi only what has a name of its own on the wire, a container or a time to live, is told its stat. */
function multiResults(request: WriteRequest, results: readonly TxnResult[]): MultiResult[] {
  const ops = request.op === 'multi' ? request.ops : [];
  return results.map((result, at): MultiResult => {
    const asked = ops[at];
    switch (result.type) {
      case 'create': {
        const { path, stat } = result;
        const mode = asked && 'mode' in asked ? asked.mode : undefined;
        return toldTheirStat.includes(mode) ? { op: 'create2', path, stat } : { op: 'create', path };
      }
      case 'setData':
        return { op: 'setData', stat: result.stat };
      case 'delete':
      case 'check':
        return { op: result.type };
      case 'error':
        return { op: 'error', error: result.error };
      default:
        throw new Error(`${result.type} is no part of a multi`);
    }
  });
}
