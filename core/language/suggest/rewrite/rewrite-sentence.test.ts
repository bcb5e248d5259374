import { expect, test } from 'vitest';
import { rewriteSentence } from './rewrite-sentence.ts';
import { emptyContext, type ScriptContext } from './context.ts';

const lock: ScriptContext = { ...emptyContext, names: ['ana', 'bo'], paths: ['/jobs'], about: 'take', faultMs: 2000 };
const election: ScriptContext = { ...lock, paths: [], about: 'stand', victim: 'ana', faults: 1 };
const calls: ScriptContext = { ...emptyContext, names: ['web', 'api'], services: ['api'], about: 'call' };

test.each([
  [lock, 'ana crashes at 3 s and comes back after 5 s', '3 s: kill ana for 5 s'],
  [lock, 'from 10 s to 30 s bo is unreachable', '10 s: partition bo for 20 s'],
  [lock, '5 s: ana has a 10 s GC pause', '5 s: pause ana for 10 s'],
  [lock, '5 s after ana gets the lock, she crashes', '5 s after ana holds the lock: kill ana'],
  [lock, '5 s: kill zookeeper for 8 s', '5 s: kill server-1 for 8 s'],
  [lock, 't=5s: kill bo', '5 s: kill bo'],
  [lock, '@5s bo crashes', '5 s: kill bo'],
  [lock, 'kill bo at 2', '2 s: kill bo'],
  [lock, '10: restart bo (takes 2 s)', '10 s: kill bo for 2 s'],
  [{ ...lock, names: ['client-1', 'client-2'] }, '5 s: kill client 2', '5 s: kill client-2'],
  [{ ...lock, servers: 5 }, '5 s: kill 2 servers', '5 s: kill server-1 and server-2'],
  [{ ...lock, servers: 5, faultyServers: 2 }, '8 s: kill 1 more server', '8 s: kill server-3'],
  [{ ...lock, servers: 3 }, '5 s: restart node 2', '5 s: kill server-2 for 3 s'],
  [calls, 'api is down from 10s to 20s', '10 s: kill api for 10 s'],
  [election, '5 s: the network between ana and bo is down for 20 s', '5 s: partition ana for 20 s'],
])('a fault in %o: %s', (context, sentence, ours) => {
  expect(rewriteSentence(sentence, context)?.text).toBe(ours);
});

test.each([
  [lock, 'assert bo acquires /jobs within 15s', 'expect bo holds /jobs before 17 s'],
  [lock, 'bo should get the lock by 20 s', 'expect bo holds the lock before 20 s'],
  [lock, 'expect ana still holds the lock at 15 s', 'expect ana holds the lock at 15 s'],
  [lock, 'expect the last one gets it', 'expect bo holds the lock'],
  [lock, 'expect fewer than 3 charges', 'expect at most 2 charges'],
  [lock, 'expect the lock is free at 20 s', 'expect nobody holds the lock at 20 s'],
  [lock, 'expect nobody overwrites the report of bo', 'expect no late write'],
  [lock, 'expect ana and bo never work at the same time', 'expect at most 1 worker at once'],
  [lock, 'expect both finish', 'expect everybody is done'],
  [lock, 'expect every write is under the lock', 'expect no write without the lock'],
  [lock, "expect bo waits until ana's session expires", 'expect bo holds the lock after ana expires'],
  [lock, "expect ana overwrites bo's report", 'expect ana writes after bo writes'],
  [calls, 'expect api is called 3 times', 'expect 3 calls'],
  [election, 'expect a new leader within 20 s', 'expect bo leads before 22 s'],
  [election, 'expect at most one leader at any time', 'expect no false leader'],
  [calls, 'expect the breaker closed again by 60s', 'expect the breaker closes before 60s'],
])('a claim in %o: %s', (context, sentence, ours) => {
  expect(rewriteSentence(sentence, context)?.text).toBe(ours);
});

