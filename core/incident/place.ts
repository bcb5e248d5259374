/**
 * What the path of an ephemeral says by itself. What it is for is decided by what happens there (`places.ts`), where that is enough.
 *
 * Source: kazoo 2.11 `recipe/lock.py`; Curator 5 `LockInternals`, `LeaderLatch`, `InterProcessReadWriteLock`,
 * `InterProcessSemaphoreV2`; `WriteLock` and `LeaderElectionSupport` of ZooKeeper's own recipes; Hive's `ZooKeeperHiveLockManager`;
 * Solr's `LeaderElector`; Accumulo's `ServiceLock`; the gem zk's `ExclusiveLocker`; ours in core/machines/lock.
 */
import { baseName, parentOf } from '../zk/paths.ts';
import type { EphemeralKind } from './ephemeral.ts';

export interface QueuePosition {
  /** The path above it. */
  line: string;
  kind: EphemeralKind;
  /** Its sequence number, if its name has one. */
  number?: number;
  /** How many leases there are, if it waits for one of them. */
  leases?: number;
}

/** Of our semaphores. */
const leaseOfMany = /-lease-of-(\d+)-lock-$/;

/** The most frequent come first: a log has millions. */
const numbered: readonly [RegExp, EphemeralKind][] = [
  [/(__lock__|__WRIT__|LOCK-EXCLUSIVE-|^zlock#.*#|(^|[-_])n_|^x--?\d+-|^ex)$/, 'exclusive'],
  [/(__rlock__|__READ__|(^|-)read-|^sh|LOCK-(SEMI_)?SHARED-)$/, 'shared'],
  [/(^|[-_])(lock|latch|write|mutex|leader|leader_election|election|candidate|vote)[-_]?$/i, 'exclusive'],
  [/(^|-)lease-$/, 'lease'],
];

export function queuePosition(path: string): QueuePosition {
  const name = baseName(path);
  const line = parentOf(path) ?? '/';
  const digits = digitsAtEnd(name);
  if (digits === 0) return { line, kind: 'entry' };
  const prefix = name.slice(0, -digits);
  // After 2^31 children the number wraps to a negative one.
  const number = Number(name.slice(-digits)) >>> 0;
  const leases = prefix.includes('-lease-of-') ? leaseOfMany.exec(prefix)?.[1] : undefined;
  if (leases !== undefined) return { line, kind: 'lease', number, leases: Number(leases) };
  const kind = numbered.find(([names]) => names.test(prefix))?.[1];
  return { line, kind: kind ?? (isCalledQueue(line) && !ofMany.test(prefix) ? 'exclusive' : 'entry'), number };
}

/** What people call a znode that only one client can have, or the znode above several of them. */
const ofOne = /(^|[-_.])(lock|mutex|leader|master|controller|primary)$|Lock$/i;
const above = /(^|[-_.])(locks?|mutex(es)?)$|Locks?$/i;
const election = /(^|[-_.])elections?$|Election$/i;
/** They stand side by side, wherever they are. */
const ofMany = /party|member|group/i;

export function isCalledLock(path: string): boolean {
  return ofOne.test(baseName(path)) || above.test(baseName(parentOf(path) ?? '/'));
}

/** Where home-made locks and elections queue, with names of their own. */
function isCalledQueue(path: string): boolean {
  return isCalledLock(path) || above.test(baseName(path)) || election.test(baseName(path));
}

/** A sequence number has ten digits, and a sign once it has wrapped. */
function digitsAtEnd(name: string): number {
  if (!/\d{10}$/.test(name)) return 0;
  return /-[12]\d{9}$/.test(name) && /(-|__)-\d{10}$/.test(name) ? 11 : 10;
}
