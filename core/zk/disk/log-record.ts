/**
 * The framing of a transaction log: a file header, then for each transaction a checksum, a length, the transaction itself and an
 * end marker. Files are allocated ahead of time, so a log usually ends in zeros.
 *
 * Source: `FileTxnLog` of Apache ZooKeeper 3.8.
 */
import { adler32 } from './adler32.ts';

/** `ZKLG` and the version, 2. What follows is a database id, which is always 0. */
const logMagic = [0x5a, 0x4b, 0x4c, 0x47, 0, 0, 0, 2] as const;
export const fileHeaderBytes = 16;

const recordHeaderBytes = 12;
const endOfRecord = 0x42;
/** The header of every transaction: session, cxid, zxid, time and type. */
const minRecordBytes = 32;
/** Far above `jute.maxbuffer`, so a longer record means that its length is damaged. */
const maxRecordBytes = 256 * 1024 * 1024;

export function isTransactionLog(bytes: Uint8Array): boolean {
  return logMagic.every((byte, at) => bytes[at] === byte);
}

/**
 * What was found at an offset.
 *
 *   more      the record continues beyond these bytes      end   nothing has been written from here on
 *   damaged   the checksum or the framing is wrong         cut   the server did not finish writing this record
 */
export type LogPiece =
  | { is: 'record'; from: number; to: number; next: number }
  | { is: 'more' | 'end' | 'damaged' | 'cut' };

/** @returns where the next transaction is, once its checksum has been verified. */
export function nextRecord(bytes: Uint8Array, at: number, length = bytes.length): LogPiece {
  if (length - at < recordHeaderBytes) return { is: 'more' };
  const size = uint32(bytes, at + 8);
  // A 32-bit checksum in a 64-bit field.
  if (uint32(bytes, at) !== 0) return { is: 'damaged' };
  // No transaction has a checksum of 0, so this is padding.
  if (size === 0) return { is: uint32(bytes, at + 4) === 0 ? 'end' : 'damaged' };
  if (size > maxRecordBytes) return { is: 'damaged' };
  const from = at + recordHeaderBytes;
  const to = from + size;
  if (to >= length) return { is: 'more' };
  if (bytes[to] === 0) return { is: 'cut' };
  if (bytes[to] !== endOfRecord || adler32(bytes, from, to) !== uint32(bytes, at + 4)) return { is: 'damaged' };
  return { is: 'record', from, to, next: to + 1 };
}

/** When scanning for a record, a greater length is taken to be a coincidence. */
const maxPlausibleBytes = 4 * 1024 * 1024;

/**
 * Scans for the next valid record after a damaged one.
 *
 * @param isLast whether the file ends with these bytes.
 * @returns its offset or, if `isFound` is false, where to resume when more bytes arrive.
 */
export function findRecord(
  bytes: Uint8Array,
  from: number,
  length: number,
  isLast: boolean,
): { at: number; isFound: boolean } {
  for (let at = from; at + recordHeaderBytes <= length; at++) {
    // Most positions are ruled out by their first byte.
    if (bytes[at] !== 0 || uint32(bytes, at) !== 0) continue;
    const size = uint32(bytes, at + 8);
    if (size < minRecordBytes || size > maxPlausibleBytes) continue;
    if (at + recordHeaderBytes + size >= length) {
      if (isLast) continue;
      return { at, isFound: false };
    }
    if (nextRecord(bytes, at, length).is === 'record') return { at, isFound: true };
  }
  return { at: Math.max(from, length - recordHeaderBytes + 1), isFound: false };
}

function uint32(bytes: Uint8Array, at: number): number {
  return ((bytes[at]! << 24) | (bytes[at + 1]! << 16) | (bytes[at + 2]! << 8) | bytes[at + 3]!) >>> 0;
}
