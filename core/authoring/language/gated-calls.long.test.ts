import { expect, test } from 'vitest';
import { parse, run } from './index.ts';
import { headlineOf } from './judge/verdict.ts';
import { breaking } from './search-faults.ts';
import { stageOfText } from './stage.ts';

const textOf = (...lines: string[]): string => lines.join('\n');

function answers(...lines: string[]): boolean[] {
  const played = run(textOf(...lines), { draws: false });
  expect(played.diagnostics).toEqual([]);
  expect(headlineOf(played)!.verdict!.status).not.toBe('unknown');
  return played.judged!.map(({ holds }) => holds);
}

/** A holder is cut off between two tries, and retries after its permit has gone to the third worker. */
const cutOff = textOf(
  'w1, w2 and w3 take /llm/gate, call the model, try 6 times, wait 2 s between tries',
  '/llm/gate has 2 permits',
  'session timeout 4 s',
  'the model serves 2 calls at a time, takes 5 s, fails 100 % of calls for 7 s',
  '1 s after somebody holds a permit: partition them for 20 s',
  'expect no throttled call',
  'expect no call without a permit',
  'expect at most 2 holders',
);

/** A holder is frozen while the model works on its call. */
const frozen = textOf(
  'w1 takes /llm/gate, calls the model',
  '1 s: w2 and w3 take /llm/gate, call the model',
  '/llm/gate has 2 permits',
  'session timeout 4 s',
  'the model serves 2 calls at a time, takes 10 s',
  '2 s: pause w1 for 8 s',
);

test.each([
  ['', false],
  ['w1, w2 and w3 stop when expired', false],
  ['w1, w2 and w3 stop when disconnected', true],
])('a gate holds its limit through a partition only if its callers stop in time: %j', (fix, holds) => {
  expect(answers(cutOff, fix)).toEqual([holds, holds, holds]);
});

test.each([
  ['', [false]],
  ['w1, w2 and w3 stop when disconnected', [true]],
  ['w1, w2 and w3 stop when disconnected. client curator', [false, true]],
])('whether a holder that is frozen between two tries keeps to the gate: %j', (fix, outcomes) => {
  const text = textOf(cutOff.replace('partition them for 20 s', 'pause them for 8 s'), fix);
  const kept = [0, 1, 2, 3].map((seed) => run(text, { seed, draws: false }).judged![1]!.holds);
  expect(new Set(kept)).toEqual(new Set(outcomes));
});

test('stopping can’t take back the call of a frozen holder, and the verdict says so', () => {
  const text = textOf(frozen, 'w1, w2 and w3 stop when disconnected', 'expect no throttled call');
  expect(headlineOf(run(text))!.says).toBe(
    'Not true. w3 is throttled, at 6 s. w1 has been without a permit since 6 s, but the model is still serving the call that w1 made at 304 ms.',
  );
});

test('too many holders are blamed on the one whose belief was false, for all of its length', () => {
  const [judged] = run(textOf(frozen, 'expect at most 2 holders')).judged!;
  expect(judged).toMatchObject({ holds: false });
  expect(judged!.says).toContain(
    'w1 wrongly believed for 4 s that it held a permit of /llm/gate. Meanwhile, w2 and w3',
  );
});

test('a caller that stops takes back the try that waits in a shared limit', () => {
  const queued = textOf(
    '1 s: web takes /lock, calls api, keeps to 1 call at a time',
    'batch calls api, keeps to 1 call at a time',
    'api takes 20 s',
    '2 s: partition web for 30 s',
    'expect web never succeeds',
    'expect 1 call',
  );
  expect(answers(queued)).toEqual([false, false]);
  expect(answers(queued, 'web stops when disconnected')).toEqual([true, true]);
});

test('the timeline names the workers, the holders, the freeze and the expiry', () => {
  const { lanes, bands } = run(frozen).figure!;
  const said = (id: string) => lanes.find((lane) => lane.id.startsWith(id))!.spans.map(({ says }) => says);
  expect(lanes.map(({ name }) => name)).toEqual(['w1', 'w2', 'w3', 'Session', '/llm/gate', 'Model']);
  expect(lanes[0]!.faults).toMatchObject([{ label: 'frozen', fromMs: 2000, toMs: 10_000 }]);
  expect(said('session/')).toContain('expired at 6 s');
  expect(said('/llm/gate')).toEqual(expect.arrayContaining(['2 of 2 permits: w1 and w2', '1 of 2 permits: w2']));
  expect(lanes[2]!.spans.filter(({ tone }) => tone === 'harm')).toEqual([]);
  expect(bands).toMatchObject([{ between: ['w1', 'w1'], fromMs: 6000, toMs: 10_000 }]);
});

test('nothing that is shown of a semaphore speaks of “the lock”', () => {
  const played = run(frozen);
  expect(JSON.stringify([played.figure, stageOfText(played)!.steps.map(({ text }) => text)])).not.toMatch(/the lock\b/);
});

