/**
 * Decides what a place is for by what happens there: what several clients have in turn is a lock, however it is called; what stands side by
 * side is a list of registrations. Names decide only where a place has seen too little.
 */
import type { Ephemeral, EphemeralQueue } from './ephemeral.ts';
import { groupBy } from './group-by.ts';
import { knownAt, isCalledLock } from './znode-paths.ts';

export type Purpose = 'lock' | 'election' | 'readWriteLock' | 'semaphore' | 'list';

export interface LockLocation {
  /** The path that the application gave to its library. */
  path: string;
  purpose: Purpose;
  /** Its ephemerals say since when they held. */
  queue: EphemeralQueue;
}

export function locationsIn(lines: readonly EphemeralQueue[]): LockLocation[] {
  return withSemaphores(lines.flatMap(split).map((line) => ({ ...line, ephemerals: withHolders(line) })));
}

/** Below one znode, there may be several locks, each a znode of its own, and a list. */
function split(line: EphemeralQueue): EphemeralQueue[] {
  if (line.recordsHolders) return [line];
  const queue = line.ephemerals.filter(({ kind }) => kind !== 'entry');
  const found: EphemeralQueue[] = queue.length > 0 ? [{ ...line, ephemerals: queue }] : [];
  const entries: Ephemeral[] = [];
  const single = line.ephemerals.filter(({ kind }) => kind === 'entry').sort((a, b) => a.token - b.token);
  // Those with a sequence number by what stands before it.
  for (const [path, all] of groupBy(single, (ephemeral) =>
    ephemeral.number < 0 ? ephemeral.path : ephemeral.path.slice(0, -10),
  )) {
    const ephemerals = all.map((ephemeral): Ephemeral => ({ ...ephemeral, kind: 'exclusive' }));
    const isPlain = all[0]!.number < 0;
    const name = isPlain ? path : line.path;
    const isLock = isPassedOn(all) || (isPlain && isCalledLock(path) && !standsTwice(all));
    if (isLock && !knownAt(path)?.isList)
      // Only one client can have such a znode, so nobody is before its owner.
      found.push({
        ...line,
        path: name,
        ephemerals,
        count: all.length,
        ...(isPlain && { isWhole: true, missedAt: [] }),
      });
    else entries.push(...all);
  }
  if (entries.length > 0) found.push({ ...line, ephemerals: inOrder(entries, line), count: line.count - queue.length });
  return found;
}

function inOrder(some: readonly Ephemeral[], { ephemerals }: EphemeralQueue): Ephemeral[] {
  if (some.length === ephemerals.length) return [...ephemerals];
  const chosen = new Set(some);
  return ephemerals.filter((ephemeral) => chosen.has(ephemeral));
}

/** Unless it says otherwise. Source: `ZkSessionManager` of ZooKeeper's own server, with the default tick of 2 s. */
const leastTimeoutMs = 4000;

/**
 * Whether one client after another had this, and never two at once. A program that is started again has a new session, too, but only after
 * it had stopped: another client was connected while the last owner was still heard from.
 */
function isPassedOn(all: readonly Ephemeral[]): boolean {
  if (standsTwice(all)) return false;
  return all.some((ephemeral, at) => {
    const next = all[at + 1];
    if (!next || next.session === ephemeral.session || ephemeral.toMs === undefined || ephemeral.end === 'unseen')
      return false;
    // An entry may be replaced by the client that created it, in its next session.
    const isLeft = ephemeral.end === 'expired' || ephemeral.removedBy === next.session;
    const heardMs = isLeft ? ephemeral.toMs - (ephemeral.timeoutMs ?? leastTimeoutMs) : ephemeral.toMs;
    return (next.openedMs ?? -Infinity) < heardMs && ephemeral.fromMs !== -Infinity;
  });
}

function standsTwice(all: readonly Ephemeral[]): boolean {
  return all.some((ephemeral, at) => {
    const next = all[at + 1];
    return next !== undefined && next.token < (ephemeral.endZxid ?? Infinity);
  });
}

/** Clients queue for a semaphore's leases: kazoo's for `/pool` in `/pool-__lock__`, Curator's in `/pool/locks`. */
function withSemaphores(lines: readonly EphemeralQueue[]): LockLocation[] {
  const byPath = new Map(lines.map((line) => [line.path, line]));
  const queues = new Set<EphemeralQueue>();
  const places = lines.map((line): LockLocation => {
    const { path } = line;
    const curator = /^(.+)\/leases$/.exec(path)?.[1];
    const queue = byPath.get(curator === undefined ? `${path}-__lock__` : `${curator}/locks`);
    const purpose = purposeOf(line);
    if (!queue) return { path: purpose === 'semaphore' ? (curator ?? path) : path, purpose, queue: line };
    queues.add(queue);
    return { path: curator ?? path, purpose: 'semaphore', queue: semaphore(line, queue) };
  });
  return places.filter(({ queue: line }) => !queues.has(line));
}

