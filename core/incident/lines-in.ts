import { decodeUtf8Loosely } from '../zk/utf8.ts';

const [newline, carriageReturn] = [10, 13];

/** @param pieces of a text; one may reuse the memory of the one before. @returns its lines. */
export function* linesIn(pieces: Iterable<Uint8Array>): Generator<string> {
  let rest = new Uint8Array();
  for (const piece of pieces) {
    // No other character has these bytes in it.
    const end = piece.lastIndexOf(piece.includes(newline) ? newline : carriageReturn);
    if (end >= 0) yield* linesOf(joined(rest, piece.subarray(0, end)));
    rest = joined(end >= 0 ? new Uint8Array() : rest, piece.subarray(end + 1));
  }
  if (rest.length > 0) yield* linesOf(rest);
}

function linesOf(bytes: Uint8Array<ArrayBuffer>): string[] {
  const text = decodeUtf8Loosely(bytes);
  return text.includes('\r') ? text.replace(/\r$/, '').split(/\r\n?|\n/) : text.split('\n');
}

function joined(a: Uint8Array, b: Uint8Array): Uint8Array<ArrayBuffer> {
  const both = new Uint8Array(a.length + b.length);
  both.set(a);
  both.set(b, a.length);
  return both;
}
