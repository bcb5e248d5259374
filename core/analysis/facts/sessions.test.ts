import { expect, test } from 'vitest';
import { lockRun } from '../../pictures/fixtures/lock-run.ts';
import { sessionsOf } from './sessions.ts';

test('session ids belong to the participants that were given them', () => {
  expect(sessionsOf(lockRun()).owners).toEqual(
    new Map([
      ['0xa1', 'caller-1'],
      ['0xa2', 'caller-2'],
    ]),
  );
});
