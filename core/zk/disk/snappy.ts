import { snappyUncompressor } from 'hysnappy';
import { joined } from '../frames.ts';
import { WireError } from '../wire-error.ts';

/** A block begins with its unpacked length, seven bits to a byte. Source: Snappy's `format_description.txt`. */
function unpackedLength(block: Uint8Array): number {
  let length = 0;
  for (let at = 0, weight = 1; at < 5; at++, weight *= 128) {
    const byte = block[at] ?? 0;
    length += (byte & 0x7f) * weight;
    if (byte < 0x80) break;
  }
  return length;
}

/** @throws {WireError} when it is damaged. */
function unpackBlock(block: Uint8Array, uncompress: ReturnType<typeof snappyUncompressor>): Uint8Array {
  const length = unpackedLength(block);
  // Snappy expands by at most 64 times. A damaged length could otherwise allocate gigabytes.
  if (length > 64 * block.length) throw new WireError('a block of Snappy with a wrong length');
  try {
    return uncompress(block, length);
  } catch {
    throw new WireError('a damaged block of Snappy');
  }
}

/** Unpacks the stream that snappy-java writes: a header of 16 bytes, then blocks, each after its length. @throws {WireError} */
export function* unpackedSnappy(pieces: Iterable<Uint8Array>): Generator<Uint8Array> {
  const uncompress = snappyUncompressor();
  let rest: Uint8Array = new Uint8Array();
  let at = 16;
  for (const piece of pieces) {
    rest = joined(rest, piece);
    for (let end = blockEnd(rest, at); end <= rest.length; end = blockEnd(rest, at)) {
      yield unpackBlock(rest.subarray(at + 4, end), uncompress);
      at = end;
    }
    [rest, at] = [rest.slice(at), Math.max(0, at - rest.length)];
  }
}

function blockEnd(bytes: Uint8Array, at: number): number {
  if (bytes.length < at + 4) return Infinity;
  return at + 4 + new DataView(bytes.buffer, bytes.byteOffset).getUint32(at);
}
