/**
 * Infers what each path is used for, and who held it when.
 *
 * A znode that several clients own in turn is a lock, whatever its name; znodes that exist side by side are a list of
 * registrations. Names decide only where there is too little history.
 */
import { groupBy } from '../collections/group-by.ts';
import { creationZxid, type Ephemeral, type EphemeralQueue } from './ephemeral.ts';
import { withHolders } from './holders.ts';
import { knownAt, isCalledLock } from './znode-paths.ts';

export type Purpose = 'lock' | 'election' | 'readWriteLock' | 'semaphore' | 'list';

export interface LockLocation {
  /** The path that the application gave to its library. */
  path: string;
  purpose: Purpose;
  /** With `heldFromMs` filled in. */
  queue: EphemeralQueue;
}

export function locationsIn(queues: readonly EphemeralQueue[]): LockLocation[] {
  return withSemaphores(queues.flatMap(split).map((queue) => ({ ...queue, ephemerals: withHolders(queue) })));
}

/** One parent may have a queue, several single-znode locks and a list below it. */
function split(queue: EphemeralQueue): EphemeralQueue[] {
  if (queue.recordsHolders) return [queue];
  const contenders = queue.ephemerals.filter(({ kind }) => kind !== 'entry');
  const found: EphemeralQueue[] = contenders.length > 0 ? [{ ...queue, ephemerals: contenders }] : [];
  const entries: Ephemeral[] = [];
  const single = queue.ephemerals.filter(({ kind }) => kind === 'entry').sort((a, b) => a.token - b.token);
  // Sequential znodes are grouped by their prefix.
  for (const [path, all] of groupBy(single, (ephemeral) =>
    ephemeral.number < 0 ? ephemeral.path : ephemeral.path.slice(0, -10),
  )) {
    const ephemerals = all.map((ephemeral): Ephemeral => ({ ...ephemeral, kind: 'exclusive' }));
    const isPlain = all[0]!.number < 0;
    const isLock = changesHands(all) || (isPlain && isCalledLock(path) && !everCoexist(all));
    // Only one client can own a plain znode, so its owner has no predecessor.
    const ofPlain = isPlain && { path, isWhole: true, missedAt: [] };
    if (isLock && !knownAt(path)?.isList) found.push({ ...queue, ephemerals, count: all.length, ...ofPlain });
    else entries.push(...all);
  }
  if (entries.length > 0)
    found.push({ ...queue, ephemerals: inOrder(entries, queue), count: queue.count - contenders.length });
  return found;
}

function inOrder(some: readonly Ephemeral[], { ephemerals }: EphemeralQueue): Ephemeral[] {
  if (some.length === ephemerals.length) return [...ephemerals];
  const chosen = new Set(some);
  return ephemerals.filter((ephemeral) => chosen.has(ephemeral));
}

/**
 * Assumed if the log doesn't have the timeout. Source: `ZkSessionManager` of ZooKeeper's own server, with the default
 * tick of 2 s.
 */
const leastTimeoutMs = 4000;

/**
 * Whether clients owned this in turn, and never two at once. A restarted program also has a new session, so the next
 * owner must have been connected while the previous one was still alive.
 */
function changesHands(all: readonly Ephemeral[]): boolean {
  if (everCoexist(all)) return false;
  return all.some((ephemeral, at) => {
    const next = all[at + 1];
    if (!next || next.session === ephemeral.session || ephemeral.toMs === undefined || ephemeral.end === 'unseen')
      return false;
    // An entry may be replaced by the client that created it, in its next session.
    const wasAbandoned = ephemeral.end === 'expired' || ephemeral.removedBy === next.session;
    const aliveUntilMs = wasAbandoned ? ephemeral.toMs - (ephemeral.timeoutMs ?? leastTimeoutMs) : ephemeral.toMs;
    return (next.openedMs ?? -Infinity) < aliveUntilMs && ephemeral.fromMs !== -Infinity;
  });
}

