/** Streams a gzip file synchronously, which neither Node's zlib nor `DecompressionStream` can. */
import { Gunzip } from 'fflate/browser';
import { joined } from '../../zk/frames.ts';
import { damagedArchive } from './stored-file.ts';

/** Deflate expands by up to 1,032 times, so one step yields at most 4 MB. */
const stepBytes = 4096;
/** A member ends with the CRC-32 and the length of its content. Source: RFC 1952. */
const trailerBytes = 8;

/** @throws {ArchiveError} after yielding all that could be unpacked, if the file is damaged or cut off. */
export function* gunzipped(chunks: Iterable<Uint8Array>): Generator<Uint8Array> {
  const unpacked: Uint8Array[] = [];
  let [crc, length] = [0, 0];
  /** The last two steps of input. fflate skips trailers unchecked, so we look for them here. */
  let recent: Uint8Array = new Uint8Array();
  let damagedMembers = 0;
  const gunzip = new Gunzip((piece) => {
    crc = crc32(piece, crc);
    length += piece.length;
    if (piece.length > 0) unpacked.push(piece);
  });
  gunzip.onmember = () => {
    if (trailerEnd(recent, crc, length) < 0) damagedMembers++;
    [crc, length] = [0, 0];
  };
  for (const step of stepsOf(chunks)) {
    recent = joined(recent.subarray(-stepBytes), step);
    const isAccepted = push(gunzip, step);
    yield* unpacked.splice(0);
    if (!isAccepted) break;
  }
  const end = trailerEnd(recent, crc, length);
  // bsdtar pads its output with zeros.
  if (damagedMembers > 0 || end < 0 || recent.subarray(end).some((byte) => byte !== 0)) throw damagedArchive();
}

/** Copies each step, because fflate keeps what it hasn't consumed yet. */
function* stepsOf(chunks: Iterable<Uint8Array>): Generator<Uint8Array> {
  for (const chunk of chunks)
    for (let at = 0; at < chunk.length; at += stepBytes) yield new Uint8Array(chunk.subarray(at, at + stepBytes));
}

/** @returns false if these bytes are not gzip. */
function push(gunzip: Gunzip, bytes: Uint8Array): boolean {
  try {
    gunzip.push(bytes);
    return true;
  } catch {
    return false;
  }
}

/** @returns -1 if these bytes don't contain that trailer. */
function trailerEnd(bytes: Uint8Array, crc: number, length: number): number {
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  for (let at = bytes.length - trailerBytes; at >= 0; at--)
    if (view.getInt32(at, true) === crc && view.getUint32(at + 4, true) === length % 2 ** 32) return at + trailerBytes;
  return -1;
}

const crcTable = Int32Array.from({ length: 256 }, (_, byte) => {
  let crc = byte;
  for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? 0xedb88320 ^ (crc >>> 1) : crc >>> 1;
  return crc;
});

function crc32(bytes: Uint8Array, start: number): number {
  const { length } = bytes;
  let crc = ~start;
  for (let at = 0; at < length; at++) crc = crcTable[(crc ^ bytes[at]!) & 0xff]! ^ (crc >>> 8);
  return ~crc;
}
