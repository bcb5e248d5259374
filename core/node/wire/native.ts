import { useNativeBase64, type NativeBase64 } from '../../zk/base64.ts';
import { useNativeUtf8 } from '../../zk/utf8.ts';

export const nodeBase64: NativeBase64 = {
  encode: (bytes) => bufferOf(bytes).toString('base64'),
  decode(text) {
    const { buffer, byteOffset, length } = Buffer.from(text, 'base64');
    // A plain Uint8Array, so that messages compare equal whichever codec decoded them.
    return new Uint8Array(buffer, byteOffset, length);
  },
};

export function nodeUtf8(bytes: Uint8Array, from: number, to: number): string {
  return bufferOf(bytes).toString('utf8', from, to);
}

/** @returns a UTF-8 decoder that is fast for many strings in the same buffer, such as a chunk of a file. */
export function fastText() {
  let last: Uint8Array | undefined;
  let buffer: Buffer = Buffer.alloc(0);
  return (bytes: Uint8Array, from?: number, to?: number): string => {
    if (bytes !== last) [last, buffer] = [bytes, bufferOf(bytes)];
    return buffer.toString('utf8', from, to);
  };
}

/** Makes the whole process use Node's native UTF-8 and base64 codecs. */
export function useNative(): void {
  useNativeBase64(nodeBase64);
  useNativeUtf8(nodeUtf8);
}

function bufferOf(bytes: Uint8Array): Buffer {
  return Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}
