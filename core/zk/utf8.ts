/** UTF-8 for the wire protocol. The library uses the platform's codec where there is one; the sandbox has none. */
import { utf8fromString, utf8toString, utf8toStringLoose } from '@exodus/bytes/utf8.js';
import { plainView } from './plain-view.ts';
import { WireError } from './wire-error.ts';

/** @throws {WireError} on half a surrogate pair, which has no UTF-8. */
export function encodeUtf8(text: string): Uint8Array {
  try {
    // For its default format, the library insists that the platform's encoder is of this realm. See `plainView`.
    return new Uint8Array(utf8fromString(text, 'arraybuffer'));
  } catch {
    throw new WireError(`half a surrogate pair in ${JSON.stringify(text)}`);
  }
}

/** @throws {WireError} on malformed UTF-8, instead of replacing it. */
export function decodeUtf8(bytes: Uint8Array, from = 0, to = bytes.length): string {
  try {
    return utf8toString(plainView(bytes, from, to));
  } catch {
    throw new WireError('a string that is not UTF-8');
  }
}

/** Replaces each malformed sequence with U+FFFD. A Java server does so too, but may write fewer of them, as for an encoded surrogate. */
export function decodeUtf8Loosely(bytes: Uint8Array, from = 0, to = bytes.length): string {
  return utf8toStringLoose(plainView(bytes, from, to));
}
