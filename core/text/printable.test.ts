import { expect, test } from 'vitest';
import { escaped } from './escaped.ts';

test.each([
  '\x1b(B\x1b[m',
  '\x1b[?25l',
  '\x1b]0;job\x07',
  '\x1b]8;;file:a\x1b\\',
  '\x1b',
  '\0\b\x7f\x9b',
  '\uffff',
  '\ud83d',
])('%j never reaches markup', (control) => {
  expect(escaped(`a${control}b\f<👩‍💻\t\n`)).toBe('ab &lt;👩‍💻\t\n');
});
