import { describe, expect, test } from 'vitest';
import { run } from '../index.ts';
import { coverageOf } from './untested.ts';
import { headlineOf } from './verdict.ts';

const play = (lines: string) => run(lines.replaceAll(' | ', '\n'), { draws: false });

const lock = 'ana and bo take /lock, work 4.5 s, write the report';
const stays = 'ana takes /lock, works 1 s, stays connected';
const pays = 'shop pays the bank, gives up after 2 s, tries 3 times';

test.each([
  ['app calls the model | 5 s: kill the model for 20 s | expect no failed call', 'the last call to the model is over'],
  ['app calls db | 5 s: kill db for 20 s | expect app succeeds', 'The fault at 5 s hits nothing'],
  ['app calls db | 2 s: pause db for 20 s', 'The fault at 2 s hits nothing'],
  ['app calls db | 5 s: db takes 3 s | expect no failed call', 'The fault at 5 s hits nothing'],
  ['web calls db every 10 s | 12 s: kill db for 2 s | expect no failed call', 'until 20 s'],
  [`${lock} | 30 s: pause ana for 20 s | expect no late write`, 'Ana is done at 4.8 s'],
  [`${lock} | 2 s: pause ana for 0 s | expect no late write`, 'it lasts no time'],
  [`${lock} | 2 s: partition ana for 0 s | expect no late write`, 'it lasts no time'],
  [`${lock} | 6 s: pause ana for 20 s | expect a late write`, 'Ana is done at 4.8 s'],
  [`${lock} | on Redis | 30 s: crash the server for 2 s | expect no late write`, 'nobody needs the server after'],
  [`${lock} | 2 s: bo's work hangs | expect everybody is done`, 'Bo isn’t at work then'],
  [`${lock} | when bo gives up: kill ana | expect no late write`, 'Bo never gives up, so the fault never comes'],
  [`${lock} | 6 s: drop the next message from ana to the report`, 'Ana sends no message to the report'],
  ['20 s: bo takes /lock, works 2 s | 3 s: pause bo for 2 s', 'Bo starts only at 20 s'],
  ['ana and bo stand for leader | 3 s: kill ana | 9 s: pause ana for 2 s', 'Ana has been dead since 3 s'],
  [`${lock} | 2 s: kill ana | 20 s: expire ana | expect no late write`, 'Ana has been dead since 2 s'],
  [`${stays} | 3 s: pause ana for 20 s | expect ana is done`, 'Ana is done at 1.3 s'],
  ['ana takes /lock, works 1 s | 3 s: pause ana for 2 s | expect ana never expires', 'Ana is done at'],
  [`${stays} | bo takes /lock, works 9 s | 3 s: pause ana for 2 s | expect bo never expires`, 'Ana is done at'],
  [`${pays} | 5 s: pause the bank for 5 s | expect 1 charge`, 'the last call to the bank is over'],
  [`${pays} | 5 s: lose a reply to shop | expect 1 charge`, 'no reply is sent from then on'],
  ['app calls db | expect no failed call after 5 s', 'no call is made'],
  ['app calls db | db fails 100 % of calls | expect db never fails', 'Only a caller'],
])('not tested: %s', (text, reason) => {
  expect(headlineOf(play(text))).toMatchObject({
    lead: 'Not tested.',
    detail: expect.stringContaining(reason) as string,
  });
});

test.each([
  `${lock} | 2 s: pause ana for 100 ms | expect no late write`,
  `${lock} | on Redis | 2 s: partition ana for 1 s | expect no late write`,
  `${lock} | 3 servers | 2 s: kill server-1 | expect everybody is done`,
  `${lock} | 30 s: kill ana for 2 s | expect 3 writes`,
  'app calls db | db takes 5 s | 2 s: pause db for 1 s | expect no failed call',
  `${pays} | kill the bank for 1 s | expect 1 charge`,
  `${stays} | 3 s: pause ana for 2 s | expect ana never expires`,
  `${stays} | 3 s: kill server-1 for 2 s | expect nobody expires`,
  `${stays} | 3 s: drop the next message from ana to server-1 | expect ana never expires`,
])('a fault that is survived has been tested: %s', (text) => {
  const played = play(text);
  expect([headlineOf(played)?.lead, coverageOf(played).untested]).toEqual(['True.', []]);
});

