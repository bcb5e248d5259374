import { expect, test } from 'vitest';
import { correctionOf } from './diff.ts';

test.each([
  ['2 s: freeze ana for 20 s', '2 s: pause ana for 20 s', 'freeze', 'pause'],
  ['ana and bo take the lock pls', 'ana and bo take the lock', 'pls', ''],
  ['expect late write', 'expect a late write', 'late', 'a late'],
  ['pause ana 20 s', 'pause ana for 20 s', '20', 'for 20'],
  ['10 secs', 'session timeout 10 s', '10 secs', 'session timeout 10 s'],
])('%j → %j', (line, suggestion, wrong, right) => {
  const correction = correctionOf(line, suggestion);
  expect(correction).toMatchObject({ wrong, right });
  expect(line.startsWith(correction.before + wrong)).toBe(true);
});
