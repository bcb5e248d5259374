import * as base64 from '@exodus/bytes/base64.js';
import { plainView } from './plain-view.ts';
import { WireError } from './wire-error.ts';

/** Messages are JSON and znode data is binary, so it travels as base64. */
export function toBase64(bytes: Uint8Array): string {
  return base64.toBase64(plainView(bytes));
}

/** @throws {WireError} on a character outside the alphabet, a length that isn't a multiple of 4, or trailing bits. */
export function fromBase64(text: string): Uint8Array {
  try {
    return base64.fromBase64(text, { padding: true });
  } catch {
    // The library's own message depends on the platform, and a trace must not.
    throw new WireError('not base64');
  }
}