test.each([
  `${stays} | 3 s: pause ana for 20 s | expect ana expires`,
  `${stays} | bo takes /lock, works 30 s | 3 s: kill ana | when ana expires: pause bo for 1 s | expect bo is done`,
  `${lock} | 2 s: kill ana | 3 s: expire ana | expect bo holds the lock before 5 s`,
  `${lock} | 3 servers | 2 s: kill ana | 3 s: expire ana | expect bo holds the lock before 5 s`,
])('a fault that ends a session on which the text depends has hit: %s', (text) => {
  const played = play(text);
  expect([headlineOf(played)?.lead, coverageOf(played).untested]).toEqual(['True.', []]);
});

test.each([
  ['a late write', 'Not tested.'],
  ['no late write', 'Not true.'],
])('when a second fault misses, a counterexample stands, but nothing holds: %s', (claim, lead) => {
  const played = play(`${lock} | 2 s: pause ana for 20 s | 90 s: kill bo | expect ${claim}`);
  expect(headlineOf(played)?.lead).toBe(lead);
  expect(coverageOf(played).untested).toMatchObject([{ line: 3, code: 'fault-hits-nothing' }]);
});

test.each([
  ['a late write before 20 s', 'Not true.'],
  ['a late write before bo is done', 'Not true.'],
  ['a late write before 40 s', 'Not tested.'],
])('a fault that misses is no excuse for what was due before it: %s', (claim, lead) => {
  expect(headlineOf(play(`${lock} | 30 s: pause ana for 20 s | expect ${claim}`))?.lead).toBe(lead);
});

describe('a run that is cut short', () => {
  const slow = 'ana and bo take the lock on Postgres, work 6 min, write the report';

  test.each([
    ['the job runs once', 'Not tested. The run is cut short at 10 min, while Bo is still at work.'],
    ['bo is done', 'Not tested. The run is cut short at 10 min, while Bo is still at work.'],
    ['ana writes', 'True. Ana writes the report at 360 s.'],
    ['no write', 'Not true. Ana writes the report, at 360 s.'],
    ['no write before 5 min', 'True. Before 300 s, there is no write.'],
  ])('expect %s', (claim, says) => {
    expect(headlineOf(play(`${slow} | expect ${claim}`))?.says).toBe(says);
  });
});

const steady = 'web calls db every 2 s';
const slower = 'db serves 1 call at a time, takes 2.4 s';

test.each([
  [`${steady} | ${slower}, queues 8 calls | expect no throttled call`, 'unknown'],
  [`${steady} | ${slower}, queues 8 calls | expect a throttled call`, 'unknown'],
  [`${steady} | ${slower}, queues 8 calls | expect no throttled call before 2 min`, 'broken'],
  [`${steady} | ${slower}, queues the rest | expect no failed call`, 'holds'],
  [`${steady}, gives up after 20 s | ${slower}, queues the rest | expect web always succeeds`, 'unknown'],
  [`${steady} | db serves 1 call at a time, queues 8 calls | expect no throttled call`, 'holds'],
  [`${steady}, keeps to 25 calls a minute | expect nobody waits longer than 30 s`, 'unknown'],
  [`${steady}, keeps to 25 calls a minute | db allows 27 calls a minute | expect no throttled call`, 'holds'],
  [`30 s: ${steady} | db allows 27 calls a minute | expect no throttled call`, 'unknown'],
  [`30 s: ${steady} | db allows 30 calls a minute | expect no throttled call`, 'holds'],
  [`${steady} | db allows 25 calls a minute | 20 s: kill db for 3 s | expect db recovers`, 'unknown'],
])('a steady load above a limit gets no all-clear: %s is %s', (text, status) => {
  expect(headlineOf(play(text))?.verdict?.status).toBe(status);
});

