import { expect, test } from 'vitest';
import { burstRun, lockRun } from '../fixtures/lock-run.ts';
import { playedSet } from '../fixtures/played-set.ts';
import { castOf, frontAt, activityOf } from './cast.ts';
import { byHand } from '../fixtures/by-hand.ts';
import { countUntil } from '../reading/timeline.ts';

const castIn = (set: string, variant: string) => castOf(playedSet(set, variant)[0]);

test('the callers, then the actors they talk to, with the service last', () => {
  expect(castOf(lockRun())).toEqual({
    callers: ['caller-1', 'caller-2'],
    others: ['server-1', 'model'],
    service: 'model',
    endMs: 2100,
  });
  expect(castOf(burstRun()).others).toEqual(['model']);
});

test('without callers, all participants that take a step are peers', () => {
  expect(castIn('leases', 'znode')).toMatchObject({
    peers: true,
    callers: ['ana', 'bo'],
    others: ['server-1', 'resource'],
    service: 'resource',
  });
  expect(castIn('sessions', 'three-servers').others).toEqual(['server-1', 'server-2', 'server-3']);
  expect(castIn('logs', 'nodes-3')).toMatchObject({ callers: ['node-1', 'node-2', 'node-3'], others: [] });
});

test('users of a stack that has no service of its own are among equals', () => {
  const steps = ['users/client', 'library', 'the-model'].map((actor) => ({ kind: 'step', actor, atMs: 0 }));
  const { peers, callers } = castOf({ header: {} as never, records: steps as never });
  expect({ peers, callers }).toEqual({ peers: true, callers: ['library', 'the-model', 'users'] });
});

test('an empty run has no participants', () => {
  expect(castOf({ header: {} as never, records: [] })).toEqual({
    callers: [],
    peers: true,
    others: [],
    service: null,
    endMs: 0,
  });
});

const names = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h', 'i'];
/** One is done every second. */
const line = { names, throughMs: names.map((_, i) => 1000 * (i + 1)) };
const at = (atMs: number, selected: string | null = null) => frontAt(line, atMs, 4, selected).join('');

test('the page stays while something happens in it, and turns when the last of it is at the front', () => {
  expect([0, 2999, 3000, 5999, 6000].map((atMs) => at(atMs))).toEqual(['abcd', 'abcd', 'cdef', 'cdef', 'fghi']);
});

test('the actor at the front stays on the page until the end', () => {
  for (let i = 0; i < names.length; i++) expect(at(1000 * i + 1)).toContain(names[i]);
  expect(at(1_000_000)).toBe('fghi');
});

test('the selected one is always there, in its place in line', () => {
  expect([at(0, 'h'), at(6000, 'a'), at(0, 'b'), at(0, 'nobody')]).toEqual(['abch', 'aghi', 'abcd', 'abcd']);
});

test('fewer callers than rows', () => {
  expect(frontAt({ names: ['a', 'b'], throughMs: [1, 2] }, 5, 4, null)).toEqual(['a', 'b']);
});

function told(...run: Parameters<typeof activityOf>) {
  const activity = activityOf(...run);
  return (who: string, ...instants: number[]) =>
    instants.map((atMs) => {
      const { timesMs, values } = activity.get(who)!;
      return values[countUntil(timesMs, atMs) - 1]?.word;
    });
}

test('a caller is told by its lock while that has something to say, then by itself', () => {
  const words = told(lockRun(), byHand)('caller-1', 0, 20, 36, 1044, 1052);
  expect(words).toEqual(['idle', 'asks for the lock', 'holds the lock', 'gives the lock back', 'done']);
});

test('who is frozen or dead is said to be', () => {
  const at = told(...playedSet('logs', 'nodes-3', ['pause:node-2@4000-5000', 'kill:node-3@4000']));
  expect(at('node-2', 3999, 4500, 5500)).toEqual(['follows', 'frozen', 'follows']);
  expect(at('node-3', 4500)).toEqual(['dead']);
});

test('of several servers one leads', () => {
  const at = told(...playedSet('sessions', 'three-servers'));
  const words = ['server-1', 'server-2', 'server-3'].flatMap((server) => at(server, 5000));
  expect(words.sort()).toEqual(['follows', 'follows', 'leads']);
});
