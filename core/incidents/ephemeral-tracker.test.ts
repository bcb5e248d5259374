import { expect, test } from 'vitest';
import type { LoggedChange, Transaction } from '../zk/disk/transaction.ts';
import type { EphemeralQueue } from './ephemeral.ts';
import { EphemeralTracker } from './ephemeral-tracker.ts';
import { incidentsIn } from './incident.ts';

const all = { path: () => true };

/** One transaction a second; sessions are letters. */
function log(...steps: [session: string, ...changes: (LoggedChange | 'expires')[]][]): Transaction[] {
  return steps.map(([session, ...changes], index) => {
    const byServer = changes.includes('expires');
    const own = changes.map((change): LoggedChange => (change === 'expires' ? { type: 'sessionClosed' } : change));
    return { zxid: index + 1, atMs: 1000 * (index + 1), session, byServer, changes: own };
  });
}

const opens: LoggedChange = { type: 'sessionOpened', timeoutMs: 4000 };
const closes: LoggedChange = { type: 'sessionClosed' };
const deletes = (path: string): LoggedChange => ({ type: 'deleted', path });
const creates = (path: string, siblings = 2): LoggedChange => ({
  type: 'created',
  path,
  data: null,
  isEphemeral: true,
  siblings,
});
const place = (number: number, kind = 'a__lock__') => `/report/${kind}${String(number).padStart(10, '0')}`;

function holders(line: EphemeralQueue | undefined): string[] {
  const [incident] = incidentsIn([line!]);
  return incident!.holdings.map(
    ({ ephemeral: { session, end = 'holds' }, fromMs, toMs }) => `${session} ${fromMs / 1000}-${toMs / 1000} ${end}`,
  );
}

function read(transactions: readonly Transaction[]): EphemeralQueue[] {
  const seen = new EphemeralTracker(all);
  for (const transaction of transactions) seen.add(transaction);
  return seen.queues();
}

test('a lock goes to the next in line when it is released, or when a session ends', () => {
  const [line] = read(
    log(
      ['a', opens],
      ['b', opens],
      ['c', opens],
      ['a', creates(place(0))],
      ['b', creates(place(1))],
      ['c', creates(place(2))],
      ['a', 'expires'],
      ['b', deletes(place(1))],
    ),
  );
  expect(holders(line)).toEqual(['a 4-7 expired', 'b 7-8 released', 'c 8-Infinity holds']);
  expect(line!.ephemerals[0]!.timeoutMs).toBe(4000);
});

test('a waiter that gives up never held', () => {
  const [line] = read(log(['a', creates(place(0))], ['b', creates(place(1))], ['b', deletes(place(1))], ['a', closes]));
  expect(holders(line)).toEqual(['a 1-4 closed']);
});

test('readers hold together; a writer waits for all of them, and in Curator may read', () => {
  const [r, w] = ['x__READ__', 'x__WRIT__'];
  const [line] = read(
    log(
      ['a', creates(place(0, r))],
      ['b', creates(place(1, r))],
      ['c', creates(place(2, w))],
      ['d', creates(place(3, r))],
      ['a', closes],
      ['b', closes],
      ['c', creates(place(4, r))],
      ['c', closes],
    ),
  );
  expect(holders(line)).toEqual(['a 1-5 closed', 'b 2-6 closed', 'c 6-8 closed', 'c 7-8 closed', 'd 8-Infinity holds']);
});

test('as many hold our semaphore as its znodes say', () => {
  const lease = (number: number) => place(number, '_c_1-1-lease-of-2-lock-');
  const [line] = read(
    log(['a', creates(lease(0))], ['b', creates(lease(1))], ['c', creates(lease(2))], ['a', deletes(lease(0))]),
  );
  expect(holders(line)).toEqual(['a 1-4 released', 'b 2-Infinity holds', 'c 4-Infinity holds']);
});

test('a session that is first and second in line does not hold twice when it ends', () => {
  const [line] = read(
    log(['a', creates(place(0))], ['a', creates(place(1))], ['b', creates(place(2))], ['a', 'expires']),
  );
  expect(holders(line)).toEqual(['a 1-4 expired', 'b 4-Infinity holds']);
});

test('a line is whole while nothing is missed, or if it began after that', () => {
  const seen = new EphemeralTracker(all);
  seen.addGap();
  for (const transaction of log(['a', creates(place(7), 8)], ['b', creates('/other/b-lock-0000000000', 1)]))
    seen.add(transaction);
  expect(seen.queues().map(({ path, isWhole }) => [path, isWhole])).toEqual([
    ['/report', false],
    ['/other', true],
  ]);
});

test('a snapshot shows what was created before the log, and what was deleted in a gap', () => {
  const seen = new EphemeralTracker(all);
  const [first, second, third] = log(['a', creates(place(0))], ['b', creates(place(2))], ['c', creates(place(3))]);
  seen.add(first!);
  seen.add(second!);
  seen.addGap({ zxid: 2, atMs: 2000 });
  const unseen = { path: place(1), owner: 'd', czxid: 2, ctimeMs: 1500, data: null };
  const still = { path: place(2), owner: 'b', czxid: 2, ctimeMs: 2000, data: null };
  seen.addSnapshot({ zxid: 2, sessions: new Map([['d', 6000]]), ephemerals: [still, unseen] });
  seen.add(third!);
  const [line] = seen.queues();
  expect(line!.isWhole).toBe(true);
  expect(holders(line)).toEqual(['a 1-2 unseen', 'd 2-Infinity holds']);
});

test('a session that existed before an unfilled gap may be gone', () => {
  const seen = new EphemeralTracker(all);
  for (const transaction of log(['a', creates(place(0))])) seen.add(transaction);
  seen.addGap({ zxid: 1, atMs: 5000 });
  seen.add({ ...log(['b', creates(place(7))])[0]!, zxid: 3, atMs: 9000 });
  const [line] = seen.queues();
  expect(line!.isWhole).toBe(false);
  expect(holders(line)).toEqual(['a 1-5 unseen', 'b 9-Infinity holds']);
});

test('memory does not grow with the log, and the last lost holder is kept', () => {
  const seen = new EphemeralTracker({ ...all, most: 40 });
  const step = (zxid: number, session: string, ...changes: LoggedChange[]) =>
    seen.add({ zxid, atMs: zxid, session, byServer: changes.includes(closes) && session === 'lost', changes });
  for (let turn = 0; turn < 10_000; turn++) {
    const session = turn === 5000 ? 'lost' : 'a';
    step(2 * turn + 1, session, creates(place(turn)));
    step(2 * turn + 2, session, session === 'lost' ? closes : deletes(place(turn)));
  }
  const [line] = seen.queues();
  expect(line!.count).toBe(10_000);
  expect(line!.ephemerals.length).toBeLessThan(100);
  const lost = line!.ephemerals.find(({ end }) => end === 'expired');
  expect(lost).toMatchObject({ number: 5000, heldFromMs: 10_001 });
});
