import { expect, test } from 'vitest';
import { closeBrace, indent, newLine, outdent } from './code-edits.ts';

// Bars mark the caret, or the ends of the selection.
test.each([
  ['  if (a) {|', newLine, '  if (a) {\n    '],
  ['{\n  a;\n  |', closeBrace, '{\n  a;\n}'],
  ['  {\n    a;\n  |', closeBrace, undefined],
  ['  { a  |', closeBrace, undefined],
  ['a|b\n\nc\n|d', indent, '  ab\n\n  c\nd'],
  ['a\n|    b\n  c', outdent, 'a\n  b\n  c'],
])('%j with %o gives %j', (marked, editOf, expected) => {
  const [before = '', ...rest] = marked.split('|');
  const value = before + rest.join('');
  const edit = editOf({ value, selectionStart: before.length, selectionEnd: value.length - rest.at(-1)!.length });
  expect(edit && value.slice(0, edit.from) + edit.text + value.slice(edit.to)).toBe(expected);
});
