import { describe, expect, test } from 'vitest';
import { run } from './index.ts';
import { coverageOf } from './judge/untested.ts';

const played = (text: string) => run(text.replaceAll(' | ', '\n'), { draws: false });

/** Every expectation of these texts is true, on a run that isn't cut short. */
const stories: Record<string, string[]> = {
  'a run lasts until all that its text names has happened': [
    '60 s: ana takes /a, works 2 s, takes /b | 60 s: bo takes /b, works 2 s, takes /a | expect a deadlock',
    'ana reads the stock, works 50 s, writes the stock | 40 s: bo reads the stock, writes the stock | expect a lost update',
    'ana takes /a, takes /b, works 1 s | 5 s: bo takes /b, gives up after 2 min | 500 ms: partition ana for 1 s | expect bo is done',
    'ana takes /a, works 1 s, takes /b | bo takes /b, works 1 s, takes /a, gives up after 2 min | expect no deadlock | expect ana is done',
    '3 nodes stand for leader, step down after 40 s | expect node-3 leads',
    'ana and bo stand for leader on etcd, step down after 90 s | expect bo leads | expect nobody leads at the end',
    'ana stands for leader | 2 min: bo stands for leader | 5 s: kill ana | expect bo leads',
    'ana and bo stand for leader on Redis, write the prices every 45 s | expect a late write',
    'web calls pay | the breaker opens at 50 % of the last 100 calls for 30 s | kill pay | expect the breaker opens',
    '90 s: web calls pay every 40 s | kill pay | expect a failed call',
    'ana and bo stand for leader | 4 s: partition ana for 20 s | show 10 s | expect a false leader',
    'web calls pay once a second | 20 s: kill pay for 5 s | show 10 s | expect a failed call',
    'web calls pay once a second | expect 60 calls | expect no failed call after 3 min',
  ],
  'a leader stops on the news that its text names': [
    'ana and bo stand for leader, stop when disconnected | 4 s: partition ana for 20 s | expect no false leader',
    'ana and bo stand for leader, stop when expired | 4 s: partition ana for 20 s | expect a false leader',
  ],
  'steps run in the written order, and no others': [
    'ana and bo take /lock, write the report, work 5 s | 2 s: pause ana for 20 s | expect no late write',
    'ana and bo take /lock on Redis, write the report, work 5 s | 2 s: pause ana for 20 s | expect no late write',
    'ana takes /lock, works 4.5 s | bo takes /lock, works 2 s, writes the report | 2 s: pause ana for 20 s | expect 1 write',
    'ana takes /lock with a TTL of 5 s, writes the log, works 8 s, writes the log | expect 2 writes | expect 1 write without the lock',
    'ana takes /lock, writes the log 3 times, works 5 s | expect 3 writes before 1 s',
    'ana takes /lock, works 2 s, writes the log 3 times | expect ana is done after 6 s',
    'ana and bo take /lock, work 3 s, write the log 4 times | the log checks tokens | 2 s: pause ana for 20 s | expect 1 refused write',
    'ana and bo read the log, take /lock, work 20 s, write the log, stop when disconnected | 2 s: partition ana for 40 s | expect ana never writes',
    'ana takes /lock, works 20 s, writes the log, stops when disconnected | 2 s: cut ana for 2 s | expect ana writes after 22 s',
    "ana and bo read the log, take /lock, work 5 s | 2 s: ana's work hangs | expect bo never holds the lock",
  ],
  'a lock with a TTL is handed on like a real one': [
    'ana and bo take /lock with a TTL of 60 s, work 2 s | expect bo holds the lock before 5 s',
    'ana and bo take /lock with a TTL of 10 s, work 2 s, write the report | 2 s: partition bo for 20 s | expect bo is done',
    'zed and amy take /lock with a TTL of 10 s, work 20 s, write the report | 1 s: pause amy for 60 s | expect amy is done',
    '4 jobs take /lock, work 1 s | ttl 5 min | expect everybody is done before 6 s',
    'ana and bo take /lock with a TTL of 5 s, work 8 s, write the log, stop when expired | expect no write',
    'ana and bo take /lock with a TTL of 3 s, renew it, work 8 s | expect at most 1 worker at once',
  ],
  'a name decides nothing': [
    '3 servers stand for leader | 5 s: kill server-1 | expect server-2 leads before 30 s',
    '2 servers take /lock on Redis, work 5 s, write the report | 2 s: pause server-1 for 20 s | expect a late write',
    'resource and server take /lock, work 5 s, write the report | 2 s: pause resource for 20 s | 3 s: restart the server for 1 s | expect a late write',
    'app calls service | service calls db, tries 3 times | kill db | expect 3 calls',
    'customer pays the bank | expect 1 charge | expect customer succeeds',
    '2 nightly-import-workers take /lock, work 5 s | expect at most 1 worker at once | expect everybody is done',
  ],
  'faults add up': [
    'web calls pay once a second | 10 s: kill pay for 30 s | 15 s: kill pay for 2 s | expect 30 failed calls',
    'web calls pay once a second | 10 s: kill pay | 15 s: pause pay for 2 s | expect web never succeeds after 11 s',
    'web calls pay once a second, gives up after 500 ms | 10 s: pay takes 3 s for 30 s | 15 s: pay takes 2 s for 2 s | expect 30 failed calls',
    'web calls pay once a second | 30 s: pay takes 10 ms | pay fails 100 % of calls | expect a failed call before 5 s',
    'ana and bo take /lock, work 5 s | 2 s: partition server-1 for 60 s | expect bo never holds the lock before 60 s',
  ],
  'a server grants the sessions that it is set to': [
    'node7 registers /rs/node7 | session timeout 90 s with maxSessionTimeout 5 min | 10 s: pause node7 for 50 s | expect node7 is always listed after 5 s',
    'ana and bo take /lock, work 30 s | session timeout 2 s with minSessionTimeout 1 s | 3 s: kill ana | expect bo holds the lock before 6.5 s',
  ],
};

