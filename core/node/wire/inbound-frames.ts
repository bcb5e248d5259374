import { maxFrameBytes } from '../../zk/frames.ts';
import { WireError } from '../../zk/wire-error.ts';

/** The largest buffer that an idle connection keeps. */
const idleBufferBytes = 64 * 1024;

/**
 * Buffers a connection's input. Frames come out one at a time, so that a server can stop between two of them, and an
 * oversized frame doesn't discard those before it.
 *
 * @param maxBytes the limit for one frame; ZooKeeper's `jute.maxbuffer`.
 */
export function inboundFrames(maxBytes = maxFrameBytes) {
  // A Buffer, because only that has Node's fast text decoding.
  let bytes = Buffer.alloc(0);
  let from = 0;
  let to = 0;

  /** Compacts the buffer or doubles it, so that each byte is copied only a few times. */
  function makeRoom(length: number): void {
    if (to + length <= bytes.length) return;
    const unread = bytes.subarray(from, to);
    const fits = unread.length + length <= bytes.length && from >= unread.length;
    const target = fits ? bytes : Buffer.alloc(Math.max(2 * bytes.length, unread.length + length));
    target.set(unread);
    to = unread.length;
    from = 0;
    bytes = target;
  }

  function reset(): void {
    from = to = 0;
    if (bytes.length > idleBufferBytes) bytes = Buffer.alloc(0);
  }

  return {
    push(chunk: Uint8Array): void {
      if (from === to) reset();
      makeRoom(chunk.length);
      bytes.set(chunk, to);
      to += chunk.length;
    },
    /** The first bytes, without consuming them; undefined while there are fewer. */
    peek: (length: number): Uint8Array | undefined =>
      to - from < length ? undefined : bytes.subarray(from, from + length),
    /**
     * The next frame, without its length prefix. The next `push` may overwrite it, so decode it first.
     *
     * @returns undefined until a whole frame has arrived.
     * @throws {WireError} as soon as a length prefix is negative or exceeds `maxBytes`.
     */
    next(): Uint8Array | undefined {
      if (to - from < 4) return undefined;
      const length = (bytes[from]! << 24) | (bytes[from + 1]! << 16) | (bytes[from + 2]! << 8) | bytes[from + 3]!;
      if (length < 0 || length > maxBytes)
        throw new WireError(`a frame of ${length} bytes: 0 to ${maxBytes} are allowed`);
      if (to - from < 4 + length) return undefined;
      from += 4 + length;
      return bytes.subarray(from - length, from);
    },
  };
}
