import { expect, test } from 'vitest';
import { editedLines } from './outcome.ts';

test('a line that is copied under an edited one counts as edited, and its original doesn’t', () => {
  const start = 'read() {\n  return total;\nwrite(token) {\n  fence(token);';
  const text = start.replace('read() {', 'read(token) {\n  fence(token);');
  expect(editedLines(text, start)).toEqual([true, true, false, false, false]);
});
