import { expect, test } from 'vitest';
import { run } from './index.ts';
import { headlineOf } from './judge/verdict.ts';

/** Runs, and of each what can be expected, whether it's true, and what is said of it. */
const runs: Record<string, [claim: string, holds: boolean, says?: string][]> = {
  'ana, bo and cy take /lock, work 5 s, write the report': [
    ['bo is done before 12 s', true, 'Bo is done at 10.4 s.'],
    ['bo is done at 12 s', true],
    ['bo finishes at 12 s', false],
    ['everybody is done at 20 s', true],
    ['2 are done at 12 s', true],
    ['everybody is done before 12 s', false, 'Everybody is done at 15.4 s.'],
    ['everybody is done before ana is done', false],
    ['at least 2 are done before 12 s', true],
    ['at most 1 is done before 12 s', false],
    ['everybody gets the lock before 12 s', true],
    ['nobody holds the lock at the end', true],
    ['nobody holds the lock at 3 s', false],
    ['somebody writes before 6 s', true],
    ['nobody writes before 5 s', true],
    ['nobody writes after 12 s', false],
    ['cy never holds the lock before 8 s', true],
    ['bo never holds the lock before 8 s', false],
    ['2 writes before 12 s', true],
    ['no write after 12 s', false],
    ['the job runs twice before 12 s', true],
    ['ana never loses the lock', true],
  ],
  '3 workers take /lock, work 2 s, repeat 2 times': [
    ['worker-1 is done before 5 s', false],
    ['everybody is done before 15 s', true],
  ],
  'ana takes /a, works 1 s, takes /b\nbo takes /b, works 1 s, takes /a': [
    ['everybody is done', false, 'Ana is never done up to 20 s, where this run ends.'],
  ],
  'ana and bo take /lock, work 5 s, write the report\nthe report checks tokens\n2 s: pause ana for 20 s': [
    ['ana is refused', true, 'Ana is refused at 22 s.'],
    ['bo is refused', false],
    ['no write after 20 s', true],
  ],
  'ana and bo stand for leader\n4 s: kill ana': [
    ['somebody always leads', false],
    ['ana leads at 8 s', false],
    ['nobody leads at 8 s', true],
    ['bo leads before 17 s', true],
  ],
  'ana and bo take /lock, work 25 s': [['bo holds the lock before 25 s', false, 'Bo has the lock at 25.301 s.']],
  'ana and bo take /slots, work 3 s\n/slots has 2 permits': [
    ['everybody holds a permit before 1 s', false, 'Everybody has a permit at 1.008 s, since Bo starts only at 1 s.'],
  ],
  // Whose work goes on after the lock has run out.
  'ana and bo take /lock with a TTL of 10 s, work 15 s': [
    ['2 workers at once', true],
    ['at most 1 worker at once', false],
    ['at most 1 worker at once before 10 s', true],
  ],
  '8 bots take /api, work 3 s\n/api has 3 permits': [
    ['3 workers at once', true],
    ['at most 2 workers at once', false],
  ],
  // More than the figure has lanes for.
  '8 workers take /lock, work 5 s\n1 s: pause worker-1 for 20 s': [
    ['no false holder', false],
    ['no false holder before 10 s', true],
  ],
  '3 replicas register /search\nsession timeout 5 s\n10 s: kill replica-1 for 8 s\n30 s: kill replica-2 for 8 s': [
    ['at least 2 are always listed after 5 s', true],
    ['at least 2 are listed after 5 s', true],
    ['at most 1 is missing', true],
    ['everybody is listed after 5 s', false],
    ['everybody is listed at the end', true],
    ['everybody is listed before 5 s', true],
    ['replica-3 is always listed', true],
    ['replica-1 is always listed', false],
    ['nobody is missing at 25 s', true],
    ['nobody is missing at 17 s', false],
  ],
  'web calls payments 10 times a second, gives up after 1 s\nthe breaker opens after 5 failures for 10 s\n20 s: kill payments for 5 s':
    [
      ['no failed call after 40 s', true, 'After 40 s, all 203 calls are answered.'],
      ['no failed call after 20 s', false],
      ['no failed call before 20 s', true],
      ['the breaker is closed again before 25 s', false],
      ['the breaker is closed before 25 s', false],
      ['the breaker is closed after 35 s', true, 'The breaker is closed from 31 s on.'],
      ['the breaker is closed after 25 s', true, 'The breaker is closed from 31 s on.'],
      ['the breaker is closed again before 40 s', true],
      ['no refused call after the breaker closes', true],
    ],
};

const all = Object.entries(runs).flatMap(([text, claims]) => claims.map((claim) => [text, ...claim] as const));

test.each(all)('%s: %s is %s', (text, claim, holds, says) => {
  const { judged, diagnostics } = run(`${text}\nexpect ${claim}`);
  expect([diagnostics, judged?.[0]?.holds]).toEqual([[], holds]);
  if (says !== undefined) expect(judged![0]!.says).toBe(says);
});

const queued = 'api serves 1 call at a time, queues the rest, takes 900 ms';

test.each([
  ['2 users call api at once\n0 s: kill user-1\nexpect everybody always succeeds', 'makes no call'],
  ['5 users call api at once\nexpect no throttled call', 'no capacity'],
  [`5 users call api at once\n${queued}\nexpect no throttled call after 9 s`, 'No call reaches'],
  [`web calls api every 1 s\n${queued}\nexpect api never recovers`, 'nothing to recover from'],
  [`web calls api every 1 s\n${queued}\n5 s: pause api for 30 s\nexpect api never recovers`, 'shrinking'],
  [`web calls api\n${queued}\ndrop the next message from api to web\nexpect nobody fails`, 'neither an answer'],
  ['web calls api, tries until answered\n0 s: kill api\nexpect no failed call', 'cut short'],
])('%j is not tested', (text, why) => {
  const { verdict, says } = headlineOf(run(text, { draws: false }))!;
  expect([verdict?.status, says]).toEqual(['unknown', expect.stringContaining(why)]);
});
