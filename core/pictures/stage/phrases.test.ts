import { expect, test } from 'vitest';
import { phrasesOf } from './phrases.ts';

test.each([
  ['  const text =', 'await work(order);'],
  ['await fetch(', "'/a, b (c)', {", 'signal:', 'AbortSignal.timeout(2000) });'],
  ['log(', 'f"{name}: done, really",', 'b"x")', '# so far, so good'],
  ['  // Waits (for ever), and then: more'],
  ['export function', 'checkOut(order) {'],
  ['if (error.code !== expected &&', 'tries < 3) {'],
  ['items.map((item) => {'],
])('a line may wrap after “%s”', (...phrases) => {
  const text = phrases.join(' ').replaceAll('( ', '(');
  expect(phrasesOf(text).map(({ from, to }) => text.slice(from, to))).toEqual(phrases);
});
