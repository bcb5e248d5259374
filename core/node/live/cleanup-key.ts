/** A login that may delete whatever a live run creates, whichever ACLs the run chooses. The run itself never sees it. */
import { createHash, randomUUID } from 'node:crypto';
import type { ReplyBody, Request, RequestedAcl } from '../../zk/messages.ts';
import type { ZooKeeper } from '../client.ts';

export interface CleanupKey {
  /** Adds the key's entry to each ACL that would keep others from cleaning up. */
  addTo<R extends Request>(request: R): R;
  removeFrom(body: ReplyBody): ReplyBody;
  /** Does nothing unless an ACL has needed the key, since a server may have digest logins turned off. */
  logIn(zk: ZooKeeper): Promise<void>;
}

const user = 'zootrope-cleanup';
const readAndDelete = 1 | 8;

function letsAnyoneCleanUp({ scheme, perms }: RequestedAcl): boolean {
  return scheme === 'world' && (perms & readAndDelete) === readAndDelete;
}

export function cleanupKey(): CleanupKey {
  const login = `${user}:${randomUUID()}`;
  // Source: `DigestAuthenticationProvider.generateDigest` of Apache ZooKeeper 3.8.
  const id = `${user}:${createHash('sha1').update(login).digest('base64')}`;
  let isUsed = false;

  function addTo<R extends Request>(request: R): R {
    if ('ops' in request) return { ...request, ops: request.ops.map(addTo) };
    const acl = 'acl' in request ? request.acl : undefined;
    // An empty list must stay the mistake that it is.
    if (!acl || acl.length === 0 || acl.some(letsAnyoneCleanUp)) return request;
    isUsed = true;
    return { ...request, acl: [...acl, { perms: readAndDelete, scheme: 'digest', id }] };
  }

  return {
    addTo,
    // A client that may not change the ACL gets it without the hashes.
    removeFrom: (body) =>
      'acl' in body ? { ...body, acl: body.acl.filter((entry) => !entry.id.startsWith(`${user}:`)) } : body,
    logIn: async (zk) => (isUsed ? zk.addAuth('digest', login) : undefined),
  };
}
