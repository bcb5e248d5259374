import { type ErrorName, errors } from '../../zk/errors.ts';
import type { MultiResult, Request } from '../../zk/messages.ts';
import { parentOf, rootPath } from '../../zk/paths.ts';

/**
 * The error with which a request fails.
 * @see docs/client/errors.md
 */
export class ZooKeeperError extends Error {
  /** ZooKeeper's name for the error, such as `NoNode`. */
  override readonly name: ErrorName;
  /** ZooKeeper's number for the error, such as -101. */
  readonly code: number;
  /** `true` if the request certainly had no effect. If it is `false`, find out what happened before you retry. */
  readonly definite: boolean;
  /** The result of each operation, if a `multi` failed. */
  readonly results?: readonly MultiResult[];

  /**
   * @param what the request, such as `getData /a`.
   * @param details sets `definite` when more is known than the name implies.
   */
  constructor(
    name: ErrorName,
    what: string,
    details: { neverSent?: boolean; definite?: boolean; results?: readonly MultiResult[] } = {},
  ) {
    const { code } = errors[name];
    const { neverSent = false, definite = errors[name].definite, results } = details;
    super(definite ? what : `${what} (${neverSent ? 'never sent' : 'it may have happened'})`);
    this.name = name;
    this.code = code;
    this.definite = definite || neverSent;
    if (results) this.results = results;
  }
}

const reasons: Record<ErrorName, string> = {
  SystemError: 'the server had an internal error',
  RuntimeInconsistency: 'the server found an inconsistency',
  DataInconsistency: 'the server found its data inconsistent',
  ConnectionLoss: 'the connection was lost',
  MarshallingError: 'the request is malformed or too large',
  Unimplemented: 'it needs a newer ZooKeeper',
  OperationTimeout: 'the operation timed out',
  BadArguments: 'the server rejected an argument',
  NewConfigNoQuorum: 'the new configuration has no quorum',
  ReconfigInProgress: 'a reconfiguration is in progress',
  UnknownSession: 'the server does not know the session',
  NoNode: 'the znode does not exist',
  NoAuth: 'an ACL denies permission',
  BadVersion: 'the znode has another version',
  NoChildrenForEphemerals: 'an ephemeral znode cannot have children',
  NodeExists: 'the znode already exists',
  NotEmpty: 'the znode has children',
  SessionExpired: 'the session has expired or was closed',
  InvalidCallback: 'the callback is invalid',
  InvalidACL: 'the ACL is invalid, or its scheme needs a login',
  AuthFailed: 'the server rejected the credentials',
  SessionMoved: 'the session has moved to another server',
  NotReadOnly: 'the server is read-only',
  EphemeralOnLocalSession: 'a local session cannot create ephemeral znodes',
  NoWatcher: 'there is no such watch',
  RequestTimeout: 'the request timed out',
  ReconfigDisabled: 'reconfiguration is disabled',
  SessionClosedRequireSaslAuth: 'the server requires a login',
  QuotaExceeded: 'a quota is exceeded',
  Throttled: 'the server is overloaded',
};

/** @returns a message such as `lock /a: NoAuth, an ACL denies permission`. Programs often log only the message. */
export function withReason(what: string, error: ErrorName): string {
  return `${what}: ${error}, ${reasonFor(error)}`;
}

export function reasonFor(error: ErrorName): string {
  return reasons[error];
}

/** A longer path is truncated in messages. */
const maxPathLength = 300;

/** Describes a request for an error message, such as `getData /a`, with the error's usual cause or else its meaning. */
export function describeRequest(request: Request, error?: ErrorName | null): string {
  const what = 'path' in request ? `${request.op} ${short(request.path)}` : request.op;
  if (!error) return what;
  if (error === 'Unimplemented')
    return `${what}: ${request.op === 'createTTL' ? 'the servers need zookeeper.extendedTypesEnabled=true' : reasons[error]}`;
  if (!('path' in request) || error !== 'NoNode' || !request.op.startsWith('create')) return withReason(what, error);
  const parent = parentOf(request.path) ?? rootPath;
  return `${what}: ${parent === rootPath ? 'the chroot of this client' : short(parent)} does not exist`;
}

function short(path: string): string {
  return path.length > maxPathLength ? `${path.slice(0, maxPathLength)}…` : path;
}
