import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { decodeUtf8, decodeUtf8Loosely, encodeUtf8 } from './utf8.ts';
import { WireError } from './wire-error.ts';

test('a range of bytes is read back as it was written, with any byte order mark', () => {
  const bytes = encodeUtf8('<<\uFEFFä漢🦓>').subarray(1);
  expect(decodeUtf8(bytes, 1, bytes.length - 1)).toBe('\uFEFFä漢🦓');
});

test('bytes of another realm are read', () => {
  expect(decodeUtf8(runInNewContext('Uint8Array.of(97)') as Uint8Array)).toBe('a');
});

test('malformed bytes are refused, or else replaced', () => {
  const bytes = Uint8Array.of(97, 0xc0, 98);
  expect(() => decodeUtf8(bytes)).toThrow(WireError);
  expect(decodeUtf8Loosely(bytes)).toBe('a\uFFFDb');
});

test('half a surrogate pair has no bytes', () => {
  expect(() => encodeUtf8('/a\ud800b')).toThrow(WireError);
});