function everCoexist(all: readonly Ephemeral[]): boolean {
  return all.slice(1).some((next, at) => next.token < (all[at]!.endZxid ?? Infinity));
}

/** Clients queue for a semaphore's leases: kazoo's for `/pool` in `/pool-__lock__`, Curator's in `/pool/locks`. */
function withSemaphores(queues: readonly EphemeralQueue[]): LockLocation[] {
  const byPath = new Map(queues.map((queue) => [queue.path, queue]));
  const turnQueues = new Set<EphemeralQueue>();
  const locations = queues.map((queue): LockLocation => {
    const { path } = queue;
    const curator = /^(.+)\/leases$/.exec(path)?.[1];
    const turnQueue = byPath.get(curator === undefined ? `${path}-__lock__` : `${curator}/locks`);
    const purpose = purposeOf(queue);
    if (!turnQueue) return { path: purpose === 'semaphore' ? (curator ?? path) : path, purpose, queue };
    turnQueues.add(turnQueue);
    return { path: curator ?? path, purpose: 'semaphore', queue: semaphore(queue, turnQueue) };
  });
  return locations.filter(({ queue }) => !turnQueues.has(queue));
}

/**
 * The client at the head of the queue creates a lease, and leaves the queue once it knows that the lease is within the
 * limit. kazoo waits for room before it creates the lease, and Curator afterwards.
 */
function semaphore(queue: EphemeralQueue, turnQueue: EphemeralQueue): EphemeralQueue {
  const leaseOf = leasesByTurn(queue.ephemerals, turnQueue.ephemerals);
  const turnOf = new Map([...leaseOf].map(([turn, lease]) => [lease, turn]));
  const isCurator = ({ kind }: Ephemeral): boolean => kind === 'lease';
  const leases = queue.ephemerals.map((lease): Ephemeral => {
    const turn = turnOf.get(lease);
    if (turn && turn.toMs === undefined && isCurator(lease))
      return { ...lease, heldFromMs: undefined, isDuplicate: true };
    return { ...lease, kind: 'lease', heldFromMs: turn?.toMs ?? lease.heldFromMs };
  });
  const hasHistory = turnQueue.ephemerals.some(({ toMs }) => toMs !== undefined);
  const turns = turnQueue.ephemerals.map((turn): Ephemeral => {
    const lease = leaseOf.get(turn);
    // In a snapshot, the lease may be from an earlier turn of another thread.
    const isDuplicate = lease && !isCurator(lease) && (hasHistory || turn.number === 0);
    return { ...turn, kind: 'turn', heldFromMs: undefined, isDuplicate };
  });
  return { ...queue, ephemerals: [...leases, ...turns], isWhole: queue.isWhole && turnQueue.isWhole };
}

/** @returns for each turn that reached the head of the queue, the last lease that its session created meanwhile. */
function leasesByTurn(leases: readonly Ephemeral[], turns: readonly Ephemeral[]): Map<Ephemeral, Ephemeral> {
  const heads = turns.filter(({ heldFromMs }) => heldFromMs !== undefined);
  const bySession = groupBy(heads, ({ session }) => session);
  const found = new Map<Ephemeral, Ephemeral>();
  for (const lease of leases.toSorted((a, b) => a.token - b.token)) {
    const zxid = creationZxid(lease);
    const turn = bySession
      .get(lease.session)
      ?.find((own) => creationZxid(own) <= zxid && zxid <= (own.endZxid ?? Infinity));
    if (turn) found.set(turn, lease);
  }
  return found;
}

function purposeOf({ path, ephemerals }: EphemeralQueue): Purpose {
  const has = (kind: string) => ephemerals.some((ephemeral) => ephemeral.kind === kind);
  if (has('lease')) return 'semaphore';
  if (has('shared')) return 'readWriteLock';
  if (!has('exclusive')) return 'list';
  const isElection = /elect|leader|master|controller|latch/i.test(path) || /latch-|[/_-]n_/.test(ephemerals[0]!.path);
  return isElection ? 'election' : 'lock';
}
