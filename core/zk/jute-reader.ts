/**
 * Jute, ZooKeeper's serialisation: big-endian integers, everything of variable length after a 4-byte count, where
 * -1 stands for null.
 *
 * Every read names its field, for error messages. Every length is checked against the remaining input before it is
 * used.
 *
 * Source: `org.apache.jute.BinaryInputArchive` and `BinaryOutputArchive` of Apache ZooKeeper 3.8.
 */
import { toBase64 } from './base64.ts';
import { toNumber } from './int64.ts';
import { decodeUtf8 } from './utf8.ts';
import { WireError } from './wire-error.ts';

/** A class rather than closures, because there is one reader for every frame. */
export class JuteReader {
  readonly #bytes: Uint8Array;
  readonly #decodeText: typeof decodeUtf8;
  readonly #forNull: string | undefined;
  #at: number;
  readonly #to: number;

  /**
   * @param decodeText decodes the bytes of a string.
   * @param forNull what a required string reads as if it is null. Without this, null is an error.
   * @param from with `to`, the range of `bytes` to read.
   */
  constructor(bytes: Uint8Array, decodeText = decodeUtf8, forNull?: string, from = 0, to = bytes.length) {
    this.#bytes = bytes;
    this.#decodeText = decodeText;
    this.#forNull = forNull;
    this.#at = from;
    this.#to = to;
  }

  int(what: string): number {
    return int32(this.#bytes, this.#take(4, what));
  }

  long(what: string): bigint {
    const from = this.#take(8, what);
    return (BigInt(int32(this.#bytes, from)) << 32n) | BigInt(int32(this.#bytes, from + 4) >>> 0);
  }

  /** As `toNumber` of a long, without a bigint in between. @throws {WireError} beyond 2^53. */
  exactLong(what: string): number {
    const from = this.#take(8, what);
    const number = int32(this.#bytes, from) * 2 ** 32 + (int32(this.#bytes, from + 4) >>> 0);
    if (Number.isSafeInteger(number)) return number;
    this.#at = from;
    return toNumber(this.long(what), what);
  }

  /** As `toHexId` of a long, without a bigint in between. */
  hexLong(what: string): string {
    const from = this.#take(8, what);
    return hexOf(int32(this.#bytes, from) >>> 0, int32(this.#bytes, from + 4) >>> 0);
  }

  bool(what: string): boolean {
    return this.#bytes[this.#take(1, what)] !== 0;
  }

  /** Returns a copy, because the socket's buffer may be reused. */
  buffer(what: string): Uint8Array | null {
    const length = this.#length(what);
    if (length === null) return null;
    const from = this.#take(length, what);
    return new Uint8Array(this.#bytes.subarray(from, from + length));
  }

  /** A buffer as messages show it. Null is not the same as empty. */
  base64(what: string): string | null {
    const bytes = this.buffer(what);
    if (bytes === null) return null;
    return bytes.length === 0 ? '' : toBase64(bytes);
  }

  skip(what: string): void {
    this.#take(this.#length(what) ?? 0, what);
  }

  ustring(what: string): string {
    const text = this.nullableString(what) ?? this.#forNull;
    if (text === undefined) throw new WireError(`${what} is null`);
    return text;
  }

  nullableString(what: string): string | null {
    const length = this.#length(what);
    if (length === null) return null;
    const from = this.#take(length, what);
    return this.#decodeText(this.#bytes, from, from + length);
  }

  /**
   * A negative count other than -1 means no items.
   *
   * @param minItemBytes used to reject a count that can't fit, before any item is read.
   */
  vector<Item>(what: string, minItemBytes: number, readItem: () => Item): Item[] | null {
    const length = this.#count(what);
    if (length === null) return null;
    if (length * minItemBytes > this.left())
      throw new WireError(`${what} has ${length} items, and ${this.left()} bytes are left`);
    const items: Item[] = [];
    for (let index = 0; index < length; index++) items.push(readItem());
    return items;
  }

  left(): number {
    return this.#to - this.#at;
  }

  /** @throws {WireError} when something is left over. */
  end(what: string): void {
    if (this.left() > 0) throw new WireError(`${this.left()} bytes too many after ${what}`);
  }

  /** Consumes this many bytes. @returns the offset at which they begin. */
  #take(length: number, what: string): number {
    if (length > this.left()) throw new WireError(`${what} takes ${length} bytes, and ${this.left()} are left`);
    const from = this.#at;
    this.#at += length;
    return from;
  }

  /** A count of bytes or items; null for -1. */
  #count(what: string): number | null {
    if (this.left() < 4) throw new WireError(`the length of ${what} takes 4 bytes, and ${this.left()} are left`);
    const length = int32(this.#bytes, this.#take(4, what));
    return length === -1 ? null : length;
  }

  #length(what: string): number | null {
    const length = this.#count(what);
    if (length !== null && length < 0) throw new WireError(`${what} has length ${length}`);
    return length;
  }
}

const idCacheSize = 1024;
const idCache: { high: number; low: number; text: string }[] = [];

/** Cached, because a log repeats a few session ids millions of times, and a reused string is a faster map key. */
function hexOf(high: number, low: number): string {
  const place = (low ^ (low >>> 16)) % idCacheSize;
  const last = idCache[place];
  if (last?.high === high && last.low === low) return last.text;
  const text = high === 0 ? `0x${low.toString(16)}` : `0x${high.toString(16)}${low.toString(16).padStart(8, '0')}`;
  idCache[place] = { high, low, text };
  return text;
}

/** A DataView would be one more allocation for every frame. */
function int32(bytes: Uint8Array, at: number): number {
  return (bytes[at]! << 24) | (bytes[at + 1]! << 16) | (bytes[at + 2]! << 8) | bytes[at + 3]!;
}
