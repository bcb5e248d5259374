import { expect, test } from 'vitest';
import { parse } from '../index.ts';

const lock = 'ana and bo take /lock, work 5 s, write the report';
const election = 'ana and bo stand for leader';
const calls = 'web calls api 10 times a second';

/** The diagnostic of a text's last line. */
function lastLine(start: string, line: string) {
  const text = [start, line].filter(Boolean);
  return parse(text.join('\n')).diagnostics.find((diagnostic) => diagnostic.line === text.length);
}

test.each([
  [lock, '2 s: puase anna for 20', '2 s: pause ana for 20 s'],
  [lock, 'sesion timeout 10s', 'session timeout 10s'],
  ['', 'worker1 grabs /jobs for 5 s', 'worker1 takes /jobs, works 5 s'],
  [lock, '2 s: pause ana fro 20 s', '2 s: pause ana for 20 s'],
  [lock, 'the session timeout is 10 s', 'session timeout 10 s'],
  [lock, 'tickTime 6000', 'tickTime 6000 ms'],
  [lock, 'maxSessionTimeout: 90000', 'maxSessionTimeout 90000 ms'],
  [lock, 'bo crashes at 3 s', '3 s: kill bo'],
  [lock, 'at 2 s freeze ana 20 s', '2 s: pause ana for 20 s'],
  [lock, 'when ana acquires the lock: kill ana', 'when ana gets the lock: kill ana'],
  [lock, 'assert bo acquires /lock by 15 s', 'expect bo gets /lock before 15 s'],
  [lock, 'session.timeout.ms=6000', 'session timeout 6000 ms'],
  [calls, 'api fails 60% of requests', 'api fails 60% of calls'],
  [calls, 'api fails 60% of requests from 10 s to 40 s', 'api fails 60% of calls from 10 s to 40 s'],
  [`${calls}. starts at 14:02`, '14:03 UTC - kill api until 14:04', '14:03 UTC: kill api until 14:04'],
  ['', 'east acquires /billing for 30 seconds', 'east takes /billing, works 30 seconds'],
  ['', 'store and pausse take /lock, wrok .5 s', 'store and pausse take /lock, work .5 s'],
])('after %j, “%s” is corrected, and then runs', (start, line, suggestion) => {
  expect(lastLine(start, line)?.suggestion).toBe(suggestion);
  expect(parse(`${start}\n${suggestion}`).diagnostics).toEqual([]);
});

test.each([
  [lock, '2 s: ana is cut off for 20 s', '2 s: partition ana for 20 s'],
  [lock, '2 s: ana is cut off from ZooKeeper for 20 s', '2 s: partition ana for 20 s'],
  [lock, '2 s: cut ana off for 20 s', '2 s: partition ana for 20 s'],
  [lock, '2 s: cut off ana for 20 s', '2 s: partition ana for 20 s'],
  [lock, '2 s: ana’s connection is cut', '2 s: cut ana'],
  [lock, '2 s: ana gets SIGTERM', '2 s: terminate ana'],
  [lock, '2 s: ana’s session expires', '2 s: expire ana'],
  [lock, "when ana's session expires: bo's session expires", 'when ana expires: expire bo'],
  [lock, "expect ana's session expires", 'expect ana expires'],
  [lock, 'when ana releases the lock: kill bo', 'when ana lets go: kill bo'],
  [lock, 'expect ana lets go of the lock', 'expect ana lets go'],
  [lock, 'expect ana gives the lock back', 'expect ana lets go'],
  [lock, "expect ana's write is refused", 'expect ana is refused'],
  [election, 'expect bo takes the lead', 'expect bo becomes the leader'],
  [election, 'expect ana loses the lead', 'expect ana loses the lock'],
  ['web registers /services/web', 'expect web is not listed at the end', 'expect web is missing at the end'],
])('after %j, a picture’s words “%s” lead to the sentence for that event', (start, line, suggestion) => {
  expect(lastLine(start, line)?.suggestion).toBe(suggestion);
  expect(parse(`${start}\n${suggestion}`).diagnostics).toEqual([]);
});

test.each([
  [calls, 'retries are limited to 10% of calls'],
  [calls, 'web gives up after 500'],
  ['browser -> edge -> api -> db', 'each layer retries 2 times'],
  ['', 'two replicas of the operator use a Kubernetes lease'],
  ['', 'ana and bo elect a leader on etcd with a 10 s lease'],
  ['', 'ana and bo acquire /lock for 30 s on Redis'],
  ['', 'ana plays the piano'],
  [lock, '2 s: ana is cut off from the report for 20 s'],
  [lock, 'expect both hold the lock'],
  [lock, 'expect ana rewrites'],
  [lock, '2 s: unpause ana for 3 s'],
  [lock, '2 s: freeze ana for 30 min'],
  [lock, '2 s: freeze cy for 3 s'],
  [lock, 'session timeout 1 s'],
  ['2 workers take /lock', '2 s: kill worker-3'],
  ['node-a and node-b take /lock', '2 s: kill node-c'],
  ['ana hums', '2 s: freeze ana for 3 s'],
])('after %j, “%s” gets no suggestion', (start, line) => {
  const diagnostic = lastLine(start, line);
  expect(diagnostic).toBeDefined();
  expect(diagnostic).not.toHaveProperty('suggestion');
});

test.each([
  [lock, 'the leader is CPU throttled for 30s', /^“[^”]*” isn’t understood\. (?:The nearest form|A sentence reads)/],
  [lock, 'there is no lock', /^“[^”]*” isn’t understood\. (?:The nearest form|A sentence reads)/],
  [lock, 'Postgres is slow today', /^“[^”]*” isn’t understood\. (?:The nearest form|A sentence reads)/],
  [lock, 'they reach Postgres through PgBouncer', /pooler can’t be simulated/],
  [`${lock}. client redisson`, 'leaseTime 5 s', /Redisson doesn’t renew/],
  [calls, 'web tries 5 times with exponential backoff', /backs off from/],
  [calls, 'api has 5 threads', /serves 5 calls at a time/],
  [calls, 'the api can handle 200 requests a second', /serves 5 calls at a time/],
  [calls, 'api has a rate limit of 100 per minute', /allows 300 calls a minute/],
  [calls, 'errorThresholdPercentage: 50,', /only from resilience4j/],
  [lock, '22 s: ana wakes up', /comes back when its fault ends/],
  [lock, '5 s: ana restarts', /comes back when its fault ends/],
  [calls, '2 s: api hangs for 10 s', /nearest form is “2 s: pause ana for 20 s”/],
  [lock, 'syncLimit=5', /Of zoo.cfg, only/],
  ['queue takes /lock', 'queue hums', /^“[^”]*” isn’t understood\. (?:The nearest form|A sentence reads)/],
])('after %j, the reason for refusing “%s” is true', (start, line, message) => {
  expect(lastLine(start, line)?.message).toMatch(message);
});

test('a name that is declared in a line with a typo is not reported as unknown', () => {
  const { diagnostics } = parse('ana and bo taek /lock\nexpect bo holds the lock');
  expect(diagnostics).toMatchObject([{ line: 1, suggestion: 'ana and bo take /lock' }]);
});
