import { describe, expect, test } from 'vitest';
import { decodeLines, decodeText } from './decode.ts';
import { plainSpaces } from './plain-spaces.ts';

const text = 'ana and bo take /lock\n\nexpect no late write — “ever” 🔒';
const windows = text.replaceAll('\n', '\r\n');

/** Reuses one buffer, as a reader of files does. */
function* inPieces(bytes: Buffer, size: number): Generator<Uint8Array> {
  const piece = Buffer.alloc(size);
  for (let at = 0; at < bytes.length; at += size) yield piece.subarray(0, bytes.copy(piece, 0, at));
}

describe.each([
  ['as it is', Buffer.from(text)],
  ['with CR as its line end', Buffer.from(text.replaceAll('\n', '\r'))],
  ['by Windows, with a byte order mark', Buffer.from(`\uFEFF${windows}`)],
  ['in UTF-16', Buffer.from(`\uFEFF${windows}`, 'utf16le')],
  ['in UTF-16, high byte first', Buffer.from(`\uFEFF${text}`, 'utf16le').swap16()],
])('a text that was saved %s', (_how, bytes) => {
  test('is the same text', () => {
    expect(decodeText(bytes)).toBe(text);
  });

  test('has the same lines, wherever its pieces end', () => {
    for (const size of [1, 2, 3, 5, 1000]) expect([...decodeLines(inPieces(bytes, size))]).toEqual(text.split('\n'));
  });
});

test.each([
  ['a stray byte', 'a\xe9b\nc', 'a\uFFFDb\nc'],
  ['a file of one such byte', '\xff', '\uFFFD'],
  ['a last character that is cut short', 'ab\xe2\x82', 'ab\uFFFD'],
])('%s becomes a replacement character', (_what, latin1, expected) => {
  expect(decodeText(Buffer.from(latin1, 'latin1'))).toBe(expected);
});

test('unusual spaces become plain ones', () => {
  expect(plainSpaces('2\u202Fs:\u00A0expire \u200Bana')).toBe('2 s: expire ana');
});
