import type { LeaderStats, Role } from './role.ts';
import type { Store } from './store.ts';

/** A snapshot of one server, for monitoring. It never affects a run. */
export interface ServerStatus {
  /** Undefined while it has no leader and serves no clients. */
  mode: Role['mode'] | undefined;
  /** The last zxid applied. */
  zxid: number;
  znodes: number;
  /** Paths and data together. */
  dataBytes: number;
  /** Only the leader knows when they expire. */
  sessions: readonly { session: string; timeoutMs: number; expiresMs?: number }[];
  /** The ephemerals of each session that has any. */
  ephemerals: readonly { session: string; paths: readonly string[] }[];
  servingSinceMs: number;
  /** Present if it leads other servers. */
  leading?: LeaderStats;
  watches: readonly { table: 'data' | 'children'; path: string; session: string }[];
}

/** @param role undefined while it serves no clients. */
export function statusOf({ replica, sessions }: Store, role: Role | undefined, servingSinceMs: number): ServerStatus {
  const expires = new Map(role?.leases().map(({ session, expiresMs }) => [session, { expiresMs }]));
  const leading = role?.stats?.();
  return {
    mode: role?.mode,
    zxid: replica.tree.lastZxid(),
    servingSinceMs,
    sessions: [...sessions].map(([session, timeoutMs]) => ({ session, timeoutMs, ...expires.get(session) })),
    ...replica.tree.size(),
    ephemerals: replica.tree.ephemerals(),
    watches: replica.watches(),
    ...(leading && { leading }),
  };
}
