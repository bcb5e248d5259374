import { expect, test } from 'vitest';
import { parse } from '../../../../core/authoring/language/index.ts';
import { nearestExample } from './nearest-example.ts';

test.each([
  ['At 03:12 sched-1 had the lock and went into a 48-second GC pause.', 'A frozen holder'],
  ['The importer crashed with the lock.', 'A killed holder'],
  ['Our lock has a 30 s TTL, but the job ran for 45 s.', 'A lock with a TTL'],
  ['w1 froze with the Redis lock', 'On Redis'],
  ['8 trainers share a semaphore of 3 permits', 'A semaphore'],
  ['They wait for each other on /x and /y', 'Two locks'],
  ['We oversold the tickets', 'Read before the lock'],
  ['3 nodes had a split brain', 'Two leaders'],
  ['cart-1 vanished from service discovery', 'Service discovery'],
  ['We called Stripe, timed out after 4 s and charged twice', 'A payment'],
  ['Requests to auth failed despite 4 retries', 'A service goes down'],
  ['Our rate limit is 8 rps', 'A rate limit'],
  ['Every layer retries', 'Retries on retries'],
  ['The circuit tripped on 7 errors', 'A breaker'],
  ['12 agents hit the model together and were throttled', 'Overload'],
  ['Retries kept it overloaded and it never recovered', 'A retry storm'],
])('%j gets %j, which claims nothing', (prose, title) => {
  const { text, unsupported } = nearestExample(prose);
  expect(unsupported).toEqual([]);
  expect(parse(text)).toMatchObject({ diagnostics: [], script: { title, expects: [] } });
});

test('names and numbers in prose don’t change the example', () => {
  expect(nearestExample('Some calls during the night got a 429 at 20 rps')).toEqual(nearestExample('a rate limit'));
});

test('a text that mostly runs is its own example', () => {
  expect(nearestExample('ana takes /a\n2 s: puase ana for 3 s\nit rains')).toMatchObject({
    text: 'ana takes /a\n2 s: pause ana for 3 s\n# Left out: it rains',
    isOwn: true,
  });
  expect(nearestExample('a rate limit').isOwn).toBe(false);
});

test('names what can’t be simulated, and says when nothing is near', () => {
  expect(nearestExample('The saga stopped halfway').unsupported).toEqual([
    'There are no transactions here',
    expect.stringMatching(/^No example is close/),
  ]);
});

test('any input gets a valid text', () => {
  const odd = [
    '',
    '#',
    'lock '.repeat(100_000),
    'calls a\n'.repeat(500),
    'bo froze for 9 h with lock /{a}$&',
    '0 users hit constructor, 429',
  ];
  for (const text of odd) expect(parse(nearestExample(text).text).diagnostics, text.slice(0, 200)).toEqual([]);
});
