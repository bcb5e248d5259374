/** The fields of a tar header. Sources: "pax" in POSIX, and "Tar Internals" in the manual of GNU tar. */
import { damagedArchive } from './stored-file.ts';

export const blockBytes = 512;

/** In order, because keys can repeat. */
export type PaxRecords = [key: string, value: string][];

const decoder = new TextDecoder();

/** Goes by the checksum, because volume labels and v7 headers have no magic. */
export function isTarHeader(block: Uint8Array): boolean {
  const sum = block.reduce((total, byte, at) => total + (at >= 148 && at < 156 ? 0x20 : byte), 0);
  return block.length === blockBytes && block.includes(0) && parseInt(textAt(block, 148, 8), 8) === sum;
}

export function textAt(bytes: Uint8Array, at = 0, length = bytes.length): string {
  return decoder.decode(bytes.subarray(at, at + length)).split('\0', 1)[0]!;
}

export function nameIn(header: Uint8Array): string {
  // GNU's own format keeps other fields where POSIX has the prefix.
  const prefix = textAt(header, 257, 6) === 'ustar' ? textAt(header, 345, 155) : '';
  return `${prefix}/${textAt(header, 0, 100)}`;
}

/** Reads a size or an offset: octal, or base 256 if it is too large for that. */
export function sizeAt(block: Uint8Array, at: number): number {
  if (block[at] === 0x80) return block.subarray(at + 1, at + 12).reduce((size, byte) => size * 256 + byte, 0);
  return parseSize(`0o0${textAt(block, at, 12).trim()}`);
}

/** @throws {ArchiveError} */
export function parseSize(text: string | undefined): number {
  const size = Number(text);
  if (!Number.isSafeInteger(size) || size < 0) throw damagedArchive();
  return size;
}

/** Each record is `LENGTH KEY=VALUE\n`, where the length counts all its bytes. */
export function paxRecordsIn(bytes: Uint8Array): PaxRecords {
  const records: PaxRecords = [];
  for (let at = 0; bytes[at];) {
    const length = parseSize(textAt(bytes, at, 20).split(' ')[0]);
    const record = /^\d+ ([^=]+)=(.*)\n$/s.exec(decoder.decode(bytes.subarray(at, at + length)));
    if (!record) throw damagedArchive();
    records.push([record[1]!, record[2]!]);
    at += length;
  }
  return records;
}
