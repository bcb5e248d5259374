/**
 * Finds a stack's pending calls by the number in their names.
 *
 * A `Map` would make a call a third dearer. When its keys keep changing, it keeps replacing its table, and each old table
 * refers to the next. Once one of them has grown old, every call that ends survives until the next full collection.
 */

export interface NumberedCall<Call> {
  readonly number: number;
  /** The next call in the same bucket. Only the table uses it. */
  next: Call | undefined;
}

const prefix = 'call#';
const fewestBuckets = 16;

export function callName(number: number): string {
  return `${prefix}${number}`;
}

/** @returns 3 for `call#3`, and for its attempts, such as `call#3.1.2`. */
function numberIn(name: string): number {
  let number = 0;
  for (let at = prefix.length; at < name.length && name[at] !== '.'; at++)
    number = 10 * number + name.charCodeAt(at) - '0'.charCodeAt(0);
  return number;
}

/** A hash table. Calls are numbered consecutively, so they seldom share a bucket. */
export class PendingCalls<Call extends NumberedCall<Call>> {
  /** Their number is a power of two. */
  #buckets = emptyBuckets<Call>(fewestBuckets);
  #size = 0;

  add(call: Call): void {
    if (++this.#size > this.#buckets.length) this.#resize(4 * this.#buckets.length);
    this.#link(call);
  }

  /** @param name that of a call, or of one of its attempts. */
  find(name: string): Call | undefined {
    const number = numberIn(name);
    let call = this.#buckets[this.#bucketOf(number)];
    while (call && call.number !== number) call = call.next;
    return call;
  }

  /** Does nothing if the call has been removed already. */
  remove(call: Call): void {
    const bucket = this.#bucketOf(call.number);
    let before: Call | undefined;
    for (let each = this.#buckets[bucket]; each !== call; each = each.next) {
      if (!each) return;
      before = each;
    }
    if (before) before.next = call.next;
    else this.#buckets[bucket] = call.next;
    call.next = undefined;
    this.#size--;
  }

  #bucketOf(number: number): number {
    return number & (this.#buckets.length - 1);
  }

  #link(call: Call): void {
    const bucket = this.#bucketOf(call.number);
    call.next = this.#buckets[bucket];
    this.#buckets[bucket] = call;
  }

  /** The table never shrinks, which costs at most 32 bytes for each call of the largest burst. */
  #resize(length: number): void {
    const before = this.#buckets;
    this.#buckets = emptyBuckets(length);
    for (let call of before)
      while (call) {
        const { next } = call;
        this.#link(call);
        call = next;
      }
  }
}

function emptyBuckets<Call>(length: number): (Call | undefined)[] {
  return Array.from({ length }, () => undefined);
}