test.each([
  [`${lock} | 2 s: kill ana | 3 s: kill bo | expect no late write`, 'Nobody tries to write.'],
  [`${lock} | 2 s: pause ana for 20 s | expect no late write after 60 s`, 'After 60 s, nobody tries to write.'],
  [`${lock} | 2 s: kill ana | 3 s: kill bo | expect the job runs at most once`, 'Nobody comes to the end of the work.'],
  [`${lock} | kill server-1 | expect at most 1 holds the lock`, 'Nobody ever gets the lock.'],
  [`${lock} | 0 s: kill server-1 | expect nobody expires`, 'Nobody ever connects.'],
  ['ana and bo stand for leader | kill server-1', 'Nobody ever leads.'],
  ['web calls api every 1 s | kill web', 'No call is made.'],
])('work that never runs is not tested: %s', (text, reason) => {
  expect(headlineOf(play(text))?.says).toBe(`Not tested. ${reason}`);
});

test.each([
  [`${lock} | kill bo | expect no late write`, 'only Ana takes part', 'another client'],
  [`${lock} | 2 s: pause ana for 20 s | expect no refused write`, 'nothing checks tokens', 'checks tokens'],
  [`${lock} | 2 s: pause ana for 2 s | expect no deadlock`, 'only one lock', 'second lock'],
  [`${lock} | 2 s: pause ana for 2 s | expect nobody gives up`, 'has a time limit', 'gives up after'],
  [`${pays} | kill the bank for 1 s | expect at most 1 charge`, 'arrives in time', 'lose a reply to shop'],
])('an expectation that a fault never puts at risk is not tested: %s', (text, why, advice) => {
  const gap = { code: 'not-at-risk', says: expect.stringContaining(why), advice: expect.stringContaining(advice) };
  expect(headlineOf(play(text))?.verdict).toMatchObject({ status: 'unknown', gaps: [gap] });
});

test.each([
  [lock, 60, 'no late write'],
  ['ana and bo take the lock on Redis, work 2 s', 60, 'everybody is done'],
  ['bo stands for leader | 9 s: ana stands for leader | 12 s: kill bo', 2, 'ana leads'],
])('the advice for a fault that misses makes it hit: %s', (start, seconds, claim) => {
  const pausedAt = (when: string) => play(`${start} | ${when}: pause ana for 1 s | expect ${claim}`);
  const [, trigger] = /“(when .*): …”/.exec(coverageOf(pausedAt(`${seconds} s`)).untested[0]!.advice)!;
  expect(headlineOf(pausedAt(trigger!))?.verdict?.status).toBe('holds');
});

const retriedRelease = 'the lock retries a release';

test.each([
  [`${lock} | expect no deadlock`, 'not-at-risk', 'only one lock'],
  [`${pays} | the bank takes 1 s | expect at most 1 charge`, 'not-at-risk', 'the reply to each charge arrives'],
  [`${pays} | kill the bank for 1 s | expect 1 charge`, 'not-at-risk', 'the reply to each charge arrives'],
  ['web calls api | api fails 1 % of calls', 'not-at-risk', 'fails none'],
  [`${lock} | 4.7 s: lose a request of ana | expect everybody is done`, 'depends-on-library', retriedRelease],
  [`${lock} | client curator | 4.7 s: lose a request of ana`, 'depends-on-library', retriedRelease],
  [`${lock} | on Redis | 4.65 s: drop the next message from ana to the server`, 'depends-on-library', retriedRelease],
  ['ana and bo stand for leader | 240 ms: lose a reply to ana', 'depends-on-library', 'finds its own znode'],
])('a pass has a caveat: %s', (text, code, says) => {
  const played = play(text);
  expect(coverageOf(played).caveats).toMatchObject([{ code }]);
  expect(headlineOf(played)?.says).toContain(says);
});

test.each([
  'ana takes /lock, works 4 s, writes the report, stops when disconnected | 2 s: partition ana for 20 s | expect no write without the lock',
  `${lock} | the report checks tokens | 2 s: pause ana for 2 s | expect no refused write`,
  `${lock} | 4.7 s: partition ana for 2 s | expect everybody is done`,
  `${lock} | kill server-1 | expect no write`,
  `${pays}, uses a key | lose a reply to shop | expect 1 charge`,
  'ana and bo take /a, work 1 s, take /b | expect no deadlock',
])('a run that proves something has no caveat: %s', (text) => {
  expect(coverageOf(play(text))).toEqual({ untested: [], undecided: [], caveats: [] });
});
