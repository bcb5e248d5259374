import type { Sink } from './append.ts';
import type { RecordOf, TraceRecord } from './record.ts';

/** Items that are read one at a time, now or as they come. An array is one, too. */
export interface Stream<Item> {
  forEach(read: (item: Item) => void): void;
}

type Subscriber = (record: never) => void;

/**
 * Hands the records of a run to subscribers, one at a time, and keeps none. What is built on it works the same for a finished trace and
 * for a run that is still going. Subscribe before the first record.
 *
 * A record goes to the subscribers of its kind, then to those of its actor, then to those of all records.
 */
export class Feed implements Sink {
  length = 0;
  readonly #byKind = new Map<string, Subscriber[]>();
  readonly #byActor = new Map<string, Subscriber[]>();
  readonly #toAll: Subscriber[] = [];
  readonly #forgetters: ((beforeMs: number) => void)[] = [];

  readonly all: Stream<TraceRecord> = { forEach: (read) => this.#toAll.push(read) };

  records<Kind extends TraceRecord['kind']>(kind: Kind): Stream<RecordOf<Kind>> {
    return { forEach: (read) => subscribe(this.#byKind, kind, read) };
  }

  /** @param addresses whole addresses, such as `ana/lock`. */
  steps(...addresses: string[]): Stream<RecordOf<'step'>> {
    return { forEach: (read) => addresses.forEach((address) => subscribe(this.#byActor, address, read)) };
  }

  /** For a subscriber whose memory grows with the run: `drop` may discard whatever was over by `beforeMs`. */
  onForget(drop: (beforeMs: number) => void): void {
    this.#forgetters.push(drop);
  }

  push(record: TraceRecord): void {
    this.length++;
    notify(this.#byKind.get(record.kind), record);
    if (record.kind === 'step') notify(this.#byActor.get(record.actor), record);
    notify(this.#toAll, record);
  }

  forget(beforeMs: number): void {
    for (const drop of this.#forgetters) drop(beforeMs);
  }
}

function subscribe(table: Map<string, Subscriber[]>, key: string, read: Subscriber): void {
  table.set(key, [...(table.get(key) ?? []), read]);
}

function notify(subscribers: readonly Subscriber[] | undefined, record: TraceRecord): void {
  if (subscribers) for (const read of subscribers) read(record as never);
}
