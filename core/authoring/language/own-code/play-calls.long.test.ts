import { expect, test } from 'vitest';
import { wordsOf } from '../../../text/verdict.ts';
import { readTrace, writeTrace } from '../../../trace/ndjson.ts';
import { stageOfText } from '../stage.ts';
import { verdictOfCalls } from './calls-verdict.ts';
import { lostReply, retrying, withNewKeys, withOneKey } from './fixtures/retrying.ts';
import { openCalls, reopenCalls } from './play-calls.ts';
import { storyOf } from './story.ts';

const burst = '6 callers call the model at once\nthe model serves 5 calls at a time';

test.each([
  [lostReply, 'broken', '2 charges', withNewKeys],
  [lostReply, 'holds', 'charges', withOneKey],
  ['shop pays the bank\nlose a reply to shop', 'broken', 'charged again', withNewKeys],
  ['shop pays the bank\n9 s: pause the bank for 1 s\nexpect 1 charge', 'unknown', 'hits nothing', withOneKey],
  [`${lostReply.replace('1 charge', '2 charges')}\n9 s: kill the bank`, 'unknown', 'hits nothing', withNewKeys],
  ['shop pays the bank\nthe bank takes 600 s\nexpect no charge', 'unknown', 'cut short', withOneKey],
  [`${lostReply}\nexpect no failed call`, 'broken', 'The call fails', retrying(() => undefined, 1)],
  [lostReply.replace('1 charge', 'no failed call'), 'broken', 'charged again', withNewKeys],
  [lostReply.replace('1 charge', '2 charges'), 'holds', '2 charges', withNewKeys],
  [lostReply.replace('1 charge', 'the bank charges'), 'broken', 'charged again', withNewKeys],
  ['ana and bo pay the bank\nexpect no failed call', 'broken', 'only 1 charge', withOneKey],
  ['shop pays the bank\nthe bank fails 100 % of calls\nexpect at most 3 calls', 'holds', '3 calls', withOneKey],
  [burst, 'broken', '1 of 6 calls fails', withOneKey],
  [burst, 'holds', 'Nothing goes wrong', retrying(() => undefined, 99)],
  [
    'web calls the api every 10 s\nwhen web succeeds: kill the api for 15 s\nexpect no failed call after 100 s',
    'holds',
    'answered',
    withOneKey,
  ],
])('%j is %s (%s), also by its trace alone', async (text, status, why, client) => {
  const played = await client(text);
  const verdict = verdictOfCalls(played);
  expect(wordsOf(verdict)).toContain(why);
  expect(verdict.status).toBe(status);
  expect(verdictOfCalls(reopenCalls(readTrace(writeTrace(played.run!.trace)))!)).toEqual(verdict);
});

test.each([
  ['', 'app calls the model'],
  ['ana takes /lock', 'app calls the model'],
  ['shop pays the bank, tries 3 times', 'Your code decides how often to try'],
  [
    'shop pays the bank\nshop uses a key',
    'line 2 of the scenario: Your code decides whether to send an Idempotency-Key',
  ],
  ['web calls api\napi calls db', 'not a chain'],
  ['web calls api\nthe breaker opens after 5 failures for 30 s', 'belongs in your code'],
  ['web calls api\nexpect the breaker opens', 'expect at most 10 calls'],
  ['shop pays the bank\nexpect 1 chrage', 'Try “expect 1 charge”'],
  ['shop pays the bank\nthe bank fails for 5 s', 'fails 100 % of calls for 5 s'],
  ['shop pays the bank\nthe bank fails the next call\nkill the bank for 1 s', 'loses count'],
  ['shop pays the bank\nthe bank answers 400', 'fails the next 2 calls with 500'],
  ['web calls api\n2 s: api returns HTTP 500 for 5 s', 'fails the next 2 calls with 500'],
  ['shop pays the bank\nthe bank taks 400 ms', 'Try “the bank takes 400 ms”'],
  ['ana pays the bank\nbo pays stripe', 'one service'],
  ['web calls api\nkill web', 'pause api for 5 s'],
])('%j is refused', async (text, advice) => {
  await expect(withOneKey(text)).rejects.toThrow(advice);
});

test('a full service asks for a wait, and a long story is cut', async () => {
  const story = storyOf(await retrying(() => undefined, 99)(burst));
  expect(story).toContain('gets 429 for request 1, with Retry-After 1 s');
  expect(story.split('\n')).toHaveLength(22);
});

test('a card lists the requests, and blames the first new key', async () => {
  const text = `${lostReply}\ndrop message 2 from the bank to shop`;
  const played = await retrying((attempt) => (attempt === 2 ? 'b' : 'a'))(text);
  const listings = stageOfText(played)!.boxes.flatMap((box) => ('listing' in box && box.listing) || []);
  expect(listings).toMatchObject([{ title: 'Requests', blame: { line: 3, note: 'a new key' } }]);
  expect(listings[0]!.lines.map((line) => line.text).join()).toBe(
    '1 POST /pay,  key a,2 POST /pay,  key b,3 POST /pay,  key a',
  );
  expect(storyOf(played).match(/new key \w/g)).toEqual(['new key b']);
});

test('an open run goes on under a text with a later fault', () => {
  const before = openCalls('shop pays the bank', 7);
  const request = before.request(before.start(), { method: 'POST', path: '/' });
  before.advanceTo(50);
  const after = openCalls('shop pays the bank\n60 ms: drop the next message from the bank to shop', 7, before);
  expect(after.advanceTo(1000)).toEqual([{ type: 'lost', request }]);
  expect(before.advanceTo(1000)).toMatchObject([{ type: 'answered', request }]);
});
