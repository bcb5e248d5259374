import { expect, test } from 'vitest';
import type { LoggedChange, Transaction } from '../../core/zk/disk/transaction.ts';
import { committed } from './committed.ts';

const created = (path: string, siblings: number): LoggedChange => {
  return { type: 'created', path, data: null, isEphemeral: true, siblings };
};
const does = (session: string, change: LoggedChange, byServer = false) => ({ session, byServer, changes: [change] });

/** What came and went, by fencing token. */
function lives(...asked: Pick<Transaction, 'session' | 'byServer' | 'changes'>[]): unknown[] {
  return committed(asked.map((request, index) => ({ ...request, zxid: index + 1, atMs: index }))).map((entry) => {
    if (entry.is === 'created') return `${entry.token} created`;
    return entry.is === 'deleted' && `${entry.token} ${entry.how}`;
  });
}

test('ephemerals go when they are deleted, or with their session', () => {
  const end: LoggedChange = { type: 'sessionClosed' };
  const come = [
    does('0x1', created('/line/a', 1)),
    does('0x2', created('/line/b', 2)),
    does('0x3', created('/line/c', 3)),
  ];
  expect(
    lives(...come, does('0x1', { type: 'deleted', path: '/line/a' }), does('0x2', end, true), does('0x3', end)),
  ).toEqual([...['1 created', '2 created', '3 created'], ...['1 byClient', '2 sessionExpired', '3 sessionClosed']]);
});

test('one that the ensemble has forgotten makes room for the next with its number', () => {
  expect(lives(does('0x1', created('/line/a-7', 8)), does('0x2', created('/line/b-7', 8)))).toEqual([
    ...['1 created', '1 byClient', '2 created'],
  ]);
});
