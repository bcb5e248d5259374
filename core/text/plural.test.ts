import { expect, test } from 'vitest';
import { plural } from './plural.ts';

test.each([
  ['waits for its turn', 'wait for their turn'],
  ['still watches the list', 'still watch the list'],
  ['goes on, and does nothing', 'go on, and do nothing'],
  ['undoes its steps', 'undo their steps'],
  ['waits and tries again', 'wait and try again'],
  ['reads names and values', 'read names and values'],
  ['waits before it asks again', 'wait before they ask again'],
  ['names the version it read', 'name the version they read'],
  ['keeps trying to give it back', 'keep trying to give it back'],
  ['isn’t a candidate', 'aren’t candidates'],
])('one %s; several %s', (one, several) => {
  expect(plural(one)).toBe(several);
});
