import { expect, test } from 'vitest';
import { isKnownHarm } from './attempts.ts';

test.each([
  ['there are 2 charges', 'there are 3 charges', true],
  ['1 call answered too late', '1,200 calls answered too late', true],
  ['Bo expires at 900 ms.', 'Bo expires at 3.1 s.', true],
  ['there are 2 charges', 'there is no charge', false],
])('“%s” and “%s” are the same harm: %s', (known, harm, isSame) => {
  expect(isKnownHarm([known], harm)).toBe(isSame);
});
