/**
 * Infers what each path is used for, and who held it when.
 *
 * A znode that several clients own in turn is a lock, whatever its name; znodes that exist side by side are a list of
 * registrations. Names decide only where there is too little history.
 */
import { groupBy } from '../collections/group-by.ts';
import type { Ephemeral, EphemeralQueue } from './ephemeral.ts';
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

function semaphore(queue: EphemeralQueue, turnQueue: EphemeralQueue): EphemeralQueue {
  const turns = turnQueue.ephemerals.map((ephemeral): Ephemeral => ({
    ...ephemeral,
    kind: 'turn',
    heldFromMs: undefined,
  }));
  const bySession = groupBy(turns, ({ session }) => session);
  const leases = queue.ephemerals.map((ephemeral): Ephemeral => {
    // Its owner leaves the queue once it knows that the lease is within the limit.
    const turn = bySession.get(ephemeral.session)?.find(({ fromMs, toMs = Infinity }) => {
      return fromMs <= ephemeral.fromMs && toMs >= ephemeral.fromMs;
    });
    return { ...ephemeral, kind: 'lease', heldFromMs: turn ? turn.toMs : ephemeral.heldFromMs };
  });
  return { ...queue, ephemerals: [...leases, ...turns], isWhole: queue.isWhole && turnQueue.isWhole };
}

function purposeOf({ path, ephemerals }: EphemeralQueue): Purpose {
  const has = (kind: string) => ephemerals.some((ephemeral) => ephemeral.kind === kind);
  if (has('lease')) return 'semaphore';
  if (has('shared')) return 'readWriteLock';
  if (!has('exclusive')) return 'list';
  const isElection = /elect|leader|master|controller|latch/i.test(path) || /latch-|[/_-]n_/.test(ephemerals[0]!.path);
  return isElection ? 'election' : 'lock';
}

/** The creation or deletion of an ephemeral. */
interface Step {
  zxid: number;
  ephemeral: Ephemeral;
  isCreation: boolean;
}

/**
 * @returns copies of a queue's ephemerals with `heldFromMs` filled in.
 *
 * The holders are the first in the queue, or all readers before the first writer, or as many as there are leases. A
 * transaction is atomic: a session that is both first and second in the queue does not hold twice when it ends.
 */
function withHolders(queue: EphemeralQueue): Ephemeral[] {
  const { ephemerals, isWhole, missedAt = isWhole ? [] : [0], cutAt = 0, recordsHolders } = queue;
  if (recordsHolders) return [...ephemerals];
  const all = ephemerals.map((ephemeral): Ephemeral => {
    if (!waits(ephemeral)) return { ...ephemeral, heldFromMs: ephemeral.fromMs };
    return { ...ephemeral, heldFromMs: cutAt > 0 && ephemeral.token <= cutAt ? ephemeral.heldFromMs : undefined };
  });
  const replay = new QueueReplay(missedAt);
  const steps = all
    .filter((ephemeral) => waits(ephemeral) && (ephemeral.endZxid ?? Infinity) > cutAt)
    .flatMap((ephemeral): Step[] => {
      const creation = { zxid: ephemeral.token || (ephemeral.fromZxid ?? 0), ephemeral, isCreation: true };
      if (ephemeral.endZxid === undefined) return [creation];
      return [creation, { zxid: ephemeral.endZxid, ephemeral, isCreation: false }];
    })
    .sort(
      (a, b) =>
        a.zxid - b.zxid || Number(b.isCreation) - Number(a.isCreation) || a.ephemeral.number - b.ephemeral.number,
    );
  for (let at = 0; at < steps.length;) {
    const { zxid } = steps[at]!;
    let atMs = -Infinity;
    for (let step = steps[at]; step?.zxid === zxid; step = steps[++at]) {
      replay.apply(step);
      atMs = Math.max(atMs, step.isCreation ? step.ephemeral.fromMs : step.ephemeral.toMs!);
    }
    replay.promote(zxid, atMs);
  }
  return all;
}

class QueueReplay {
  readonly #missedAt: readonly number[];
  readonly #all: Ephemeral[] = [];
  readonly #gone = new Set<Ephemeral>();
  /** The first that does not hold yet. */
  #next = 0;
  readonly #holders = new Set<Ephemeral>();
  #writer: Ephemeral | undefined;
  /** How many gaps have been passed. */
  #missed = 0;
  #isDoubtful = false;

  constructor(missedAt: readonly number[]) {
    this.#missedAt = missedAt;
  }

  apply({ ephemeral, isCreation }: Step): void {
    if (isCreation) {
      this.#all.push(ephemeral);
      // It held at the point where the queue was trimmed. Also, the holder of the write lock may take the read lock.
      if (ephemeral.heldFromMs !== undefined) this.#hold(ephemeral);
      else if (ephemeral.kind === 'shared' && this.#writer?.session === ephemeral.session)
        this.#hold(ephemeral, ephemeral.fromMs);
      return;
    }
    this.#gone.add(ephemeral);
    if (!this.#holders.delete(ephemeral)) return;
    if (this.#writer === ephemeral) this.#writer = undefined;
    // A client released it, so no unknown predecessor was left.
    if (ephemeral.end === 'released' || ephemeral.end === 'closed') this.#isDoubtful = false;
  }

  promote(zxid: number, atMs: number): void {
    while ((this.#missedAt[this.#missed] ?? Infinity) <= zxid) {
      this.#missed++;
      this.#isDoubtful = true;
    }
    for (; this.#next < this.#all.length; this.#next++) {
      const ephemeral = this.#all[this.#next]!;
      if (this.#gone.delete(ephemeral) || this.#holders.has(ephemeral)) continue;
      if (!this.#isFreeFor(ephemeral)) return;
      this.#hold(ephemeral, Math.max(atMs, ephemeral.fromMs));
    }
  }

  #isFreeFor({ kind, leases = Infinity }: Ephemeral): boolean {
    return kind === 'exclusive' ? this.#holders.size === 0 : !this.#writer && this.#holders.size < leases;
  }

  #hold(ephemeral: Ephemeral, fromMs?: number): void {
    ephemeral.heldFromMs ??= fromMs;
    // Sequence number 0 has no predecessor.
    if (this.#isDoubtful && ephemeral.number !== 0) ephemeral.isDoubtful = true;
    this.#holders.add(ephemeral);
    if (ephemeral.kind === 'exclusive') this.#writer = ephemeral;
  }
}

function waits({ kind, leases, number }: Ephemeral): boolean {
  return (kind === 'exclusive' && number >= 0) || kind === 'shared' || leases !== undefined;
}
