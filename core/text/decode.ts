/** Turns the bytes of a file into text: UTF-8, or UTF-16 if a byte order mark says so. */
import { getBOMEncoding, TextDecoder } from '@exodus/bytes/encoding-lite.js';
import { joined } from '../zk/frames.ts';

interface Decoder {
  readonly encoding: string;
  decode(bytes?: Uint8Array, options?: { stream: boolean }): string;
}

/** The library's type for its class refers to the platform's, which core can't see. */
const Decoder = TextDecoder as new (encoding: string, options: { fatal: boolean }) => Decoder;

/**
 * @param head at least the first two bytes of a file.
 * @param fatal whether the decoder throws at an invalid byte, instead of reading it as U+FFFD.
 */
export function decoderFor(head: Uint8Array, fatal = false): Decoder {
  return new Decoder(getBOMEncoding(head) ?? 'utf-8', { fatal });
}

function* decodeCharacters(pieces: Iterable<Uint8Array>): Generator<string> {
  let decoder: Decoder | undefined;
  let head: Uint8Array = new Uint8Array();
  for (const piece of pieces) {
    const bytes = decoder || head.length === 0 ? piece : joined(head, piece);
    if (bytes.length >= 2) decoder ??= decoderFor(bytes);
    if (decoder) yield decoder.decode(bytes, { stream: true });
    else head = Uint8Array.from(bytes);
  }
  yield decoder ? decoder.decode() : decoderFor(head).decode(head);
}

/**
 * Decodes a file a piece at a time, drops its byte order mark, and ends every line with `\n`.
 *
 * @param pieces each may reuse the memory of the previous one.
 */
export function* decodePieces(pieces: Iterable<Uint8Array>): Generator<string> {
  let skipped = '';
  for (const piece of decodeCharacters(pieces)) {
    if (piece === '') continue;
    const text = piece.startsWith(skipped) ? piece.slice(skipped.length) : piece;
    skipped = text.endsWith('\r') ? '\n' : '';
    // With millions of lines, `replace` needs several times as much memory.
    yield text.includes('\r') ? text.split('\r\n').join('\n').split('\r').join('\n') : text;
  }
}

/** The same for a whole file. */
export function decodeText(bytes: Uint8Array): string {
  return [...decodePieces([bytes])].join('');
}

/** No line of a trace or log comes near this, but a binary file may have no line end at all. */
const longestLine = 16 * 1024 * 1024;

/** The same line by line, without the line ends. The tail of an overlong line is dropped. */
export function* decodeLines(pieces: Iterable<Uint8Array>): Generator<string> {
  let rest = '';
  for (const piece of decodePieces(pieces)) {
    const lines = piece.split('\n');
    lines[0] = rest.length < longestLine ? rest + lines[0]! : rest;
    rest = lines.pop()!;
    yield* lines;
  }
  if (rest !== '') yield rest;
}
