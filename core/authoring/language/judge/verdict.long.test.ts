import { expect, test } from 'vitest';
import { run } from '../index.ts';
import { markOf } from '../../../text/verdict.ts';
import { goesWell, headlineOf } from './verdict.ts';

const lucky = `ana and bo take /lock, work 6 s, write the index
session timeout 4 s
5 s: pause ana for 6 s`;
const said = 'Ana writes the index without the lock, at 11 s, but overwrites nothing newer.';

test.each([
  [`${lucky}\nexpect no late write`, `Only by luck. ${said}`],
  [`${lucky}\nexpect bo writes\nexpect no late write`, `Only by luck. ${said}`],
  [`${lucky}\nexpect a late write`, `Not quite. ${said}`],
  [
    'ana and bo take /lock, work 1 s, write the index\nexpect no late write',
    'True. There is no late write: Ana writes at 1.3 s, Bo at 2.4 s.',
  ],
  [
    '3 replicas register /search\n10 s: kill replica-2\nexpect replica-2 is missing after 25 s',
    'True. replica-2 is missing from 18 s on.',
  ],
  [
    '3 replicas register /search\nexpect replica-1 is missing',
    'Not true. replica-1 is never missing up to 25 s, where this run ends.',
  ],
  [
    'api-1 and api-2 take /lock, work 4.5 s, write the report\n2 s: pause api-1 for 20 s\nexpect two holders',
    'Not quite. Only api-2 has the lock from 12 s on: api-1 has lost it and doesn’t know that.',
  ],
  [
    'web calls payments 10 times a second, gives up after 1 s\n5 s: kill payments for 5 s',
    '50 of 600 calls fail, the first at 5 s.',
  ],
  ['ana and bo take /lock, work 5 s\n2 s: kill ana', 'Ana loses the lock at 12 s, and Bo has it from 12 s to 17 s.'],
  ['2 replicas register /search\n5 s: kill replica-2 for 20 s', 'replica-2 is missing from 14 s to 25 s.'],
  ['web calls db, gives up after 1 s\ndb takes 3 s\nexpect web succeeds', 'Not true. Web never succeeds.'],
  ['web calls db, gives up after 1 s\ndb takes 3 s\nexpect web gives up once', 'True. Web gives up at 1.2 s.'],
  [
    'customer pays the bank, gives up after 200 s\nthe bank takes 150 s\nexpect customer never gives up',
    'True. Customer never gives up.',
  ],
  ['ana takes /a/b, works 5 s\nbo takes /a, works 5 s\nexpect ana never holds /a', 'True. Ana never has /a.'],
  ['ana takes /a, works 1 s, takes /a\nexpect a deadlock', 'True. Ana waits for /a while holding it, at 1.3 s.'],
  [
    'ana stands for leader, writes the prices every 60 s\nexpect ana writes at least 3 times',
    'Not true. Ana writes the prices at 303 ms and 60 s, and no more up to 75 s, where this run ends.',
  ],
  [
    'ana and bo take /a with a TTL of 5 s, work 12 s\nclient redisson\nexpect 2 workers at once',
    'True. Ana and Bo are at work at 5.2 s.',
  ],
  [
    'ana takes /lock, works 1 s\nexpect nobody gives up',
    'True. Nobody gives up. That was never at risk: nobody’s wait has a time limit.',
  ],
  [
    'web calls pay every 2 s\n5 s: kill pay\nexpect web never succeeds after 6 s',
    'True. Web never succeeds after 6 s; the last time is at 4.2 s.',
  ],
  ['ana and bo take /lock, work 1 s\nexpect 3 are done', 'Not true. It never happens that 3 are done.'],
  [
    'operator stands for leader on Kubernetes\n10 s: crash the server for 12 s\nexpect operator leads at the end',
    'Not true. Operator leads only from 209 ms to 20 s.',
  ],
  [
    'ana and bo stand for leader\nsession timeout 6 s\n5 s: pause ana for 6.7 s\nexpect ana always leads',
    'True. Ana leads from 259 ms on. It was close: Ana is back 300 ms before the session would expire.',
  ],
])('%s', (text, says) => {
  expect(headlineOf(run(text))?.says).toBe(says);
});

test.each([
  'web calls payments 10 times a second, gives up after 1 s\n5 s: kill payments for 5 s',
  'ana and bo take /lock, work 5 s\n2 s: kill ana',
  'ana and bo stand for leader\n5 s: kill ana',
  'shop pays the bank, gives up after 2 s\n0 s: pause the bank for 5 s',
  '2 replicas register /search\n5 s: kill replica-2',
])('what is offered is true, and not without the fault: %j', (text) => {
  const { offer } = headlineOf(run(text))!;
  const holds = (lines: string) => run(`${lines}\n${offer}`).judged?.map((judgement) => judgement.holds);
  expect([holds(text), holds(text.split('\n')[0]!)]).toEqual([[true], [false]]);
});

