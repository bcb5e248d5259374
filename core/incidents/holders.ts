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
import { GateLine } from '../analysis/facts/gate/line.ts';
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
 * A transaction is atomic: a session that is both first and second in the queue does not hold twice when it ends.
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

/** Adds to a line what only a log needs: its gaps, and the readers that skip the line. */
class QueueReplay {
  readonly #missedAt: readonly number[];
  readonly #line = new GateLine<Ephemeral>(({ kind, leases = Infinity }) => (kind === 'exclusive' ? 1 : leases));
  /** How many gaps have been passed. */
  #missed = 0;
  #isDoubtful = false;

  constructor(missedAt: readonly number[]) {
    this.#missedAt = missedAt;
  }

  apply({ ephemeral, isCreation }: Step): void {
    if (!isCreation) {
      // A client released it, so most likely no unknown predecessor was left. It may also have given up waiting.
      const hasHeld = this.#line.leave(ephemeral);
      if (hasHeld && (ephemeral.end === 'released' || ephemeral.end === 'closed')) this.#isDoubtful = false;
      return;
    }
    // One with a start held at the point where the queue was trimmed.
    const skipsLine = ephemeral.heldFromMs !== undefined || (ephemeral.kind === 'shared' && this.#admits(ephemeral));
    if (!skipsLine) return this.#line.join(ephemeral);
    this.#line.join(ephemeral, () => false);
    this.#line.holders.add(ephemeral);
    this.#hold(ephemeral, ephemeral.fromMs);
  }

  promote(zxid: number, atMs: number): void {
    while ((this.#missedAt[this.#missed] ?? Infinity) <= zxid) {
      this.#missed++;
      this.#isDoubtful = true;
    }
    for (const ephemeral of this.#line.promote()) this.#hold(ephemeral, Math.max(atMs, ephemeral.fromMs));
  }

  /** Whether its library would let a new reader skip the queue. */
  #admits(reader: Ephemeral): boolean {
    const { holders } = this.#line;
    // A writer holds alone, apart from the readers that have skipped the queue since.
    const [holder] = holders;
    const writer = holder?.kind === 'exclusive' ? holder : undefined;
    const isCurator = isCuratorReader(reader.path);
    if (isCurator && holder && reader.number <= holder.number) {
      // A snapshot lacks the write lock that was downgraded, so the next writer only seemed to be first.
      if (writer && reader.number < writer.number && holders.delete(writer)) writer.heldFromMs = undefined;
      return true;
    }
    if (!writer || reader.session === '' || writer.session !== reader.session) return false;
    if (!isCurator && !isSameContender(reader.path, writer.path)) return false;
    if (!this.#line.waiters().some(({ kind }) => kind === 'exclusive')) return true;
    if (isCurator) reader.mayBeDowngrade ??= true;
    return false;
  }

  #hold(ephemeral: Ephemeral, fromMs: number): void {
    ephemeral.heldFromMs ??= fromMs;
    // Sequence number 0 has no predecessor.
    if (this.#isDoubtful && ephemeral.number !== 0) ephemeral.isDoubtful = true;
    if (this.#missed > 0 && ephemeral.number !== 0) ephemeral.isPresumed = true;
  }
}

function waits({ kind, leases, number }: Ephemeral): boolean {
  return (kind === 'exclusive' && number >= 0) || kind === 'shared' || leases !== undefined;
}
