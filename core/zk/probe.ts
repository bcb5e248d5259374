import type { Request } from './messages.ts';

export type ProbeRequest = Extract<Request, { op: 'multi' }>;

/**
 * Writes that change nothing. A server answers pings and reads by itself, even when it is cut off from its ensemble,
 * but it can't answer these without a leader and a quorum. The paths are the server's, whatever the client's chroot.
 */
export const probeRequests: Readonly<Record<'root' | 'config', ProbeRequest>> = {
  root: { op: 'multi', ops: [{ op: 'check', path: '/', version: -1 }] },
  /** For a client that may not read the root. Since ZooKeeper 3.5, anyone may read this znode. */
  config: { op: 'multi', ops: [{ op: 'check', path: '/zookeeper/config', version: -1 }] },
};

/** Like a ping, a probe is sent by the client library, and is no step of the user's program. */
export function isProbe(request: Request): boolean {
  if (request.op !== 'multi' || request.ops.length !== 1) return false;
  const part = request.ops[0]!;
  const hasPath = ({ ops }: ProbeRequest): boolean => ops[0]!.path === part.path;
  return part.op === 'check' && part.version === -1 && Object.values(probeRequests).some(hasPath);
}
