import type { Ephemeral, EphemeralQueue } from './ephemeral.ts';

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

/** Records one line: who is in it, and who was there last. Those who lost something are kept longest. */
export class QueueLog {
  readonly path: string;
  isWhole: boolean;
  sweptMs: number | undefined;
  /** See `Line`. */
  missedAt: number[];
  #count = 0;
  readonly #here = new LiveEphemerals();
  /** In the order in which they went. */
  #gone: Ephemeral[] = [];
  #cutAt = 0;

  constructor(path: string, isWhole: boolean) {
    this.path = path;
    this.isWhole = isWhole;
    this.missedAt = isWhole ? [] : [0];
  }

  get isIdle(): boolean {
    return this.#here.size === 0 && !this.#gone.some(isLoss);
  }

  /** How many are kept that have gone. */
  get kept(): number {
    return this.#gone.length;
  }

  markWhole(): void {
    this.isWhole = true;
    this.missedAt = [];
  }

  add(ephemeral: Ephemeral): void {
    this.#count++;
    this.#here.add(ephemeral);
  }

  /** @param one has its end already. */
  remove(ephemeral: Ephemeral): void {
    this.#here.drop();
    // Kept when others are dropped, and nobody could tell any more.
    if (isLoss(ephemeral) && (this.#here.first()?.token ?? Infinity) > ephemeral.token)
      ephemeral.heldFromMs = this.#firstSince(ephemeral);
    this.#gone.push(ephemeral);
  }

  /** Keeps the latest of those that have gone, and again as many of those who lost what they held. */
  trim(most: number): void {
    if (this.#gone.length <= most) return;
    const kept = this.#gone.slice(-most);
    const old = this.#gone.slice(0, -most);
    this.#cutAt = old.at(-1)!.endZxid ?? 0;
    this.#gone = old;
    const there = [...kept, ...this.#here.all()].filter((ephemeral) => ephemeral.token <= this.#cutAt);
    const first = there.reduce<Ephemeral | undefined>((a, b) => (a && a.token < b.token ? a : b), undefined);
    if (first) first.heldFromMs = this.#firstSince(first);
    const losses = old.filter(
      (ephemeral) => isLoss(ephemeral) && (ephemeral.heldFromMs !== undefined || ephemeral.kind !== 'exclusive'),
    );
    this.#gone = [...losses.slice(-most), ...kept];
  }

  /** When the last one before it had gone. */
  #firstSince({ token, number, fromMs }: Ephemeral): number {
    // Those from before the log have no token.
    const before = this.#gone.findLast(
      (ephemeral) => ephemeral.token < token || (ephemeral.token === token && ephemeral.number < number),
    );
    return Math.max(fromMs, before?.toMs ?? fromMs);
  }

  toQueue(): EphemeralQueue {
    return {
      path: this.path,
      ephemerals: [...this.#gone, ...this.#here.all()],
      count: this.#count,
      isWhole: this.isWhole,
      missedAt: this.missedAt,
      cutAt: this.#cutAt,
      sweptMs: this.sweptMs,
    };
  }
}

function isLoss({ end }: Ephemeral): boolean {
  return end === 'expired' || end === 'removed';
}

/**
 * Ephemerals that exist, in the order in which they came. A log has millions that come and go: those that have gone are told by their end
 * and dropped together, which costs less than taking each out.
 */
export class LiveEphemerals {
  #all: Ephemeral[] = [];
  #first = 0;
  #gone = 0;

  get size(): number {
    return this.#all.length - this.#first - this.#gone;
  }

  add(ephemeral: Ephemeral): void {
    this.#all.push(ephemeral);
  }

  /** One of them has its end now. */
  drop(): void {
    this.#gone++;
    for (; this.#gone > 0 && this.#all[this.#first]!.toMs !== undefined; this.#gone--) this.#first++;
    if (this.#first + this.#gone < 16 || this.#first + this.#gone < this.#all.length / 2) return;
    this.#all = this.all();
    [this.#first, this.#gone] = [0, 0];
  }

  first(): Ephemeral | undefined {
    return this.#all[this.#first];
  }

  all(): Ephemeral[] {
    const there = this.#all.slice(this.#first);
    return this.#gone === 0 ? there : there.filter(({ toMs }) => toMs === undefined);
  }
}
