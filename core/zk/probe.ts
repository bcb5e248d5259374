import type { Request } from './messages.ts';

/**
 * A write that changes nothing. A server answers pings and reads by itself, even when it is cut off from its ensemble,
 * but it can't answer this without a leader and a quorum. The path is the server's root, whatever the client's chroot.
 */
export const probeRequest: Extract<Request, { op: 'multi' }> = {
  op: 'multi',
  ops: [{ op: 'check', path: '/', version: -1 }],
};

/** Like a ping, a probe is sent by the client library, and is no step of the user's program. */
export function isProbe(request: Request): boolean {
  return (
    request.op === 'multi' &&
    request.ops.length === 1 &&
    request.ops.every((part) => part.op === 'check' && part.path === '/' && part.version === -1)
  );
}
