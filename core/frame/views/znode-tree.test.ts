import { expect, test } from 'vitest';
import type { Draft } from '../../trace/record.ts';
import { append } from '../../trace/append.ts';
import { asClientsSawIt, gatePath, lockRun } from '../fixtures/lock-run.ts';
import { queueOf } from '../../facts/holdings.ts';
import { treeAt, fold } from './znode-tree.ts';
import { znodesOf } from '../../facts/znodes.ts';

function treeOf(trace = lockRun()) {
  const znodes = znodesOf(trace);
  const queue = queueOf(trace);
  return (atMs: number, sinceMs = atMs) => treeAt(znodes, queue, atMs, sinceMs);
}

test('an ephemeral sequential znode has its owner, its czxid and its watchers', () => {
  expect(treeOf()(50)[0]).toMatchObject({
    path: gatePath(1),
    name: gatePath(1).slice(1),
    depth: 0,
    owner: 'caller-1',
    ephemeral: true,
    czxid: 4,
    watchers: ['caller-2'],
    news: null,
  });
});

test('a new znode is marked as new, and one that was just deleted stays as a ghost', () => {
  const tree = treeOf();
  expect(tree(24, 20).map(({ news }) => news)).toEqual(['created']);
  expect(tree(1048, 1044).map(({ path, news }) => [path, news])).toEqual([
    [gatePath(1), 'deleted'],
    [gatePath(2), null],
  ]);
  expect(tree(1060, 1048).map(({ path }) => path)).toEqual([gatePath(2)]);
});

test('a znode is listed under its parent, and a change of its data is marked', () => {
  const trace = lockRun();
  const world = (atMs: number, change: string, path: string, zxid: number, owner = '0x0') =>
    append(trace, [{ atMs, actor: 'server-1', kind: 'znode', cause: null, change, path, zxid, owner } as Draft], null);
  world(3000, 'created', '/a', 90);
  world(3001, 'created', '/a/b', 91);
  world(3002, 'changed', '/a', 92);
  // Another server, a little later: it is the same znode.
  world(3003, 'created', '/a', 90);
  expect(treeOf(trace)(3003, 3001).slice(0, 2)).toMatchObject([
    { name: 'a', depth: 0, ephemeral: false, news: 'changed' },
    { name: 'b', depth: 1, news: null },
  ]);
});

test('in a client-only trace, a znode appears when its creator gets the reply', () => {
  const tree = treeOf(asClientsSawIt(lockRun()));
  expect(tree(27)).toEqual([]);
  expect(tree(28).map(({ path }) => path)).toEqual([gatePath(1)]);
  expect(tree(1052).map(({ path }) => path)).toEqual([gatePath(2)]);
});

const rows = [1, 2, 3, 4, 5];

test('all rows are shown if they fit', () => expect(fold(rows, 5, () => false)).toEqual({ shown: rows, more: 0 }));
test('otherwise the first ones are shown', () =>
  expect(fold(rows, 3, () => false)).toEqual({ shown: [1, 2, 3], more: 2 }));
test('the selected row is never left out', () =>
  expect(fold(rows, 3, (row) => row === 5)).toEqual({ shown: [1, 2, 5], more: 2 }));