const outage = 'the breaker opens after 2 failures for 5 s\n5 s: kill pay for 8 s';

test.each([
  'ana and bo take /a, work 2 s, write the log\nexpect at least 2 write after 3 s',
  'ana and bo take /a, work 2 s, write the log\nexpect everybody writes at 9 s',
  `web calls pay every 2 s\n${outage}\nexpect the breaker always closes before 4 s`,
  'ana takes /lock, works 5 s\n2 s: kill ana\nexpect ana never loses the lock',
  '3 apis register /services/api\nexpect at least 5 are always listed after 5 s',
  'api registers /services/api\n0 s: partition api for 5 s\nexpect api is never missing',
  'ana and bo take /lock, work 1 s, write the log\nexpect everybody never writes',
  'ana takes /a, works 2 s, takes /b\nbo takes /b, works 2 s, takes /a\nexpect no deadlock after 10 s',
  'operator stands for leader on Kubernetes\n10 s: crash the server for 12 s\nexpect operator never loses the lock',
  `web calls pay every 2 s\n${outage}\nexpect the breaker stays closed after 1 s`,
  `web calls pay every 2 s\n${outage}\nexpect the breaker stays open after 10 s`,
  `web calls pay every 2 s\n${outage}\nexpect web always succeeds`,
  `web and app call pay every 2 s\n${outage}\n3 s: kill web\nexpect web succeeds at least 5 times`,
])('not true: %j', (text) => {
  expect(headlineOf(run(text, { draws: false }))?.lead).toBe('Not true.');
});

test('a second rule for the breaker is refused, not ignored', () => {
  const rules = 'the breaker opens after 5 failures for 9 s\nthe breaker opens at 50 % of the last 4 calls for 9 s';
  expect(run(`web calls pay\n${rules}`).diagnostics).toMatchObject([{ code: 'duplicate' }]);
});

const paysTwice = 'shop pays bank, tries 2 times\nlose a reply to shop';

test.each([
  [`${paysTwice}\nexpect more than 1 charge`, 'True.'],
  [`${paysTwice}\nexpect more than 2 charges`, 'Not true.'],
  [`${paysTwice}\nexpect fewer than 2 charges`, 'Not true.'],
  [`${paysTwice}\nexpect less than 3 charges`, 'True.'],
  [`${paysTwice}\nexpect bank charges no more than twice`, 'True.'],
  [`${paysTwice}\nshop uses a key\nbank keeps keys for 12 s\nexpect 1 charge`, 'True.'],
  [`${paysTwice}\nshop uses a key\nbank keeps keys for 10 s\nexpect 2 charges`, 'True.'],
  ['3 jobs take /a, work 1 s\nexpect more than 2 are done before 9 s', 'True. More than 2 are done'],
  ['ana takes /a, works 5 s\nlease 3 s\nexpect ana loses the lock before 4 s', 'True.'],
  ['ana and bo stand for leader\n4 s: partition ana for 20 s\nexpect 2 leaders before 5 s', 'Not true.'],
])('the verdict on %j begins with %j', (text, start) => {
  expect(headlineOf(run(text))?.says.slice(0, start.length)).toBe(start);
});

const verdictOn = (text: string) => headlineOf(run(text.replaceAll(' | ', '\n'), { draws: false }))?.says;
const twoLeaders = 'ana and bo stand for leader | 4 s: partition ana for 20 s';
const worksOn = 'ana, bo and cy take /a, work 20 s | /a has 2 permits | 4 s: partition ana for 20 s';

test.each([
  [
    `${twoLeaders} | expect bo leads | expect at most 1 leads`,
    /^Only technically.* Ana is a false leader from 14 s on/,
  ],
  [`${twoLeaders} | expect more than 1 leads`, /^Not true.* Ana is a false leader/],
  [`${twoLeaders} | expect ana never leads after 16 s`, /^Only technically.* Ana is a false leader/],
  [`${twoLeaders} | expect at most 1 always leads before 9 s`, /^True.* Ana and Bo both act as leader from 14 s/],
  ['ana and bo stand for leader | 4 s: kill ana | expect at most 1 leads', /^True. At most 1 leads from 0 ms on.$/],
  [
    'ana and bo take /a on Redis, work 12 s | expect fewer than 2 hold the lock',
    /^Only technically.* Ana is a false holder/,
  ],
  [`${worksOn} | expect at most 2 holders`, /^Not true. Ana, Bo and Cy all act as holder from 14 s/],
  [`${worksOn} | expect no false holder`, /^Only technically.* Ana works on without a permit/],
])('a verdict hides no split brain, and invents none: %s', (text, says) => {
  expect(verdictOn(text)).toMatch(says);
});

