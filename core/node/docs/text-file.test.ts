import { expect, test } from 'vitest';
import { decoded } from './text-file.ts';

const text = 'ana and bo take /lock\nexpect no late write — “ever”';
const windows = text.replaceAll('\n', '\r\n');

test.each([
  ['as it is', Buffer.from(text)],
  ['with a last newline', Buffer.from(`${text}\n\n`)],
  ['by Windows, with a byte order mark', Buffer.from(`\uFEFF${windows}\r\n`)],
  ['in UTF-16', Buffer.from(`\uFEFF${windows}`, 'utf16le')],
  ['in UTF-16 without a mark', Buffer.from(text, 'utf16le')],
  ['in UTF-16, high byte first', Buffer.from(`\uFEFF${text}`, 'utf16le').swap16()],
])('a text that was saved %s means the same', (_how, bytes) => {
  expect(decoded(bytes)).toBe(text);
});
