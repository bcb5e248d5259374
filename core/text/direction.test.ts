import { expect, test } from 'vitest';
import { withDirection } from './direction.ts';

test.each([
  [['Hello!'], ['Hello!']],
  [
    ['3 שלום', 'Redis!'],
    ['<3 שלום>', '<Redis!>'],
  ],
  [
    ['Broken: “لا', 'أبدا!” and “never!”'],
    ['Broken: “<لا>', '<أبدا!>” and “never!”'],
  ],
])('%j takes its direction from its first letter', (lines, expected) => {
  expect(withDirection(lines).map((line) => line.replaceAll('\u2067', '<').replaceAll('\u2069', '>'))).toEqual(
    expected,
  );
});
