/** Works out the holders from the queue: a contender with nobody to wait for holds the lock. */
import type { Ephemeral, EphemeralQueue } from './ephemeral.ts';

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
export function withHolds({
  ephemerals,
  isWhole,
  missedAt = isWhole ? [] : [0],
  cutAt = 0,
  isTold,
}: EphemeralQueue): Ephemeral[] {
  if (isTold) return [...ephemerals];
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
