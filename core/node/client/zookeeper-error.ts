import { type ErrorName, errors } from '../../zk/errors.ts';
import type { MultiResult, Request } from '../../zk/messages.ts';
import { parentOf, rootPath } from '../../zk/paths.ts';

/** Why a request failed: `name` says how, `definite` whether it certainly did not happen. */
export class ZooKeeperError extends Error {
  override readonly name: ErrorName;
  /** ZooKeeper's number for it, such as -101. */
  readonly code: number;
  /** False when the request was sent and its outcome is unknown, as after ConnectionLoss: check before you retry. */
  readonly definite: boolean;
  /** For a multi: the result of each operation. */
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

/** A longer path is truncated in messages. */
const maxPathLength = 300;

/** Describes a request for an error message, such as `getData /a`, with a hint if the error has a usual cause. */
export function describeRequest(request: Request, error?: ErrorName | null): string {
  const what = 'path' in request ? `${request.op} ${short(request.path)}` : request.op;
  if (error === 'Unimplemented')
    return request.op === 'createTTL'
      ? `${what}: the servers need zookeeper.extendedTypesEnabled=true`
      : `${what}: it needs a newer ZooKeeper`;
  if (!('path' in request) || error !== 'NoNode' || !request.op.startsWith('create')) return what;
  const parent = parentOf(request.path) ?? rootPath;
  return `${what}: ${parent === rootPath ? 'the chroot of this client' : short(parent)} does not exist`;
}

function short(path: string): string {
  return path.length > maxPathLength ? `${path.slice(0, maxPathLength)}…` : path;
}
