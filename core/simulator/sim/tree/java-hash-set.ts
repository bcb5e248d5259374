import { NameList, type Names } from '../../../zk/name-list.ts';

const loadFactor = 0.75;

/** This many buckets are listed together, and relisted when one of them changes. */
const bucketsInPart = 512;

/**
 * A set of strings with the iteration order of `java.util.HashSet`.
 *
 * The order is visible on the wire: getChildren lists children in it, and a closed session's ephemerals are deleted in
 * it. It is neither creation order nor alphabetical, so it exposes clients that rely on either.
 *
 * The capacity never shrinks, and a bucket keeps insertion order. Limitation: buckets of more than eight, which Java
 * turns into trees, are not modelled. Source: `java.util.HashMap` of OpenJDK 17 (from 19 on, a clone is sized
 * differently).
 */
export class JavaHashSet {
  readonly #hashes = new Map<string, number>();
  #capacity: number;
  #buckets: (string[] | undefined)[];
  /** The keys of each part as last listed, and the parts that have changed since. */
  #parts: readonly (readonly string[])[] = [];
  readonly #stale = new Set<number>();
  #characters = 0;
  #list: Names | undefined;

  /** @param initialCapacity a power of two; 16 is Java's default. */
  constructor(initialCapacity = 16) {
    this.#capacity = initialCapacity;
    this.#buckets = emptyBuckets(initialCapacity);
  }

  get size(): number {
    return this.#hashes.size;
  }

  add(key: string): void {
    if (this.#hashes.has(key)) return;
    const hash = spread(javaHashCode(key));
    this.#hashes.set(key, hash);
    this.#characters += key.length;
    this.#put(key, hash);
    if (this.#hashes.size > this.#capacity * loadFactor) this.#grow();
  }

  delete(key: string): void {
    const hash = this.#hashes.get(key);
    if (hash === undefined) return;
    this.#hashes.delete(key);
    this.#characters -= key.length;
    const bucket = this.#buckets[this.#touch(hash)]!;
    bucket.splice(bucket.indexOf(key), 1);
  }

  /** The keys in iteration order. */
  keys(from = 0, to = this.#capacity): string[] {
    const all: string[] = [];
    for (let at = from; at < to; at++) {
      const bucket = this.#buckets[at];
      if (bucket !== undefined) for (let place = 0; place < bucket.length; place++) all.push(bucket[place]!);
    }
    return all;
  }

  /** An immutable snapshot of the keys, which shares its unchanged parts with later snapshots. */
  listed(): Names {
    if (this.#list) return this.#list;
    const next = [...this.#parts];
    for (let part = 0; part * bucketsInPart < this.#capacity; part++) {
      if (next[part] && !this.#stale.has(part)) continue;
      next[part] = this.keys(part * bucketsInPart, Math.min(this.#capacity, (part + 1) * bucketsInPart));
    }
    this.#stale.clear();
    this.#parts = next;
    return (this.#list = next.length === 1 ? next[0]! : new NameList(next, this.size, this.#characters));
  }

  /** Like Java's `clone()`, sizes the copy by the current contents, which can change the order. */
  clone(): JavaHashSet {
    const copy = new JavaHashSet(cloneCapacity(this.size));
    for (const key of this.keys()) copy.add(key);
    return copy;
  }

  /** Invalidates the cached listing of a hash's bucket. @returns the bucket's index. */
  #touch(hash: number): number {
    const at = hash & (this.#capacity - 1);
    this.#stale.add(Math.floor(at / bucketsInPart));
    this.#list = undefined;
    return at;
  }

  #put(key: string, hash: number): void {
    const at = this.#touch(hash);
    const bucket = this.#buckets[at];
    if (bucket) bucket.push(key);
    else this.#buckets[at] = [key];
  }

  /** Splits each bucket in two, keeping the order within it. */
  #grow(): void {
    const before = this.keys();
    this.#capacity *= 2;
    this.#buckets = emptyBuckets(this.#capacity);
    this.#parts = [];
    for (const key of before) this.#put(key, this.#hashes.get(key)!);
  }
}

/** Filled up front, because engines turn a sparse array into a slow dictionary. */
function emptyBuckets(capacity: number): undefined[] {
  return new Array<undefined>(capacity).fill(undefined);
}

/** Source: `HashMap.putMapEntries`, which does nothing for an empty map, and `tableSizeFor`. */
function cloneCapacity(size: number): number {
  if (size === 0) return 16;
  const wanted = Math.floor(size / loadFactor + 1);
  let capacity = 1;
  while (capacity < wanted) capacity *= 2;
  return capacity;
}

/** Source: `String.hashCode`. */
export function javaHashCode(text: string): number {
  let hash = 0;
  for (let at = 0; at < text.length; at++) hash = (Math.imul(31, hash) + text.charCodeAt(at)) | 0;
  return hash;
}

/** Source: `HashMap.hash`. `ConcurrentHashMap.spread` differs only in the sign bit, which never affects the bucket. */
export function spread(hash: number): number {
  return hash ^ (hash >>> 16);
}
