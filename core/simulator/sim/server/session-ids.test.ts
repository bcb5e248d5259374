import { expect, test } from 'vitest';
import { sessionIds, sessionPassword } from './session-ids.ts';

test('ids begin with the server, and go up by one', () => {
  const next = sessionIds(3);
  expect([next(), next()]).toEqual(['0x300000000000000', '0x300000000000001']);
});

test('the instant at which a server started is in the middle of an id', () => {
  // What `(1700000000000L << 24) >>> 8 | 1L << 56` prints in Java.
  expect(sessionIds(1, 1_700_000_000_000)()).toBe('0x18bcfe568000000');
});

test.each([
  ['0x100000000000000', '8irNSpfmnW0gpJu2OOrbOA=='],
  ['0x100000000000001', 'BUzHSjcyfbIV5wLiDHPwBQ=='],
  ['0x100000a1b2c0000', 'NmVxTovNkzUEMr5ITCw9Aw=='],
  ['0x3ff0123456789ab', 'I3cQvGLXeYmkLo2ncCJ4nQ=='],
])('the password of %s is what java.util.Random gives', (session, password) => {
  expect(sessionPassword(session)).toBe(password);
});