function semaphore(line: EphemeralQueue, queue: EphemeralQueue): EphemeralQueue {
  const turns = queue.ephemerals.map((ephemeral): Ephemeral => ({ ...ephemeral, kind: 'turn', heldFromMs: undefined }));
  const bySession = groupBy(turns, ({ session }) => session);
  const leases = line.ephemerals.map((ephemeral): Ephemeral => {
    // Its owner leaves the queue once it knows that this lease is not one too many.
    const turn = bySession.get(ephemeral.session)?.find(({ fromMs, toMs = Infinity }) => {
      return fromMs <= ephemeral.fromMs && toMs >= ephemeral.fromMs;
    });
    return { ...ephemeral, kind: 'lease', heldFromMs: turn ? turn.toMs : ephemeral.heldFromMs };
  });
  return { ...line, ephemerals: [...leases, ...turns], isWhole: line.isWhole && queue.isWhole };
}

function purposeOf({ path, ephemerals }: EphemeralQueue): Purpose {
  const has = (kind: string) => ephemerals.some((ephemeral) => ephemeral.kind === kind);
  if (has('lease')) return 'semaphore';
  if (has('shared')) return 'readWriteLock';
  if (!has('exclusive')) return 'list';
  const isElection = /elect|leader|master|controller|latch/i.test(path) || /latch-|[/_-]n_/.test(ephemerals[0]!.path);
  return isElection ? 'election' : 'lock';
}

/** Works out the holders from the queue: a contender with nobody to wait for holds the lock. */

/** Something that came or went, in the order of the log. */
interface Step {
  zxid: number;
  one: Ephemeral;
  comes: boolean;
}

/**
 * @returns copies of a line's ephemerals that say since when each held.
 *
 * The first in line holds, or all readers before the first writer, or as many as there are leases. All that one transaction does
 * happens at once: a session that is first and second in line does not hold twice when it ends.
 */
export function withHolders({
  ephemerals,
  isWhole,
  missedAt = isWhole ? [] : [0],
  cutAt = 0,
  recordsHolders,
}: EphemeralQueue): Ephemeral[] {
  if (recordsHolders) return [...ephemerals];
  const all = ephemerals.map((ephemeral): Ephemeral => {
    if (!waits(ephemeral)) return { ...ephemeral, heldFromMs: ephemeral.fromMs };
    return { ...ephemeral, heldFromMs: cutAt > 0 && ephemeral.token <= cutAt ? ephemeral.heldFromMs : undefined };
  });
  const queue = new Queue(missedAt);
  const steps = all
    .filter((ephemeral) => waits(ephemeral) && (ephemeral.endZxid ?? Infinity) > cutAt)
    .flatMap((ephemeral): Step[] => {
      const comes: Step = { zxid: ephemeral.token || (ephemeral.fromZxid ?? 0), one: ephemeral, comes: true };
      return ephemeral.endZxid === undefined
        ? [comes]
        : [comes, { zxid: ephemeral.endZxid, one: ephemeral, comes: false }];
    })
    .sort((a, b) => a.zxid - b.zxid || Number(b.comes) - Number(a.comes) || a.one.number - b.one.number);
  for (let at = 0; at < steps.length;) {
    const { zxid } = steps[at]!;
    let atMs = -Infinity;
    for (let step = steps[at]; step?.zxid === zxid; step = steps[++at]) {
      queue.apply(step);
      atMs = Math.max(atMs, step.comes ? step.one.fromMs : step.one.toMs!);
    }
    queue.promote(zxid, atMs);
  }
  return all;
}

class Queue {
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

  apply({ one, comes }: Step): void {
    if (comes) {
      this.#all.push(one);
      // It held when its line was cut; and the holder of the write lock may also read.
      if (one.heldFromMs !== undefined) this.#hold(one);
      else if (one.kind === 'shared' && this.#writer?.session === one.session) this.#hold(one, one.fromMs);
      return;
    }
    this.#gone.add(one);
    if (!this.#holders.delete(one)) return;
    if (this.#writer === one) this.#writer = undefined;
    // Somebody had it and gave it back: nobody unknown was before them.
    if (one.end === 'released' || one.end === 'closed') this.#isDoubtful = false;
  }

  promote(zxid: number, atMs: number): void {
    while ((this.#missedAt[this.#missed] ?? Infinity) <= zxid) {
      this.#missed++;
      this.#isDoubtful = true;
    }
    for (; this.#next < this.#all.length; this.#next++) {
      const one = this.#all[this.#next]!;
      if (this.#gone.delete(one) || this.#holders.has(one)) continue;
      if (!this.#isFreeFor(one)) return;
      this.#hold(one, Math.max(atMs, one.fromMs));
    }
  }

  #isFreeFor({ kind, leases = Infinity }: Ephemeral): boolean {
    return kind === 'exclusive' ? this.#holders.size === 0 : !this.#writer && this.#holders.size < leases;
  }

  #hold(ephemeral: Ephemeral, fromMs?: number): void {
    ephemeral.heldFromMs ??= fromMs;
    // With the number 0, there was nobody before it.
    if (this.#isDoubtful && ephemeral.number !== 0) ephemeral.isDoubtful = true;
    this.#holders.add(ephemeral);
    if (ephemeral.kind === 'exclusive') this.#writer = ephemeral;
  }
}

function waits({ kind, leases, number }: Ephemeral): boolean {
  return (kind === 'exclusive' && number >= 0) || kind === 'shared' || leases !== undefined;
}
