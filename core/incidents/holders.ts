/**
 * Replays a queue to find who held it when. Libraries agree on the order, except when a writer asks for the read lock:
 *
 *   kazoo, zootrope/client   the reader waits like any other
 *   our lock machine         it waits only for other contenders' writers
 *   Curator since 5.5        it holds at once, and reuses the writer's sequence number so that the next writer waits
 *   Curator before 5.5       it holds at once, but a writer that is already queued doesn't wait for it
 *
 * Curator does this only for the thread that holds the write lock, and znodes don't show threads.
 *
 * Source: kazoo's `recipe/lock.py`; Curator's `InterProcessReadWriteLock`, and CURATOR-621.
 */
import { creationZxid, type Ephemeral, type EphemeralQueue } from './ephemeral.ts';
import { isCuratorReader, isSameContender } from './znode-paths.ts';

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
export function withHolders(queue: EphemeralQueue): Ephemeral[] {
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
      const creation = { zxid: creationZxid(ephemeral), ephemeral, isCreation: true };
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
      // It held at the point where the queue was trimmed.
      if (ephemeral.heldFromMs !== undefined) this.#hold(ephemeral);
      else if (ephemeral.kind === 'shared') this.#admitEarly(ephemeral);
      return;
    }
    this.#gone.add(ephemeral);
    if (!this.#holders.delete(ephemeral)) return;
    if (this.#writer === ephemeral) this.#writer = undefined;
    // A client released it, so most likely no unknown predecessor was left. It may also have given up waiting.
    if (ephemeral.end === 'released' || ephemeral.end === 'closed') this.#isDoubtful = false;
  }

  promote(zxid: number, atMs: number): void {
    while ((this.#missedAt[this.#missed] ?? Infinity) <= zxid) {
      this.#missed++;
      this.#isDoubtful = true;
    }
    for (; this.#next < this.#all.length; this.#next++) {
      const ephemeral = this.#all[this.#next]!;
      if (this.#gone.has(ephemeral) || this.#holders.has(ephemeral)) continue;
      if (!this.#isFreeFor(ephemeral)) return;
      this.#hold(ephemeral, Math.max(atMs, ephemeral.fromMs));
    }
  }

  /** Lets a new reader skip the queue if its library would. */
  #admitEarly(reader: Ephemeral): void {
    const writer = this.#writer;
    const isCurator = isCuratorReader(reader.path);
    const [holder] = this.#holders;
    if (isCurator && holder && reader.number <= holder.number) {
      // A snapshot lacks the write lock that was downgraded, so the next writer only seemed to be first.
      if (writer && reader.number < writer.number) this.#requeue(writer);
      this.#hold(reader, reader.fromMs);
      return;
    }
    if (!writer || reader.session === '' || writer.session !== reader.session) return;
    if (!isCurator && !isSameContender(reader.path, writer.path)) return;
    const waiting = this.#all.slice(this.#next).filter((other) => !this.#gone.has(other));
    if (!waiting.some(({ kind }) => kind === 'exclusive')) this.#hold(reader, reader.fromMs);
    else if (isCurator) reader.mayBeDowngrade ??= true;
  }

  #requeue(writer: Ephemeral): void {
    writer.heldFromMs = undefined;
    this.#holders.delete(writer);
    this.#writer = undefined;
    this.#next = this.#all.lastIndexOf(writer);
  }

  #isFreeFor({ kind, leases = Infinity }: Ephemeral): boolean {
    return kind === 'exclusive' ? this.#holders.size === 0 : !this.#writer && this.#holders.size < leases;
  }

  #hold(ephemeral: Ephemeral, fromMs?: number): void {
    ephemeral.heldFromMs ??= fromMs;
    // Sequence number 0 has no predecessor.
    if (this.#isDoubtful && ephemeral.number !== 0) ephemeral.isDoubtful = true;
    if (this.#missed > 0 && ephemeral.number !== 0) ephemeral.isPresumed = true;
    this.#holders.add(ephemeral);
    if (ephemeral.kind === 'exclusive') this.#writer = ephemeral;
  }
}

function waits({ kind, leases, number }: Ephemeral): boolean {
  return (kind === 'exclusive' && number >= 0) || kind === 'shared' || leases !== undefined;
}
