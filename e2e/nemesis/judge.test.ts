import { expect, test } from 'vitest';
import type { Done, Entry, Logged, Told } from './entry.ts';
import { judge } from './judge.ts';

const lock = '/nemesis/lock';
const semaphore = '/nemesis/semaphore';

/** One thing each millisecond. */
const log = (...entries: (Told | Logged | Done)[]): Entry[] => entries.map((entry, atMs) => ({ atMs, ...entry }));
const says = (...entries: (Told | Logged | Done)[]) => judge(log(...entries)).map((violation) => violation.says);

const comes = (token: number, line: string = lock, session = '0x1'): Logged => {
  return { is: 'created', path: `${line}/${token}-lock-0000000000`, token, session };
};
const goes = (token: number, how: 'byClient' | 'sessionClosed' | 'sessionExpired' = 'byClient'): Logged => {
  return { is: 'deleted', path: `${lock}/${token}-lock-0000000000`, token, how };
};
const holds = (who: string, token: number, line: typeof lock | typeof semaphore = lock): Told => {
  return { is: 'holds', who, line, token };
};
const writes = (who: string, token: number, taken = true): Told => ({ is: 'writes', who, line: lock, token, taken });

test('two who believe, and a resource that refuses the earlier, keep every promise', () => {
  const run = [comes(5), comes(7), holds('ana', 5), writes('ana', 5), goes(5, 'sessionExpired'), holds('bo', 7)];
  expect(says(...run, writes('bo', 7), writes('ana', 5, false))).toEqual([]);
});

test('a write of an earlier holder, taken after one of a later, is a violation', () => {
  expect(says(comes(5), holds('ana', 5), goes(5), comes(7), holds('bo', 7), writes('bo', 7), writes('ana', 5))).toEqual(
    ['the resource of /nemesis/lock takes a write of ana (token 5) after one of bo (token 7)'],
  );
});

test('catches a client that is certain of a lock after its session has expired', () => {
  const certain: Told = { is: 'certain', who: 'ana', line: lock, token: 5 };
  expect(says(comes(5), holds('ana', 5), certain, goes(5, 'sessionExpired'))).toEqual([]);
  expect(says(comes(5), holds('ana', 5), goes(5, 'sessionExpired'), certain)).toEqual([
    'ana is certain of /nemesis/lock 1 ms after its session has expired',
  ]);
});

test('certainty in the millisecond of the expiry may have come first', () => {
  const run = log(comes(5), holds('ana', 5), goes(5, 'sessionExpired'));
  expect(judge([...run, { atMs: run.at(-1)!.atMs, is: 'certain', who: 'ana', line: lock, token: 5 }])).toEqual([]);
});

test('a holder whose znode an operator deletes may not hold it after the next answer, and another may at once', () => {
  const removed: Done = { is: 'removed', path: `${lock}/5-lock-0000000000`, token: 5 };
  const stillHolds: Told = { is: 'stillHolds', who: 'ana', line: lock, token: 5 };
  const run = [comes(5), comes(7), holds('ana', 5), stillHolds, goes(5), removed, holds('bo', 7), writes('bo', 7)];
  expect(says(...run, writes('ana', 5, false))).toEqual([]);
  expect(says(...run, stillHolds)).toEqual([
    'ana asks ZooKeeper 3 ms after its znode in /nemesis/lock was deleted, and still holds',
  ]);
});

test('a holder that never asks, as those of kazoo and Curator, cannot know that its znode is gone', () => {
  const removed: Done = { is: 'removed', path: `${lock}/5-lock-0000000000`, token: 5 };
  const release: Told = { is: 'released', who: 'kazoo-1', line: lock };
  expect(says(comes(5), holds('kazoo-1', 5), goes(5), removed, writes('kazoo-1', 5), release)).toEqual([]);
});

test('readers hold together, but not with a writer', () => {
  const line = '/nemesis/read-write-lock';
  const znode = (token: number, kind: string): Logged => {
    return { is: 'created', path: `${line}/${kind}${token}`, token, session: '0x1' };
  };
  const [first, second, writer, last] = [
    znode(5, '__rlock__'),
    znode(6, '__rlock__'),
    znode(7, '__lock__'),
    znode(8, '__rlock__'),
  ];
  const reads = (who: string, token: number): Told => ({ is: 'holds', who, line, token });
  expect(says(first, second, writer, last, reads('ana', 5), reads('bo', 6))).toEqual([]);
  expect(says(first, second, writer, last, reads('cy', 7), reads('dan', 8))).toHaveLength(2);
});

test('catches a client that takes the lock while another is ahead of it', () => {
  expect(says(comes(5), comes(7), holds('bo', 7), goes(5))).toEqual([
    'bo takes /nemesis/lock with token 7, and 1 are before it',
  ]);
});

test('learning of a turn only after it has passed is no violation, but holding without ever having one is', () => {
  expect(says(comes(5), goes(5, 'sessionExpired'), comes(7), holds('ana', 5))).toEqual([]);
  expect(says(comes(5), comes(7), goes(7, 'sessionExpired'), holds('bo', 7))).toHaveLength(1);
});

test('a semaphore has as many holders as permits, and no more', () => {
  const three = [comes(5, semaphore), comes(6, semaphore), comes(7, semaphore)];
  expect(says(...three, holds('ana', 5, semaphore), holds('bo', 6, semaphore))).toEqual([]);
  expect(says(...three, holds('cy', 7, semaphore))).toHaveLength(1);
});

test('a place that its client has forgotten is found when that closes its session', () => {
  const ana: Told = { is: 'connected', who: 'ana', session: '0x1' };
  expect(says(ana, comes(5), goes(5, 'sessionClosed'))).toEqual([
    'ana closes its session, and had forgotten /nemesis/lock/5-lock-0000000000',
  ]);
});

test('a client that asked must hold again after the last fault', () => {
  const [ana, bo]: Told[] = ['ana', 'bo'].map((who) => ({ is: 'asks', who, line: lock }));
  const run = [ana!, bo!, comes(5), holds('ana', 5), goes(5), { is: 'calm' } as const, comes(7), holds('bo', 7)];
  expect(says(...run)).toEqual(['ana never gets /nemesis/lock again after the last fault']);
  expect(says(...run, comes(9), goes(7), holds('ana', 9))).toEqual([]);
});

test('in the end everyone is registered, by the session that it has', () => {
  const connected = (who: string, session: string): Told => ({ is: 'connected', who, session });
  const entry = (who: string, token: number, session: string): Logged => {
    return { is: 'created', path: `/nemesis/services/${who}`, token, session };
  };
  const run = [connected('ana', '0x1'), entry('ana', 5, '0x1'), connected('ana', '0x2'), connected('bo', '0x3')];
  expect(says(...run, { is: 'finishing' })).toEqual([
    'ana is registered by a session that it has no more',
    'bo is not registered',
  ]);
  const both = [...run, entry('ana', 7, '0x2'), entry('bo', 8, '0x3')];
  expect(says(...both, { is: 'finishing' })).toEqual([]);
  const deleted: Logged = { is: 'deleted', path: '/nemesis/services/bo', token: 8, how: 'byClient' };
  expect(says(...both, deleted, { is: 'finishing' })).toEqual(['bo is not registered']);
});

test('a process that crashes, hangs or lingers is found', () => {
  const ended = (who: string, why?: string): Done => ({ is: 'ended', who, ...(why !== undefined && { why }) });
  expect(says(ended('ana'), ended('bo', 'ended with 1'), { is: 'lingers', who: 'cy', why: 'Timeout' })).toEqual([
    'bo ended with 1',
    'cy is done, but kept alive by Timeout',
  ]);
});
