/**
 * Snappy decompression. A block is a length, followed by literals and copies of earlier output.
 *
 * Source: Snappy's `format_description.txt`.
 */
import { joined } from '../frames.ts';
import { WireError } from '../wire-error.ts';

/** @throws {WireError} when it is damaged. */
function unpackSnappy(packed: Uint8Array): Uint8Array {
  let [at, length] = [0, 0];
  for (let weight = 1; ; weight *= 128) {
    const byte = packed[at++] ?? 0;
    length += (byte & 0x7f) * weight;
    if (byte < 0x80) break;
  }
  // Snappy expands by at most 64 times. A damaged length could otherwise allocate gigabytes.
  if (length > 64 * packed.length) throw new WireError('a block of Snappy with a wrong length');
  const whole = new Uint8Array(length);
  let filled = 0;

  const number = (bytes: number): number => {
    let [value, weight] = [0, 1];
    for (let left = bytes; left > 0; left--, weight *= 256) value += (packed[at++] ?? 0) * weight;
    return value;
  };

  while (at < packed.length) {
    const tag = packed[at++]!;
    const [kind, rest] = [tag & 3, tag >> 2];
    if (kind === 0) {
      const count = (rest < 60 ? rest : number(rest - 59)) + 1;
      if (at + count > packed.length || filled + count > length)
        throw new WireError('a block of Snappy that ends early');
      whole.set(packed.subarray(at, at + count), filled);
      at += count;
      filled += count;
      continue;
    }
    const count = kind === 1 ? (rest & 7) + 4 : rest + 1;
    const back = kind === 1 ? (rest >> 3) * 256 + number(1) : number(kind === 2 ? 2 : 4);
    if (back === 0 || back > filled || filled + count > length)
      throw new WireError('a block of Snappy with an invalid copy');
    // Byte by byte, because source and destination may overlap.
    for (const end = filled + count; filled < end; filled++) whole[filled] = whole[filled - back]!;
  }
  if (filled !== length) throw new WireError('a block of Snappy that ends early');
  return whole;
}

/** Unpacks the stream that snappy-java writes: a header of 16 bytes, then blocks, each after its length. @throws {WireError} */
export function* unpackedSnappy(pieces: Iterable<Uint8Array>): Generator<Uint8Array> {
  let rest: Uint8Array = new Uint8Array();
  let at = 16;
  for (const piece of pieces) {
    rest = joined(rest, piece);
    for (let end = blockEnd(rest, at); end <= rest.length; end = blockEnd(rest, at)) {
      yield unpackSnappy(rest.subarray(at + 4, end));
      at = end;
    }
    [rest, at] = [rest.slice(at), Math.max(0, at - rest.length)];
  }
}

function blockEnd(bytes: Uint8Array, at: number): number {
  if (bytes.length < at + 4) return Infinity;
  return at + 4 + new DataView(bytes.buffer, bytes.byteOffset).getUint32(at);
}
