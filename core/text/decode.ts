/** Turns the bytes of a file into text, however an editor or a shell saved it. */
import { joined } from '../zk/frames.ts';
import { decodeUtf8Loosely, decodeUtf8With, encodeUtf8 } from '../zk/utf8.ts';

interface Encoding {
  /** How many of the bytes make whole characters; the others wait for the next piece. */
  wholeBytes(bytes: Uint8Array): number;
  decode(bytes: Uint8Array, from: number, to: number): string;
}

const utf8: Encoding = {
  wholeBytes(bytes) {
    // A character has at most four bytes, and only the first of them is 0xc0 or more.
    const lead = bytes.subarray(-3).findLastIndex((byte) => byte >= 0xc0);
    return lead === -1 ? bytes.length : Math.max(0, bytes.length - 3) + lead;
  },
  decode: decodeUtf8Loosely,
};

/** `String.fromCharCode` takes each code unit as an argument. */
const unitsPerCall = 4096;

function utf16(isLittleEndian: boolean): Encoding {
  return {
    wholeBytes: ({ length }) => length - (length % 2),
    decode(bytes, from, to) {
      const view = new DataView(bytes.buffer, bytes.byteOffset);
      let text = '';
      for (let at = from; at + 1 < to;) {
        const units: number[] = [];
        for (; at + 1 < to && units.length < unitsPerCall; at += 2) units.push(view.getUint16(at, isLittleEndian));
        text += String.fromCharCode(...units);
      }
      return text;
    },
  };
}

const encodings = { utf8, utf16le: utf16(true), utf16be: utf16(false) };

/** UTF-16 without a mark has a zero in every other byte, since nearly all our letters are Latin. */
export function encodingOf([first, second]: Uint8Array): keyof typeof encodings {
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return 'utf16le';
  if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0)) return 'utf16be';
  return 'utf8';
}

function* decodeCharacters(pieces: Iterable<Uint8Array>): Generator<string> {
  let encoding: Encoding | undefined;
  let rest: Uint8Array = new Uint8Array();
  for (const piece of pieces) {
    const bytes = rest.length === 0 ? piece : joined(rest, piece);
    if (bytes.length >= 2) encoding ??= encodings[encodingOf(bytes)];
    const whole = encoding?.wholeBytes(bytes) ?? 0;
    rest = Uint8Array.from(bytes.subarray(whole));
    if (encoding && whole > 0) yield encoding.decode(bytes, 0, whole);
  }
  if (rest.length > 0) yield (encoding ?? utf8).decode(rest, 0, rest.length);
}

/**
 * Decodes UTF-8 or UTF-16, drops a byte order mark, and ends every line with `\n`.
 *
 * @param pieces each may reuse the memory of the previous one.
 */
export function* decodePieces(pieces: Iterable<Uint8Array>): Generator<string> {
  let skipped = '\uFEFF';
  for (const piece of decodeCharacters(pieces)) {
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

/** What Windows-1252 has from 0x80 to 0x9f. Its other bytes are Latin-1, and so their own code points. */
const windows1252 = '€\uFFFD‚ƒ„…†‡ˆ‰Š‹Œ\uFFFDŽ\uFFFD\uFFFD‘’“”•–—˜™š›œ\uFFFDžŸ';

/** As `decodeText`, for a file that a person wrote: bytes that aren't UTF-8 are read as Windows-1252, which includes Latin-1. */
export function decodeWrittenText(bytes: Uint8Array): string {
  const text = decodeText(bytes);
  // A zero marks a binary file, which isn't worth a second pass.
  if (text.includes('\0') || !text.includes('\uFFFD') || encodingOf(bytes) !== 'utf8') return text;
  const characterOf = (byte: number): string => windows1252[byte - 0x80] ?? String.fromCharCode(byte);
  const repaired = decodeUtf8With(bytes, (from, to) => Array.from(bytes.subarray(from, to), characterOf).join(''));
  return decodeText(encodeUtf8(repaired));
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

/** Replaces no-break and other unusual spaces, which come with text from web pages and chats, and drops invisible ones. */
export function plainSpaces(text: string): string {
  return text
    .replace(/[\u200B-\u200D\u2060\uFEFF]/g, '')
    .replace(/[\u00A0\u1680\u2000-\u200A\u202F\u205F\u3000]/g, ' ');
}
