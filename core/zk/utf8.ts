import { WireError } from './wire-error.ts';

/** For a range of lead bytes: the length of the sequence, and the valid range of its second byte. */
interface Form {
  from: number;
  to: number;
  bytes: number;
  payload: number;
  second: readonly [number, number];
}

/** These ranges exclude overlong forms, surrogates and values above U+10FFFF. Source: Unicode, table 3-7. */
const forms: readonly Form[] = [
  { from: 0x00, to: 0x7f, bytes: 1, payload: 0x7f, second: [0x80, 0xbf] },
  { from: 0xc2, to: 0xdf, bytes: 2, payload: 0x1f, second: [0x80, 0xbf] },
  { from: 0xe0, to: 0xe0, bytes: 3, payload: 0x0f, second: [0xa0, 0xbf] },
  { from: 0xed, to: 0xed, bytes: 3, payload: 0x0f, second: [0x80, 0x9f] },
  { from: 0xe1, to: 0xef, bytes: 3, payload: 0x0f, second: [0x80, 0xbf] },
  { from: 0xf0, to: 0xf0, bytes: 4, payload: 0x07, second: [0x90, 0xbf] },
  { from: 0xf4, to: 0xf4, bytes: 4, payload: 0x07, second: [0x80, 0x8f] },
  { from: 0xf1, to: 0xf3, bytes: 4, payload: 0x07, second: [0x80, 0xbf] },
];

/** The marker bits of a lead byte, by the length of the sequence. */
const leads = [0, 0x00, 0xc0, 0xe0, 0xf0];

/**
 * Encodes text as UTF-8. Core uses no platform APIs, so it has no TextEncoder.
 *
 * @throws {WireError} on half a surrogate pair, which has no UTF-8.
 */
export function encodeUtf8(text: string): Uint8Array {
  const bytes = new Uint8Array(3 * text.length);
  let length = 0;
  for (const character of text) {
    const point = character.codePointAt(0) ?? 0;
    if (point >= 0xd800 && point <= 0xdfff) throw new WireError(`half a surrogate pair in ${JSON.stringify(text)}`);
    const size = point < 0x80 ? 1 : point < 0x800 ? 2 : point < 0x10000 ? 3 : 4;
    for (let rest = size - 1; rest > 0; rest--)
      bytes[length + rest] = 0x80 | ((point >> (6 * (size - 1 - rest))) & 0x3f);
    bytes[length] = (leads[size] ?? 0) | (point >> (6 * (size - 1)));
    length += size;
  }
  return bytes.slice(0, length);
}

/** The platform's own decoder, which is several times as fast. It must read invalid input as U+FFFD. */
export type NativeUtf8 = (bytes: Uint8Array, from: number, to: number) => string;

let native: NativeUtf8 | undefined;

export function useNativeUtf8(decoder: NativeUtf8 | undefined): void {
  native = decoder;
}

/** @throws {WireError} on malformed UTF-8, instead of replacing it. */
export function decodeUtf8(bytes: Uint8Array, from = 0, to = bytes.length): string {
  return decode(bytes, from, to, (at) => {
    throw new WireError(`not UTF-8: no character is written as the bytes at ${at}`);
  });
}

/** Replaces each malformed sequence with U+FFFD, as a Java server does. */
export function decodeUtf8Loosely(bytes: Uint8Array, from = 0, to = bytes.length): string {
  return decode(bytes, from, to, () => '\ufffd');
}

/** Lets the caller say what each malformed sequence means. */
export function decodeUtf8With(bytes: Uint8Array, replacement: Replacement): string {
  return decode(bytes, 0, bytes.length, replacement);
}

/** Gets the range of a malformed sequence, counted from the start of the decoded bytes. */
type Replacement = (from: number, to: number) => string;

/** ASCII is converted in runs of this length. Appending single characters would build a long rope. */
const maxAsciiRun = 256;

/** A reused buffer of code units: a fresh list would be several times as large as the text. */
const units: number[] = [];

function decode(bytes: Uint8Array, from: number, to: number, replacement: Replacement): string {
  if (native) {
    const text = native(bytes, from, to);
    if (!text.includes('\ufffd')) return text;
    // Either a literal U+FFFD or malformed input. The code below tells them apart.
  }
  let text = '';
  for (let at = from; at < to;) {
    // Most of what is read is ASCII.
    const ascii = asciiAt(bytes, at, Math.min(to, at + maxAsciiRun));
    if (ascii !== '') {
      text += ascii;
      at += ascii.length;
      continue;
    }
    const lead = bytes[at] ?? 0;
    const form = forms.find(({ from, to }) => from <= lead && lead <= to);
    const length = form ? wellFormed(bytes, at, to, form) : 0;
    const next = at + Math.max(length, 1);
    const isValid = form && length === form.bytes;
    text += isValid ? String.fromCodePoint(pointAt(bytes, at, form)) : replacement(at - from, next - from);
    at = next;
  }
  return text;
}

/** Engines build a string from a plain array several times as fast as from a typed array. */
function asciiAt(bytes: Uint8Array, from: number, to: number): string {
  let length = 0;
  for (let at = from; at < to && bytes[at]! < 0x80; at++) units[length++] = bytes[at]!;
  units.length = length;
  return String.fromCharCode.apply(null, units);
}

/** @returns how many bytes of the sequence are valid: its full length if it is well-formed. */
function wellFormed(bytes: Uint8Array, at: number, to: number, { bytes: length, second }: Form): number {
  let [least, most] = second;
  for (let rest = 1; rest < length; rest++) {
    const next = at + rest < to ? bytes[at + rest]! : 0;
    if (next < least || next > most) return rest;
    [least, most] = [0x80, 0xbf];
  }
  return length;
}

function pointAt(bytes: Uint8Array, at: number, form: Form): number {
  let point = (bytes[at] ?? 0) & form.payload;
  for (let rest = 1; rest < form.bytes; rest++) point = (point << 6) | ((bytes[at + rest] ?? 0) & 0x3f);
  return point;
}