test.each([
  ['2 succeed', 'Not true. In all, 4 succeed'],
  ['2 succeed at the end', 'Not true.'],
  ['fewer than 4 succeed', 'Not true.'],
  ['4 succeed', 'True.'],
  ['4 succeed at 1.2 s', 'True.'],
  ['4 succeed before 1.2 s', 'Not true. Before 1.2 s, nobody succeeds.'],
  ['at most 1 gives up after 1 s', 'True.'],
  ['at most 1 succeeds after 1 s', 'Not true.'],
])('callers that finish within a moment are all counted: %s', (claim, start) => {
  expect(verdictOn(`6 callers call db at once | db serves 4 calls at a time | expect ${claim}`)).toContain(start);
});

test('a fault says so if its target has lost the race for the lock around a call', () => {
  const [ana, bo] = ['ana', 'bo'].map((who) =>
    verdictOn(`ana and bo take /a, call db | db takes 3 s | 1 s: pause ${who} for 1 s | expect no failed call`),
  );
  expect(ana).toContain('hits a waiter: Ana');
  expect(bo).toBe('True. All 2 calls are answered.');
});

test.each(['at most 1 leads', 'bo leads', 'a false leader'])('“%s” holds in a split brain, with a warning', (claim) => {
  const played = run(`${twoLeaders} | expect ${claim}`.replaceAll(' | ', '\n'), { draws: false });
  expect([markOf(headlineOf(played)!.verdict!), goesWell(played)]).toEqual(['!', false]);
});

test.each([
  ['web calls db every 2 s | db serves 1 call at a time, takes 3 s, queues the rest', 'The queue is still growing'],
  ['web calls db every 2 s, keeps to 20 calls a minute', 'The queue is still growing'],
  ['30 s: web calls db every 2 s | db allows 27 calls a minute', 'above the rate limit'],
  ['web calls db every 20 s | db serves 1 call at a time, takes 25 s, queues the rest', 'The queue is still growing'],
  [
    'web calls db every 1 s at random | db serves 1 call at a time, takes 700 ms, queues the rest',
    'Nothing goes wrong.',
  ],
  [worksOn, 'Ana works on without a permit'],
  ['web calls db every 2 s | db serves 1 call at a time, queues the rest', 'Nothing goes wrong.'],
])('without an expectation, %s: %s', (text, says) => {
  expect(verdictOn(text)).toContain(says);
});

const spike = 'web calls api every 5 s | 3 s: 15 users call api at once | api allows 14 calls a minute';

test.each([
  [`${spike} | expect api never recovers`, /^Not true.* recovers at 60 s/],
  [`${spike} | expect api recovers before 62 s`, /^True/],
  ['web calls api every 5 s | 50 s: kill api for 20 s | expect api recovers', /^True.* at 70 s/],
  ['web calls api every 5 s | 50 s: kill api | expect api never recovers', /^True/],
  [
    '30 s: web calls db every 2 s | db allows 27 calls a minute | expect no throttled call | expect a throttled call before 2 min',
    /^Not true/,
  ],
])('the end of a run decides nothing: %s', (text, says) => {
  expect(verdictOn(text)).toMatch(says);
});

test.each([
  ['30 s', false],
  ['30.4 s', true],
  ['35 s', true],
  ['35.4 s', false],
])('at %s, either somebody or nobody holds the lock', (time, isHeld) => {
  const claims = ['somebody', 'nobody'].map((who) => `expect ${who} holds the lock at ${time}`);
  const { judged } = run(['30 s: ana takes /lock, works 5 s', ...claims].join('\n'), { draws: false });
  expect(judged!.map(({ holds }) => holds)).toEqual([isHeld, !isHeld]);
});

test.each([
  ['at most 1 holder', /^Only technically.* Bo from 1.3 s. But Ana writes without the lock at 1.3 s.$/],
  ['2 holders', /^Not quite.* Bo from 1.3 s. But Ana writes without it at 1.3 s.$/],
])('the verdict on “expect %s” mentions a write without the lock once', (claim, says) => {
  expect(verdictOn(`ana and bo take /lock, work 1 s, let go of /lock, write the report | expect ${claim}`)).toMatch(
    says,
  );
});
