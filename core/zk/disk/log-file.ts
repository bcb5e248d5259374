import { WireError } from '../wire-error.ts';
import { fileHeaderBytes, findRecord, isTransactionLog, nextRecord } from './log-record.ts';
import { type Reading, readTransaction, type Transaction } from './transaction.ts';

/** A bad record: `cut` if the server didn't finish writing it, otherwise `damaged`. */
export interface Damage {
  is: 'cut' | 'damaged';
  atByte: number;
  /** Whether valid transactions follow it. */
  goesOn: boolean;
}

export interface LogReadOptions extends Reading {
  onDamage?: (damage: Damage) => void;
}

const firstBytes = 512 * 1024;

/**
 * Reads a transaction log in batches, skipping damaged records. The server may still be writing to it.
 *
 * @param pieces the file in chunks. A chunk's memory may be reused once the next is requested.
 */
export function* transactionsIn(
  pieces: Iterable<Uint8Array>,
  { onDamage, ...reading }: LogReadOptions = {},
): Generator<readonly Transaction[], void> {
  let buffer = new Uint8Array(firstBytes);
  // `at` and `length` are relative to the buffer, which starts at `offset` in the file.
  let [at, length, offset] = [fileHeaderBytes, 0, 0];
  let damage: Omit<Damage, 'goesOn'> | undefined;
  let isPadding = false;

  /** @returns what can be read so far. */
  function take(isLast: boolean): Transaction[] {
    const read: Transaction[] = [];
    for (;;) {
      if (isPadding) {
        at = endOfZeros(buffer, at, length);
        if (at === length) return read;
        // A record begins with zeros, too.
        at = Math.max(0, at - 8);
        isPadding = false;
        damage ??= { is: 'damaged', atByte: offset + at };
      }
      if (damage) {
        const next = findRecord(buffer, at, length, isLast);
        at = next.at;
        if (!next.isFound) return read;
      }
      const piece = nextRecord(buffer, at, length);
      if (piece.is === 'more' && !(isLast && at < length)) return read;
      const transaction = piece.is === 'record' ? parse(buffer, piece, reading) : undefined;
      if (piece.is === 'record' && transaction) {
        if (damage) {
          onDamage?.({ is: 'damaged', atByte: damage.atByte, goesOn: true });
          transaction.isAfterDamage = true;
          damage = undefined;
        }
        read.push(transaction);
        at = piece.next;
      } else if (piece.is === 'end') isPadding = true;
      else {
        // Either the last record is cut off, or its length is damaged and more records follow.
        damage ??= { is: piece.is === 'cut' || piece.is === 'more' ? 'cut' : 'damaged', atByte: offset + at };
        at++;
      }
    }
  }

  for (const piece of pieces) {
    if (length + piece.length > buffer.length) {
      // Before the first chunk, `at` is beyond `length`.
      const done = Math.min(at, length);
      const needed = length - done + piece.length;
      const whole = needed > buffer.length ? new Uint8Array(2 * needed) : buffer;
      whole.set(buffer.subarray(done, length));
      buffer = whole;
      [at, length, offset] = [at - done, length - done, offset + done];
    }
    buffer.set(piece, length);
    length += piece.length;
    if (length < fileHeaderBytes) continue;
    if (offset === 0 && at === fileHeaderBytes && !isTransactionLog(buffer))
      return onDamage?.({ is: 'damaged', atByte: 0, goesOn: false });
    yield take(false);
  }
  yield take(true);
  if (damage) onDamage?.({ ...damage, goesOn: false });
}

function endOfZeros(bytes: Uint8Array, from: number, to: number): number {
  let at = from;
  while (at < to && (at & 3) !== 0) if (bytes[at++] !== 0) return at - 1;
  const words = new Uint32Array(bytes.buffer, bytes.byteOffset, to >> 2);
  let word = at >> 2;
  while (word < words.length && words[word] === 0) word++;
  for (at = Math.max(at, word << 2); at < to; at++) if (bytes[at] !== 0) return at;
  return to;
}

function parse(bytes: Uint8Array, record: { from: number; to: number }, reading: Reading): Transaction | undefined {
  try {
    return readTransaction(bytes, record, reading);
  } catch (error) {
    if (error instanceof WireError) return undefined;
    throw error;
  }
}
