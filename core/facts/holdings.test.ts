import { expect, test } from 'vitest';
import type { Trace } from '../trace/record.ts';
import { asClientsSawIt, gatePath, lockRun } from '../frame/fixtures/lock-run.ts';
import { znodesOf } from '../frame/views/znode-tree.ts';
import { queueOf } from './holdings.ts';
import { sessionsOf } from './sessions.ts';

function queueIn(trace: Trace) {
  const sessions = sessionsOf(trace);
  return queueOf(trace, sessions, znodesOf(trace, sessions));
}

function standing(trace: Trace, ...instants: number[]) {
  const { contenders } = queueIn(trace);
  const isThere = (atMs: number) =>
    contenders.filter((contender) => contender.createdMs <= atMs && contender.deletedMs > atMs);
  return instants.map((atMs) => isThere(atMs).map(({ participant }) => participant));
}

test('contenders stand in line from creation to deletion', () => {
  expect(standing(lockRun(), 23, 24, 26, 1048)).toEqual([[], ['caller-1'], ['caller-1', 'caller-2'], ['caller-2']]);
});

test('the one behind watches the one before it, until that is gone', () => {
  expect(queueIn(lockRun()).watches).toEqual([
    { participant: 'caller-2', path: gatePath(1), setMs: 42, firedMs: 1048 },
  ]);
});

test('clients alone know of a znode when its creator has heard of it', () => {
  const seen = asClientsSawIt(lockRun());
  expect(standing(seen, 27, 28, 500, 1052)).toEqual([[], ['caller-1'], ['caller-1', 'caller-2'], ['caller-2']]);
  expect(queueIn(seen).watches).toMatchObject([{ participant: 'caller-2', path: gatePath(1), setMs: 46 }]);
});

test('how many may hold shows in how many znodes a contender watches', () => {
  const trace = lockRun();
  const watch = trace.records.find(({ kind }) => kind === 'watch')!;
  trace.records.push({ ...watch, path: gatePath(2) } as never);
  expect(queueIn(trace).permits).toBe(2);
});
