import { expect, test } from 'vitest';
import { sampled } from '../../../e2e/suite/sampled.ts';
import fc from 'fast-check';
import { setWatchesXid, type Request } from '../../zk/messages.ts';
import { encodeClientMessage } from '../../zk/encode.ts';
import {
  catchUp,
  fire,
  noWatches,
  watchersOf,
  watchLeft,
  withoutWatches,
  withWatch,
  type ClientWatches,
  type WatchKind,
} from './watches.ts';

const reads = (op: 'exists' | 'getData' | 'getChildren' | 'getChildren2', watch = true): Request => ({
  op,
  path: '/a',
  watch,
});

test.each([
  [reads('exists'), null, 'data'],
  [reads('exists'), 'NoNode', 'exist'],
  [reads('exists'), 'ConnectionLoss', undefined],
  [reads('getData'), null, 'data'],
  [reads('getData'), 'NoNode', undefined],
  [reads('getChildren'), null, 'child'],
  [reads('getChildren2'), null, 'child'],
  [reads('getChildren'), 'NoNode', undefined],
  [reads('getData', false), null, undefined],
  [{ op: 'addWatch', path: '/a', mode: 'persistentRecursive' }, null, 'persistentRecursive'],
  [{ op: 'addWatch', path: '/a', mode: 'persistent' }, 'NoAuth', undefined],
  [{ op: 'sync', path: '/a' }, null, undefined],
] as const)('%o answered with %s leaves the watch %s', (request, error, kind) => {
  expect(watchLeft(request, error)).toBe(kind);
});

/** `kind path watcher`, one a word. */
function watching(...lines: string[]) {
  return lines.reduce((watches, line) => {
    const [kind, path, watcher] = line.split(' ') as [WatchKind, string, string];
    return withWatch(watches, kind, { path, watcher });
  }, noWatches);
}

test.each([
  ['NodeDataChanged', '/a', ['data /a ana', 'exist /a bo', 'child /a cy'], ['ana', 'bo'], ['cy']],
  ['NodeCreated', '/a', ['exist /a ana', 'exist /b bo'], ['ana'], ['bo']],
  ['NodeChildrenChanged', '/a', ['child /a ana', 'data /a bo'], ['ana'], ['bo']],
  ['NodeDeleted', '/a', ['data /a ana', 'child /a ana', 'child /a bo'], ['ana', 'bo'], []],
  ['NodeDeleted', '/a', ['persistent /a ana', 'persistent /a/b bo'], ['ana'], ['ana', 'bo']],
  ['NodeCreated', '/a/b', ['persistentRecursive / ana', 'persistentRecursive /ab bo'], ['ana'], ['ana', 'bo']],
  ['NodeChildrenChanged', '/a', ['persistentRecursive /a ana', 'persistent /a bo'], ['bo'], ['ana', 'bo']],
] as const)('%s of %s with %j is told to %j, and leaves %j watching', (event, path, lines, told, left) => {
  const { watches, watchers } = fire(watching(...lines), event, path);
  expect(watchers).toEqual(told);
  expect([...watchersOf(watches)].toSorted()).toEqual(left);
});

test('the same watcher watches a path once, however often it asks', () => {
  const watches = watching('data /a ana', 'data /a ana', 'data /a bo');
  expect(watches.data).toHaveLength(2);
});

test('removing takes every watch on the path that is of that sort', () => {
  const watches = watching('data /a ana', 'exist /a ana', 'child /a bo', 'persistent /a cy', 'data /b ana');
  const without = (table: 'data' | 'children' | 'any') =>
    [...watchersOf(withoutWatches(watches, { op: 'removeWatches', path: '/a', table }))].toSorted();
  expect(without('data')).toEqual(['ana', 'bo', 'cy']);
  expect(without('children')).toEqual(['ana', 'cy']);
  expect(without('any')).toEqual(['ana']);
});

const watch = (path: string, watcher = 'ana') => ({ path, watcher });

test('nobody watches: nothing is asked for', () => {
  expect(catchUp(noWatches, 7)).toEqual([]);
});

test('each path once in its list, with the last zxid seen', () => {
  const watches = { ...noWatches, data: [watch('/a'), watch('/a', 'bo')], exist: [watch('/b')], child: [watch('/a')] };
  expect(catchUp(watches, 7)).toEqual([
    { op: 'setWatches', relativeZxid: 7, dataWatches: ['/a'], existWatches: ['/b'], childWatches: ['/a'] },
  ]);
});

test('a server before 3.6 is not asked for persistent watches unless there are any', () => {
  const watches = { ...noWatches, data: [watch('/a')], persistentRecursive: [watch('/b')] };
  expect(catchUp(watches, 7)).toMatchObject([
    { op: 'setWatches2', dataWatches: ['/a'], persistentWatches: [], persistentRecursiveWatches: ['/b'] },
  ]);
});

test('many long paths go in several requests, none of which a server would hang up on, and none is left out', () => {
  const kinds: WatchKind[] = ['data', 'exist', 'child', 'persistent', 'persistentRecursive'];
  const paths = fc.uniqueArray(fc.string({ minLength: 1, maxLength: 200, unit: 'grapheme' }), { maxLength: 30 });
  fc.assert(
    fc.property(fc.record(Object.fromEntries(kinds.map((kind) => [kind, paths]))), fc.nat(900), (lists, times) => {
      const watches = Object.fromEntries(
        kinds.map((kind) => [kind, (lists[kind] ?? []).map((name) => watch(`/${name.repeat(1 + times)}`))]),
      ) as unknown as ClientWatches;
      const requests = catchUp(watches, 1);
      for (const request of requests) {
        const bytes = encodeClientMessage({ type: 'request', xid: setWatchesXid, request }).length;
        const count = JSON.stringify(request).split('/').length;
        const longest = Math.max(0, ...kinds.flatMap((kind) => watches[kind].map(({ path }) => 4 * path.length)));
        expect(bytes).toBeLessThan(Math.max(128 * 1024, longest) + 4 * count + 64);
      }
      const asked = requests.flatMap(
        (request) => (Object.values(request) as unknown[]).filter(Array.isArray).flat() as string[],
      );
      expect(asked.toSorted()).toEqual(kinds.flatMap((kind) => watches[kind].map(({ path }) => path)).toSorted());
    }),
    { numRuns: sampled(30) },
  );
});
