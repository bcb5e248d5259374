/** @returns a UTF-8 decoder that is fast for many strings in the same buffer, such as a chunk of a file. */
export function fastText(): (bytes: Uint8Array, from?: number, to?: number) => string {
  let last: Uint8Array | undefined;
  let buffer: Buffer = Buffer.alloc(0);
  return (bytes, from, to) => {
    if (bytes !== last) [last, buffer] = [bytes, Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength)];
    return buffer.toString('utf8', from, to);
  };
}