test('in a crowd, a call is drawn as failing only from its first try on', () => {
  const { lanes } = run('8 workers take /lock, call api, give up after 1 s\napi takes 2 s').figure!;
  const failing = lanes.find(({ id }) => id === 'all/callers')!.spans.filter(({ tone }) => tone === 'harm');
  expect(failing.map(({ fromMs, toMs }) => Math.round((toMs - fromMs) / 100))).toEqual(Array(8).fill(10));
});

test.each<[lines: string, claims: Record<string, boolean>]>([
  [
    'web and app take /lock, call api, try 2 times, give up after 1 s | the breaker opens after 2 failures for 5 s | api takes 2 s | 0.5 s after somebody holds the lock: pause them for 20 s',
    { 'the breaker opens': true, 'a false holder': true, 'somebody succeeds': false },
  ],
  [
    'ana and bo take /lock on Redis, call the model | the model takes 15 s, serves 1 call at a time',
    { 'a throttled call': true, 'at most 1 holder': false },
  ],
  [
    'ana and bo take /lock with a TTL of 10 s, call the model, renew it | the model takes 15 s, serves 1 call at a time',
    { 'a throttled call': false, 'everybody is done': true },
  ],
  // Curator joins the line again in its next session, while the plain client has no next session.
  ...[true, false].map((isCurator): [string, Record<string, boolean>] => [
    `ana takes /lock, calls api, repeats 3 times | api takes 1 s | 0.5 s: expire ana${isCurator ? ' | client curator' : ''}`,
    { 'no failed call': isCurator, '3 calls': isCurator },
  ]),
  [
    '3 workers take /gate, call api every 10 s | /gate has 2 permits | api takes 6 s, serves 2 calls at a time',
    { 'no throttled call': true, '2 holders': true },
  ],
  [
    'ana takes /lock, calls api | 1 s: bo calls api | api takes 5 s, serves 1 call at a time',
    { 'bo is throttled': true, '1 call without the lock': true },
  ],
  // The answer to the first call comes at 5.2 s, and isn't the successor's.
  ['web calls api at once | api takes 5 s | 1 s: kill web for 2 s', { 'web succeeds after 8 s': true }],
  [
    'web calls api every 2 s | app calls api every 3 s, tries 3 times | 4 s: kill api for 2.5 s',
    { 'web gives up': true, 'app gives up': false },
  ],
  [
    'web calls api every 2 s | api calls db | the breaker opens after 2 failures for 20 s | 5 s: kill db for 5 s',
    { 'a refused call': true, 'the breaker closes after 25 s': true },
  ],
  [
    'shop pays the bank, gives up after 1 s, tries 2 times, backs off from 5 s | drop the next message from shop to the bank',
    { 'shop succeeds after 6 s': true },
  ],
  ['ana takes /a, works 2 s, takes /b | bo takes /b, works 2 s, takes /a | /a has 2 permits', { 'a deadlock': false }],
  [
    'ana and cy take /a, work 2 s, take /b | bo takes /b, works 2 s, takes /a | /a has 2 permits',
    { 'a deadlock': true },
  ],
])('%s: %j', (lines, claims) => {
  const expects = Object.keys(claims).map((claim) => `expect ${claim}`);
  expect(answers(...lines.split(' | '), ...expects)).toEqual(Object.values(claims));
});

test('calls that pile up at a gate leave an expectation about waiting undecided', () => {
  const text = 'ana and bo take /lock, call api every 5 s\napi takes 4 s\nexpect nobody waits longer than 2 min';
  expect(headlineOf(run(text, { draws: false }))!.says).toMatch(/^Not tested\. The queue is still growing/);
});

test('the search takes a permit away from a caller', () => {
  const text = 'ana and bo take /lock, call api\nsession timeout 4 s\napi takes 8 s\nexpect at most 1 holder';
  let found: readonly string[] | undefined;
  for (const { lines } of breaking(text)) if ((found = lines)) break;
  expect(found).toEqual([expect.stringMatching(/(pause|partition) (ana|bo) for/)]);
});

test.each([
  ['web takes /lock, calls api, writes the report', '“work 5 s” in place of the call'],
  ['web calls api, stops when disconnected', 'this caller takes none'],
  ['web takes /lock, calls api every 1 s\n/lock has 3 permits', 'Name more callers'],
  ['web takes /lock, calls api\n1 s: expire api', 'api takes none'],
  ['web calls api\nexpect no call without a permit', 'There is no lock here'],
  ['web calls api, keeps to 2 calls at a time\napp calls api', 'give all of them the same'],
  ['ana takes /lock, tries 3 times', 'It is about calls'],
])('%j is refused with a reason', (text, words) => {
  expect(parse(text).diagnostics).toMatchObject([{ message: expect.stringContaining(words) as string }]);
});
