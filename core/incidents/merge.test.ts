import { expect, test } from 'vitest';
import type { Transaction } from '../zk/disk/transaction.ts';
import { merge } from './merge.ts';
import { Unreadable } from './files.ts';

const epoch = 2 ** 32;

function log(zxids: number[], { snapshots = [], session = '0x1' }: { snapshots?: number[]; session?: string } = {}) {
  const transactions = zxids.map((zxid): Transaction => ({ zxid, atMs: zxid, session, byServer: false, changes: [] }));
  return { transactions, snapshots };
}

function merged(...logs: ReturnType<typeof log>[]) {
  const discarded: number[] = [];
  const findings = { discarded: ({ zxid }: Transaction) => discarded.push(zxid), shared: () => undefined };
  const all = merge(
    logs.map(({ transactions }) => transactions),
    logs.flatMap(({ snapshots }) => snapshots),
    findings,
  );
  return { all: [...all].map(({ zxid }) => zxid), discarded };
}

test('what one server missed, another has', () => {
  expect(merged(log([1, 2, 5, 6]), log([2, 3, 4, 5]))).toEqual({ all: [1, 2, 3, 4, 5, 6], discarded: [] });
});

test('what only a dead leader logged was never committed', () => {
  const dead = log([epoch + 1, epoch + 2, epoch + 3]);
  const alive = log([epoch + 1, epoch + 2, 2 * epoch + 1]);
  expect(merged(dead, alive)).toEqual({ all: [epoch + 1, epoch + 2, 2 * epoch + 1], discarded: [epoch + 3] });
});

test('what a leader logged alone stays in its log when it gets a snapshot afterwards, and was still never committed', () => {
  const stopped = log([epoch + 1, epoch + 2, epoch + 3, 2 * epoch + 3], { snapshots: [2 * epoch + 2] });
  const others = [epoch + 1, 2 * epoch + 1, 2 * epoch + 2, 2 * epoch + 3];
  expect(merged(stopped, log(others), log(others))).toEqual({ all: others, discarded: [epoch + 2, epoch + 3] });
});

test('a server that was down when an epoch ended disproves nothing', () => {
  const [up, down] = [
    [epoch + 1, epoch + 2, 2 * epoch + 1],
    [epoch + 1, 2 * epoch + 1],
  ];
  expect(merged(log(up), log(down))).toEqual({ all: up, discarded: [] });
  // It had the rest in a snapshot, and the other one has died since.
  const rejoined = log(down, { snapshots: [epoch + 2] });
  expect(merged(log(up.slice(0, 2)), rejoined)).toEqual({ all: up, discarded: [] });
});

test('servers of different ensembles are told apart', () => {
  expect(() => merged(log([1, 2]), log([1, 2], { session: '0x2' }))).toThrow(Unreadable);
});
