import { expect, test } from 'vitest';
import { burstRun, lockRun } from '../fixtures/lock-run.ts';
import { playedSet } from '../fixtures/played-set.ts';
import { castOf } from './participants.ts';

const castIn = (set: string, variant: string) => castOf(playedSet(set, variant)[0]);

test('the callers, then the actors they talk to, with the service last', () => {
  expect(castOf(lockRun())).toEqual({
    callers: ['caller-1', 'caller-2'],
    others: ['server-1', 'model'],
    endMs: 2100,
  });
  expect(castOf(burstRun()).others).toEqual(['model']);
});

test('without callers, all participants that take a step are peers', () => {
  expect(castIn('leases', 'znode')).toMatchObject({
    callers: ['ana', 'bo'],
    others: ['server-1', 'resource'],
  });
  expect(castIn('sessions', 'three-servers').others).toEqual(['server-1', 'server-2', 'server-3']);
  expect(castIn('logs', 'nodes-3')).toMatchObject({ callers: ['node-1', 'node-2', 'node-3'], others: [] });
});

test('users of a stack that has no service of its own are among equals', () => {
  const steps = ['users/client', 'library', 'the-model'].map((actor) => ({ kind: 'step', actor, atMs: 0 }));
  const { callers } = castOf({ header: {} as never, records: steps as never });
  expect(callers).toEqual(['library', 'the-model', 'users']);
});

test('an empty run has no participants', () => {
  expect(castOf({ header: {} as never, records: [] })).toEqual({
    callers: [],
    others: [],
    endMs: 0,
  });
});
