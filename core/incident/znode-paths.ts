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
  parent: string;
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
  if (digits === 0) return { parent: line, kind: 'entry' };
  const prefix = name.slice(0, -digits);
  // After 2^31 children the number wraps to a negative one.
  const number = Number(name.slice(-digits)) >>> 0;
  const leases = prefix.includes('-lease-of-') ? leaseOfMany.exec(prefix)?.[1] : undefined;
  if (leases !== undefined) return { parent: line, kind: 'lease', number, leases: Number(leases) };
  const kind = numbered.find(([names]) => names.test(prefix))?.[1];
  return { parent: line, kind: kind ?? (isCalledQueue(line) && !ofMany.test(prefix) ? 'exclusive' : 'entry'), number };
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

/**
 * What widespread products use a path for. It only adds words, and decides where what happened there would allow more than one reading.
 *
 * Source: Kafka's `ZkData.scala`, HBase's `zookeeper.znode.*` settings, Hadoop's `ActiveStandbyElector`, Solr's `Overseer` and
 * `ZkStateReader`, Hive's `ZooKeeperHiveLockManager`, ClickHouse's `ReplicatedMergeTreeRestartingThread`, ShedLock's
 * `ZookeeperCuratorLockProvider`.
 */
interface Known {
  path: RegExp;
  /** Follows the path: `/controller is …`. */
  is: string;
  /** Many stand side by side, each for one process. */
  isList?: true;
}

const known: readonly Known[] = [
  { path: /(^|\/)controller$/, is: 'where Kafka’s brokers choose their controller' },
  { path: /\/brokers\/ids(\/\d+)?$/, is: 'Kafka’s list of running brokers', isList: true },
  { path: /^\/hbase[^/]*\/master$/, is: 'where HBase’s masters choose the active one' },
  { path: /^\/hbase[^/]*\/rs$/, is: 'HBase’s list of running region servers', isList: true },
  { path: /\/ActiveStandbyElectorLock$/, is: 'where Hadoop chooses the active NameNode or ResourceManager' },
  { path: /\/overseer_elect(\/\w+)?$/, is: 'where Solr’s nodes choose their overseer' },
  { path: /\/live_nodes$/, is: 'Solr’s list of running nodes', isList: true },
  { path: /\/replicas\/[^/]+\/is_active$/, is: 'how a ClickHouse replica shows that it is running', isList: true },
  { path: /_shedlock_sync$/, is: 'taken by ShedLock for a moment while it looks at a lock' },
];

export function knownAt(path: string): Known | undefined {
  return known.find((layout) => layout.path.test(path));
}
