/** The largest prime below 2^16. */
const base = 65_521;
/** After this many bytes a sum might overflow 32 bits. Source: `NMAX` in zlib. */
const maxBlockBytes = 5552;

/** @param start the checksum so far, for bytes that arrive in pieces. */
export function adler32(bytes: Uint8Array, from = 0, to = bytes.length, start = 1): number {
  let [low, high] = [start & 0xffff, start >>> 16];
  for (let at = from; at < to;) {
    const stop = Math.min(to, at + maxBlockBytes);
    // Four bytes at a time, which shortens the dependency chain between the two sums.
    for (; at + 4 <= stop; at += 4) {
      const [first, second, third, fourth] = [bytes[at]!, bytes[at + 1]!, bytes[at + 2]!, bytes[at + 3]!];
      high += 4 * (low + first) + 3 * second + 2 * third + fourth;
      low += first + second + third + fourth;
    }
    while (at < stop) {
      low += bytes[at++]!;
      high += low;
    }
    low %= base;
    high %= base;
  }
  return high * 65_536 + low;
}
