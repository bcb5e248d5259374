import { type Ephemeral, type EphemeralQueue, isLoss } from './ephemeral.ts';

/** Deleted ephemerals kept in each queue, however many queues there are. */
const minKept = 4;
/** Above this many queues, idle ones are forgotten. */
const maxQueues = 50_000;

/** All queues of a transaction log, by path, in bounded memory. */
export class QueueLogs {
  readonly #logs = new Map<string, QueueLog>();
  readonly #maxDeleted: number;
  #deleted = 0;
  #keptPerQueue: number;
  #trimAbove: number;
  #forgetAt = maxQueues;

  /** @param maxDeleted how many deleted ephemerals to keep in all. */
  constructor(maxDeleted: number) {
    this.#maxDeleted = this.#keptPerQueue = this.#trimAbove = maxDeleted;
  }

  get(path: string): QueueLog | undefined {
    return this.#logs.get(path);
  }

  all(): Iterable<QueueLog> {
    return this.#logs.values();
  }

  /** @param isWhole applies only if the queue is new. */
  open(path: string, isWhole: boolean): QueueLog {
    let log = this.#logs.get(path);
    if (log) return log;
    if (this.#logs.size >= this.#forgetAt) this.#forgetIdle();
    this.#logs.set(path, (log = new QueueLog(path, isWhole)));
    return log;
  }

  remove(log: QueueLog, ephemeral: Ephemeral): void {
    log.remove(ephemeral);
    if (++this.#deleted > this.#trimAbove) this.#trim();
  }

  #forgetIdle(): void {
    for (const [path, log] of this.#logs)
      if (log.isIdle) {
        this.#deleted -= log.kept;
        this.#logs.delete(path);
      }
    this.#forgetAt = Math.max(maxQueues, 2 * this.#logs.size);
  }

  /** Keeps less of each queue until half of the room is free again. */
  #trim(): void {
    const least = Math.min(minKept, this.#maxDeleted);
    for (;;) {
      this.#deleted = 0;
      for (const log of this.#logs.values()) {
        log.trim(this.#keptPerQueue);
        this.#deleted += log.kept;
      }
      if (this.#deleted <= this.#maxDeleted / 2 || this.#keptPerQueue === least) break;
      this.#keptPerQueue = Math.max(least, Math.floor(this.#keptPerQueue / 2));
    }
    this.#trimAbove = Math.max(this.#maxDeleted, 2 * this.#deleted);
  }
}

/** The history of one queue: its current ephemerals and the most recently deleted ones. Lost locks are kept longest. */
export class QueueLog {
  readonly path: string;
  isWhole: boolean;
  sweptMs: number | undefined;
  /** See `EphemeralQueue`. */
  missedAt: number[];
  #count = 0;
  readonly #live = new LiveEphemerals();
  /** In order of deletion. */
  #deleted: Ephemeral[] = [];
  #cutAt = 0;

  constructor(path: string, isWhole: boolean) {
    this.path = path;
    this.isWhole = isWhole;
    this.missedAt = isWhole ? [] : [0];
  }

  get isIdle(): boolean {
    return this.#live.size === 0 && !this.#deleted.some(isLoss);
  }

  /** How many deleted ephemerals it keeps. */
  get kept(): number {
    return this.#deleted.length;
  }

  markWhole(): void {
    this.isWhole = true;
    this.missedAt = [];
  }

  add(ephemeral: Ephemeral): void {
    this.#count++;
    this.#live.add(ephemeral);
  }

  /** @param ephemeral with its end already set. */
  remove(ephemeral: Ephemeral): void {
    this.#live.drop();
    // Work it out now: once its predecessors have been dropped, it can't be inferred.
    if (isLoss(ephemeral) && (this.#live.first()?.token ?? Infinity) > ephemeral.token)
      ephemeral.heldFromMs = this.#firstSince(ephemeral);
    this.#deleted.push(ephemeral);
  }

  /** Keeps the `most` latest deleted ephemerals, and as many older ones that lost what they held. */
  trim(most: number): void {
    if (this.#deleted.length <= most) return;
    const kept = this.#deleted.slice(-most);
    const old = this.#deleted.slice(0, -most);
    this.#cutAt = old.at(-1)!.endZxid ?? 0;
    this.#deleted = old;
    const live = [...kept, ...this.#live.all()].filter((ephemeral) => ephemeral.token <= this.#cutAt);
    const first = live.reduce<Ephemeral | undefined>((a, b) => (a && a.token < b.token ? a : b), undefined);
    if (first) first.heldFromMs = this.#firstSince(first);
    const losses = old.filter(
      (ephemeral) => isLoss(ephemeral) && (ephemeral.heldFromMs !== undefined || ephemeral.kind !== 'exclusive'),
    );
    this.#deleted = [...losses.slice(-most), ...kept];
  }

  /** When its last predecessor was deleted. */
  #firstSince({ token, number, fromMs }: Ephemeral): number {
    // Those from before the log have no token.
    const before = this.#deleted.findLast(
      (ephemeral) => ephemeral.token < token || (ephemeral.token === token && ephemeral.number < number),
    );
    return Math.max(fromMs, before?.toMs ?? fromMs);
  }

  toQueue(): EphemeralQueue {
    return {
      path: this.path,
      ephemerals: [...this.#deleted, ...this.#live.all()],
      count: this.#count,
      isWhole: this.isWhole,
      missedAt: this.missedAt,
      cutAt: this.#cutAt,
      sweptMs: this.sweptMs,
    };
  }
}

/**
 * The ephemerals that exist, in order of creation. A log has millions, so deleted ones are recognised by their `toMs`
 * and removed in batches.
 */
export class LiveEphemerals {
  #all: Ephemeral[] = [];
  #first = 0;
  #deleted = 0;

  get size(): number {
    return this.#all.length - this.#first - this.#deleted;
  }

  add(ephemeral: Ephemeral): void {
    this.#all.push(ephemeral);
  }

  /** Call it after setting the end of one of them. */
  drop(): void {
    this.#deleted++;
    for (; this.#deleted > 0 && this.#all[this.#first]!.toMs !== undefined; this.#deleted--) this.#first++;
    if (this.#first + this.#deleted < 16 || this.#first + this.#deleted < this.#all.length / 2) return;
    this.#all = this.all();
    [this.#first, this.#deleted] = [0, 0];
  }

  first(): Ephemeral | undefined {
    return this.#all[this.#first];
  }

  all(): Ephemeral[] {
    const live = this.#all.slice(this.#first);
    return this.#deleted === 0 ? live : live.filter(({ toMs }) => toMs === undefined);
  }
}
