import { type ErrorName, errors } from '../../zk/errors.ts';
import type { MultiResult, Request } from '../../zk/messages.ts';
import { parentOf, rootPath } from '../../zk/paths.ts';

/** Why a request failed: `name` says how, `definite` whether it certainly did not happen. */
export class ZooKeeperError extends Error {
  override readonly name: ErrorName;
  /** ZooKeeper's number for it, such as -101. */
  readonly code: number;
  /** False when the request was sent and its outcome is unknown, as after ConnectionLoss: look before you try again. */
  readonly definite: boolean;
  /** For a multi: the result of each operation. */
  readonly results?: readonly MultiResult[];

  /**
   * @param what the request, such as `getData /a`.
   * @param more sets `definite` when more is known than the name implies.
   */
  constructor(
    name: ErrorName,
    what: string,
    more: { neverSent?: boolean; definite?: boolean; results?: readonly MultiResult[] } = {},
  ) {
    const { code } = errors[name];
    const { neverSent = false, definite = errors[name].definite, results } = more;
    super(definite ? what : `${what} (${neverSent ? 'never sent' : 'it may have happened'})`);
    this.name = name;
    this.code = code;
    this.definite = definite || neverSent;
    if (results) this.results = results;
  }
}

/** Longer than any path that somebody would read. */
const mostLetters = 300;

/** What a request wanted, such as `getData /a`, and what was missing for it. */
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
  return path.length > mostLetters ? `${path.slice(0, mostLetters)}…` : path;
}
