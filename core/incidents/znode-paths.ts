/**
 * What the path of an ephemeral alone says about its purpose. Where there is enough history, `locations.ts` goes by
 * behaviour instead.
 *
 * Source: kazoo 2.11 `recipe/lock.py`; Curator 5 `LockInternals`, `LeaderLatch`, `InterProcessReadWriteLock`,
 * `InterProcessSemaphoreV2`; `WriteLock` and `LeaderElectionSupport` of ZooKeeper's own recipes; Hive's
 * `ZooKeeperHiveLockManager`; Solr's `LeaderElector`; Accumulo's `ServiceLock`; the gem zk's `ExclusiveLocker`; ours in
 * core/machines/lock.
 */
import { baseName, parentOf } from '../zk/paths.ts';
import type { EphemeralKind } from './ephemeral.ts';

export interface QueuePosition {
  parent: string;
  kind: EphemeralKind;
  /** Its sequence number, if its name has one. */
  number?: number;
  /** How many leases there are, if it waits for one of them. */
  leases?: number;
}

/** The names that our own semaphores use. */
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
  const parent = parentOf(path) ?? '/';
  const digits = digitsAtEnd(name);
  if (digits === 0) return { parent, kind: 'entry' };
  const prefix = name.slice(0, -digits);
  // After 2^31 children the number wraps to a negative one.
  const number = Number(name.slice(-digits)) >>> 0;
  const leases = prefix.includes('-lease-of-') ? leaseOfMany.exec(prefix)?.[1] : undefined;
  if (leases !== undefined) return { parent, kind: 'lease', number, leases: Number(leases) };
  const kind = numbered.find(([names]) => names.test(prefix))?.[1];
  return { parent, kind: kind ?? (isCalledQueue(parent) && !memberName.test(prefix) ? 'exclusive' : 'entry'), number };
}

export const isCuratorReader = (path: string): boolean => /__READ__-?\d{10}$/.test(path);
export const isCuratorWriter = (path: string): boolean => /__WRIT__-?\d{10}$/.test(path);

/** Whether these are the two sides of one contender of our lock machine. */
export function isSameContender(reader: string, writer: string): boolean {
  const contender = /^(.*\/_c_[\da-f]+-[^/]+)-read-\d{10}$/.exec(reader)?.[1];
  return contender !== undefined && writer.startsWith(`${contender}-write-`);
}

/** Common names for a znode that only one client can own, and for the parent of several such znodes. */
const lockName = /(^|[-_.])(lock|mutex|leader|master|controller|primary)$|Lock$/i;
const lockParentName = /(^|[-_.])(locks?|mutex(es)?)$|Locks?$/i;
const election = /(^|[-_.])elections?$|Election$/i;
/** Names of group members, which never exclude each other. */
const memberName = /party|member|group/i;

export function isCalledLock(path: string): boolean {
  return lockName.test(baseName(path)) || lockParentName.test(baseName(parentOf(path) ?? '/'));
}

/** Whether the parent's name suggests a home-made lock or election, whose contenders may have any name. */
function isCalledQueue(path: string): boolean {
  return isCalledLock(path) || lockParentName.test(baseName(path)) || election.test(baseName(path));
}

/** A sequence number has ten digits, and a sign once it has wrapped. */
function digitsAtEnd(name: string): number {
  if (!/\d{10}$/.test(name)) return 0;
  return /-[12]\d{9}$/.test(name) && /(-|__)-\d{10}$/.test(name) ? 11 : 10;
}

/**
 * A path that a well-known product uses. It adds a description, and settles cases where the history is ambiguous.
 *
 * Source: Kafka's `ZkData.scala`, HBase's `zookeeper.znode.*` settings, Hadoop's `ActiveStandbyElector`, Solr's
 * `Overseer` and `ZkStateReader`, Hive's `ZooKeeperHiveLockManager`, ClickHouse's
 * `ReplicatedMergeTreeRestartingThread`, ShedLock's `ZookeeperCuratorLockProvider`.
 */
interface KnownPath {
  path: RegExp;
  /** Completes the sentence `/controller is …`. */
  description: string;
  /** Each process has its own entry. */
  isList?: true;
}

const knownPaths: readonly KnownPath[] = [
  { path: /(^|\/)controller$/, description: 'where Kafka’s brokers choose their controller' },
  { path: /\/brokers\/ids(\/\d+)?$/, description: 'Kafka’s list of running brokers', isList: true },
  { path: /^\/hbase[^/]*\/master$/, description: 'where HBase’s masters choose the active one' },
  { path: /^\/hbase[^/]*\/rs$/, description: 'HBase’s list of running region servers', isList: true },
  { path: /\/ActiveStandbyElectorLock$/, description: 'where Hadoop chooses the active NameNode or ResourceManager' },
  { path: /\/overseer_elect(\/\w+)?$/, description: 'where Solr’s nodes choose their overseer' },
  { path: /\/live_nodes$/, description: 'Solr’s list of running nodes', isList: true },
  {
    path: /\/replicas\/[^/]+\/is_active$/,
    description: 'how a ClickHouse replica shows that it is running',
    isList: true,
  },
  { path: /_shedlock_sync$/, description: 'taken by ShedLock for a moment while it looks at a lock' },
];

export function knownAt(path: string): KnownPath | undefined {
  return knownPaths.find((layout) => layout.path.test(path));
}
