import { expect, test } from 'vitest';
import { releasedSteps } from './released-steps.min.js';
import { placeIn, textFragment, textIn } from './text-link.ts';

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

test.each([undefined, { atMs: 22_000.001, seq: 171 }, { atMs: 0, seq: Infinity }, { step: 9 }])(
  'a link brings back the place %j, whatever its text says',
  (place) => {
    expect(placeIn(textFragment('# &step=3&at=4', place))).toEqual(place);
  },
);

test('the released steps ignore a faulty expectation, as that release did', () => {
  const text = 'ana and bo take /lock, work 4.5 s, write the report\n2 s: pause ana for 20 s';
  expect(releasedSteps(`${text}\nexpect a lat write`)[8]).toEqual({ atMs: 12_000, seq: 123 });
  expect(releasedSteps(`${text}\nbo dances`)).toEqual([]);
});
