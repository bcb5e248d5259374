import { expect, test } from 'vitest';
import { tokenize } from './tokens.ts';

const read = (text: string) =>
  tokenize(text).map(({ kind, value }) => (kind === 'mark' || kind === 'word' ? kind : value));

test.each([
  ['15,000 ms', [15_000]],
  ['1,200,000ms', [1_200_000]],
  ['4,5 s', [4500]],
  ['0,500 s', [500]],
  ['.5 s', [500]],
  ['.5 %', [0.5]],
  ['1,000 calls', [1000, 'word']],
  ['0:02: pause', [2000, 'mark', 'word']],
  ['5 constructor', [5, 'word']],
  ['1,500 s', [1500]],
  ['1,500.5 s', [1_500_500]],
  ['15.000 ms', [15]],
])('%s is read as %j', (text, values) => {
  expect(read(text)).toEqual(values);
});
