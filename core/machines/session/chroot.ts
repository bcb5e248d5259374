import type { MultiResult, ReplyBody, Request } from '../../zk/messages.ts';
import { rootPath } from '../../zk/paths.ts';
import { probeRequests } from '../../zk/probe.ts';

/**
 * A chroot makes a znode the client's root: outgoing paths get the prefix, and incoming paths lose it. An empty chroot
 * changes nothing.
 *
 * Source: `ZooKeeper.prependChroot`, `ClientCnxn.SendThread.readResponse` of Apache ZooKeeper 3.8.
 */
export function chrooted<R extends Request>(request: R, chroot: string): R {
  if (chroot === '' || request === probeRequests.root || request === probeRequests.config) return request;
  if ('path' in request) return { ...request, path: below(chroot, request.path) };
  if ('ops' in request) return { ...request, ops: request.ops.map((op) => chrooted(op, chroot)) };
  if ('childWatches' in request) return { ...request, ...watchesBelow(chroot, request) };
  if ('prefix' in request) return { ...request, prefix: below(chroot, request.prefix || rootPath) };
  return request;
}

function watchesBelow(chroot: string, request: Extract<Request, { childWatches: unknown }>) {
  const lists = Object.entries(request).filter((entry): entry is [string, string[]] => Array.isArray(entry[1]));
  return Object.fromEntries(lists.map(([name, paths]) => [name, paths.map((path) => below(chroot, path))]));
}

/** @returns the path as the client knows it; a path outside the chroot is unchanged. */
export function stripChroot(path: string, chroot: string): string {
  if (path === chroot) return rootPath;
  return chroot !== '' && path.startsWith(`${chroot}/`) ? path.slice(chroot.length) : path;
}

/** @returns what a server answered with the paths as the client knows them. */
export function unchrooted(body: ReplyBody, chroot: string): ReplyBody {
  if (chroot === '') return body;
  if ('path' in body) return { ...body, path: stripChroot(body.path, chroot) };
  if (body.op === 'getEphemerals')
    return { ...body, ephemerals: body.ephemerals.map((path) => stripChroot(path, chroot)) };
  if ('results' in body) return { ...body, results: body.results.map((result) => unchrootedResult(result, chroot)) };
  return body;
}

function unchrootedResult(result: MultiResult, chroot: string): MultiResult {
  return 'path' in result ? { ...result, path: stripChroot(result.path, chroot) } : result;
}

/** An invalid path stays invalid, so that the server rejects it. */
function below(chroot: string, path: string): string {
  if (path === rootPath) return chroot;
  return path.startsWith('/') ? chroot + path : path;
}