test.each([
  ['worker1 acquires /jobs for 30 seconds', 'worker1 takes /jobs, works 30 seconds'],
  ['web -> api 50 rps, timeout 200ms', 'web calls api 50 times a second, gives up after 200ms'],
  ['shop pays the bank with an Idempotency-Key, max retries 2', 'shop pays the bank, uses a key, tries 3 times'],
  ['ana and bo SETNX lock:report, ttl 10 s, no renewal', 'ana and bo take lock:report. ttl 10 s'],
  [
    'breaker trips after 10 consecutive errors and stays open for 5 s',
    'the breaker opens after 10 failures in a row for 5 s',
  ],
  ['store charges visa, no retries', 'store pays the visa, tries 1 time'],
  ['session.timeout.ms=45000', 'session timeout 45 s'],
  ['leaseDuration: 15s', 'session timeout 15 s'],
  ['zookeeper has 5 servers', '5 servers'],
  ['breaker: 5 failures, 30s', 'the breaker opens after 5 failures for 30s'],
  ['ana and bo lock orders with ttl 10s, work 4s', 'ana and bo take /orders, work 4s. ttl 10s'],
  ['ana grabs the printer lock for 20s', 'ana takes /printer, works 20s'],
  ['node-1 to node-3 stand for leader', 'node-1, node-2 and node-3 stand for leader'],
  ['3 client want lock /a, work 2 s', '3 clients take /a, work 2 s'],
  ['ana takes /lock at 8, works 3 s', '8 s: ana takes /lock, works 3 s'],
  ['payments registers in consul', 'payments registers /services/payments'],
])('%s', (sentence, ours) => {
  expect(rewriteSentence(sentence, emptyContext)?.text).toBe(ours);
});

test.each(['ana hums', 'ana and bo take /jobs, work 5 s', 'session'])('%s is left as it is', (sentence) => {
  expect(rewriteSentence(sentence, lock)).toBeUndefined();
});

const semaphore: ScriptContext = {
  ...emptyContext,
  names: ['bot-1', 'bot-2', 'bot-3'],
  paths: ['/api'],
  about: 'take',
};
const list: ScriptContext = { ...semaphore, about: 'register' };
const payment: ScriptContext = { ...emptyContext, names: ['shop', 'bank'], services: ['bank'], about: 'pay' };
const written: ScriptContext = { ...lock, written: 'invoices' };
const sourceText: ScriptContext = { ...calls, faultMs: 10_000, overMs: 14_000 };

test.each([
  [lock, 'expect both are done before 10 s', 'expect everybody is done before 10 s'],
  [semaphore, 'expect all three are done before 60 s', 'expect everybody is done before 60 s'],
  [semaphore, 'expect the last bot is done before 11 s', 'expect everybody is done before 11 s'],
  [semaphore, 'expect the second one starts printing before 10 s', 'expect bot-2 holds the lock before 10 s'],
  [semaphore, 'expect never more than 3 bots at once', 'expect at most 3 workers at once'],
  [semaphore, 'expect only one bot runs at a time', 'expect at most 1 worker at once'],
  [lock, 'expect they never work at the same time', 'expect at most 1 worker at once'],
  [lock, 'expect bo doesn’t get the lock before 20 s'.replace('’', "'"), 'expect bo never holds the lock before 20 s'],
  [lock, 'expect ana keeps the lock until she is done', 'expect ana never loses the lock'],
  [lock, "expect ana's update is refused", 'expect ana is refused'],
  [written, 'expect the invoices are written only once', 'expect 1 write'],
  [
    list,
    'expect at least 2 of them are on the list at any time after 5 s',
    'expect at least 2 are always listed after 5 s',
  ],
  [election, 'expect there is always a leader', 'expect somebody always leads'],
  [payment, 'expect the customer pays only once', 'expect 1 charge'],
  [payment, "expect the shop isn't charged", 'expect no charge'],
  [payment, 'expect the shop is never charged twice', 'expect at most 1 charge'],
  [sourceText, 'expect the breaker closes as soon as api is back', 'expect the breaker closes before 15 s'],
  [sourceText, 'expect web gets an answer in the end', 'expect web succeeds'],
  [sourceText, 'how many calls does api get?', 'expect a call'],
  [lock, 'expect at 15 s bo has the lock', 'expect bo holds the lock at 15 s'],
  [lock, 'expect bo gets the lock only after ana is done', 'expect bo never holds the lock before ana is done'],
  [lock, 'expect the lock is never free', 'expect somebody always holds the lock'],
  [election, 'expect bo is leader from 20 s on', 'expect bo always leads after 20 s'],
  [list, 'expect bot-1 is back on the list before 30 s', 'expect bot-1 is listed again before 30 s'],
  [list, 'expect only 2 bots are on the list at 20 s', 'expect 2 are listed at 20 s'],
  [lock, 'so when does bo take over??', 'expect bo holds the lock'],
])('a claim or a question in %o: %s', (context, sentence, ours) => {
  expect(rewriteSentence(sentence, context)?.text).toBe(ours);
});
