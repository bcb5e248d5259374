import { expect, test } from 'vitest';
import { textFragment, textIn } from './text-link.ts';

test.each(['ana takes /lock, works 5 s\nexpect no late write', '# 100 % + “ana’s” & co.', 'größer\n\n', ''])(
  'a link brings back %j',
  (text) => {
    expect(textFragment(text)).toMatch(/^#text=[\w%+.*-]*$/);
    expect(textIn(textFragment(text))).toBe(text);
  },
);

test('a link without a text has none, which is not an empty one', () => {
  expect(textIn('')).toBeNull();
  expect(textIn('#/playground')).toBeNull();
});
