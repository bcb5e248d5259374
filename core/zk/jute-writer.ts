import { fromBase64 } from './base64.ts';
import { fromNumber } from './int64.ts';
import { encodeUtf8 } from './utf8.ts';
import { WireError } from './wire-error.ts';

/** @returns what `write` wrote, with the 4-byte length prefix that every message needs. */
export function writeFrame(write: (jute: JuteWriter) => void): Uint8Array {
  const writer = spare ?? new JuteWriter();
  // If `write` throws, the writer is discarded. A nested call gets a new one.
  spare = undefined;
  writer.begin();
  write(writer);
  const frame = writer.frame();
  spare = writer;
  return frame;
}

export class JuteWriter {
  #bytes = new Uint8Array(slabBytes);
  #begin = 0;
  #at = 0;

  begin(): void {
    this.#at = this.#begin;
    this.#grow(4);
  }

  /**
   * Finishes the current frame. The next one starts right after it.
   *
   * @throws {WireError} when a value without a length was written, which would corrupt all later frames too.
   */
  frame(): Uint8Array {
    const begin = this.#begin;
    if (!Number.isInteger(this.#at)) throw new WireError('a value without a length');
    this.#putInt32(begin, this.#at - begin - 4);
    this.#begin = this.#at;
    return this.#bytes.subarray(begin, this.#at);
  }

  int(value: number, what: string): void {
    if ((value | 0) !== value) throw new WireError(`${what} ${value} is not a 32-bit integer`);
    this.#putInt32(this.#grow(4), value);
  }

  long(value: bigint): void {
    const from = this.#grow(8);
    this.#putInt32(from, Number(BigInt.asIntN(32, value >> 32n)));
    this.#putInt32(from + 4, Number(BigInt.asIntN(32, value)));
  }

  exactLong(value: number, what: string): void {
    this.long(fromNumber(value, what));
  }

  bool(value: boolean): void {
    const at = this.#grow(1);
    this.#bytes[at] = value ? 1 : 0;
  }

  buffer(value: Uint8Array | null): void {
    this.int(value === null ? -1 : value.length, 'a length');
    if (value !== null) this.raw(value);
  }

  base64(data: string | null): void {
    if (data === '') this.int(0, 'a length');
    else this.buffer(data === null ? null : fromBase64(data));
  }

  /** Bytes that need no length in front. */
  raw(value: Uint8Array): void {
    const from = this.#grow(value.length);
    this.#bytes.set(value, from);
  }

  ustring(value: string | null): void {
    if (value !== null && typeof value !== 'string') throw new WireError(`${typeof value} in place of text`);
    if (value === null || !this.#ascii(value)) this.buffer(value === null ? null : encodeUtf8(value));
  }

  vector<Item>(items: readonly Item[], writeItem: (item: Item) => void): void {
    this.int(items.length, 'a length');
    for (const item of items) writeItem(item);
  }

  /** The fast path for ASCII text. @returns false, having written nothing, for any other text. */
  #ascii(text: string): boolean {
    const from = this.#grow(4 + text.length);
    for (let index = 0; index < text.length; index++) {
      const unit = text.charCodeAt(index);
      if (unit >= 0x80) {
        this.#at = from;
        return false;
      }
      this.#bytes[from + 4 + index] = unit;
    }
    this.#putInt32(from, text.length);
    return true;
  }

  #grow(length: number): number {
    if (this.#at + length > this.#bytes.length) this.#move(length);
    const from = this.#at;
    this.#at = from + length;
    return from;
  }

  /** Moves the frame so far to a new slab, with room for this many more bytes and for its current size again. */
  #move(length: number): void {
    const written = this.#bytes.subarray(this.#begin, this.#at);
    this.#bytes = new Uint8Array(Math.max(slabBytes, 2 * written.length + length));
    this.#bytes.set(written);
    this.#begin = 0;
    this.#at = written.length;
  }

  #putInt32(at: number, value: number): void {
    this.#bytes[at] = value >> 24;
    this.#bytes[at + 1] = value >> 16;
    this.#bytes[at + 2] = value >> 8;
    this.#bytes[at + 3] = value;
  }
}

/** Frames share slabs of this size, because allocating a buffer for each would cost more than filling it. */
const slabBytes = 8 * 1024;

/** Reused, because frames are nearly always written one after another. */
let spare: JuteWriter | undefined;