describe.each(Object.entries(stories))('%s', (_claim, texts) => {
  test.each(texts)('%s', (text) => {
    const { diagnostics, judged = [] } = played(text);
    expect(diagnostics).toEqual([]);
    expect(judged.filter(({ holds, cut }) => !holds || cut)).toEqual([]);
  });
});

test.each([
  ['ana and bo take /lock on Redis, work 6 min | ttl 1 h', { atMs: 600_000, busy: [{ who: 'bo', does: 'works' }] }],
  ['ana and bo take /lock with a TTL of 1 h, work 5 s | 2 s: kill ana', { busy: [{ who: 'bo', does: 'waits' }] }],
  ['ana and bo stand for leader, step down after 6 min', { busy: [{ who: 'bo', does: 'leads' }] }],
  ['ana stands for leader | 595 s: kill ana', { limit: 'time', faults: [2] }],
  ['web calls pay every 10 s | the breaker opens after 100 failures for 5 s | kill pay', { busy: [{ does: 'calls' }] }],
  ['web calls pay | 10 ms: pause pay for 9 min | pay takes 2 min', { busy: [{ who: 'web', does: 'calls' }] }],
])('%s is cut short', (text, cut) => {
  expect(played(text).cut).toMatchObject(cut);
});

test('a time that no run reaches cuts only the expectation that names it', () => {
  const result = played('ana stands for leader | expect ana leads | expect ana leads after 1 h');
  const { cut, judged } = result;
  expect(coverageOf(result).undecided).toEqual([3]);
  expect([cut, ...judged!.map((own) => own.cut?.atMs)]).toEqual([undefined, undefined, 600_000]);
});

test('a text that writes nothing sends nothing to a resource', () => {
  const { records } = played('ana and bo take /lock, work 1 s').run!.trace;
  expect(records.filter((record) => record.kind === 'send' && record.to === 'resource')).toEqual([]);
});

test('a verdict spells a name as the text does', () => {
  expect(played('2 servers take /lock | expect server-1 holds the lock').judged![0]!.says).toMatch(/^server-1 has/);
});

test.each([
  'ana and bo take /lock with a TTL of 48 h, work 5 s, write the order | expect no write without the lock',
  'ana and bo take /lock with a TTL of 5 ms, work 1 s, write the order | expect a write without the lock',
  'ana takes /lock with a TTL of 1 s, renews it every 5 ms, works 2 s | expect ana never loses the lock',
  "ana and bo take /lock on redis, work 5 s | 2 s: redis's clock jumps 48 h ahead | expect ana loses the lock",
  'ana and bo take /lock, work 5 s | /lock has 2000000 permits | expect bo holds the lock before 2 s',
  'ana takes /lock, works 5 min, repeats 10000 times | expect ana holds the lock',
  'ana takes /lock | 11 min: bo takes /lock | expect ana holds the lock',
  'web calls pay every 10 s | the breaker opens after 3 failures for 36 h | 5 s: kill pay | expect the breaker opens',
  'web calls pay | the breaker opens at 50 % of the last 900000 calls for 5 s | expect the breaker stays closed',
  'ana and bo call pay, try 10000 times | expect 2 calls',
  'ana pays the bank, tries 20000 times | expect 1 charge',
])('a number that costs nothing is no reason to refuse: %s', (text) => {
  expect(played(text)).toMatchObject({ diagnostics: [], judged: [{ holds: true }] });
});

test.each([
  [`ana takes /lock with a TTL of ${'9'.repeat(20)} h`, 'too large'],
  ['ana takes /lock with a TTL of 5 s, renews it every 1 ms, works 9 min', 'the limit is 6000'],
  ['ana pays the bank, tries 20000 times, waits 0 s between tries', '10000 tries at most'],
  ['ana and bo call pay, try 10000 times, wait 1 ms between tries', 'the limit is 10000'],
  ['web calls pay | 20 min: app calls pay', '10 min at most'],
  ['ana takes /lock, works 1 ms, repeats 1000000 times', 'the limit is 6000'],
  ['50 workers take /lock, work 1 ms, write the log 10 times, repeat 10 times', 'the limit is 6000'],
  ['ana takes /lock, repeats 0 times', 'at least 1'],
  ['11 min: ana takes /lock', '10 min at most'],
  ['ana takes /lock with a TTL of 5 s, renews it every 0 s', 'need time between them'],
  ['web calls pay 0 times a second', 'need a rate'],
  ['web calls pay 9000 times a second', 'the limit is 5000'],
  ['app calls api, tries 200 times | api calls db, tries 200 times', 'the limit is 10000'],
  ['ana takes /lock | session timeout 90 s', 'By default ZooKeeper grants'],
])('%s is refused', (text, reason) => {
  expect(played(text).diagnostics.map(({ message }) => message)).toEqual([expect.stringContaining(reason)]);
});
