/**
 * Views a range of bytes as a `Uint8Array` of this realm, which is all that `@exodus/bytes` accepts. A test runner that
 * imitates a browser replaces that class, so Node's buffers are no instances of it there.
 */
export function plainView(bytes: Uint8Array, from = 0, to = bytes.length): Uint8Array {
  return new Uint8Array(bytes.buffer, bytes.byteOffset + from, Math.min(to, bytes.length) - from);
}
