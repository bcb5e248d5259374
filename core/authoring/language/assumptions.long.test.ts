/** For a thorough run: ZOOTROPE_TEXTS=300 npx vitest run core/authoring/language/assumptions */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { assumptionsOf } from './assumptions.ts';
import { outlines, write } from './fixtures/generated-texts.ts';
import fixtures from './fixtures/texts.json' with { type: 'json' };
import { run, type TextRun } from './index.ts';
import { coverageOf } from './judge/untested.ts';

const numRuns = Number(process.env['ZOOTROPE_TEXTS'] ?? 4);

const said = (text: string, played: TextRun) => assumptionsOf(text, played).map(({ says }) => says);

function verdicts(played: TextRun) {
  const { undecided } = coverageOf(played);
  return played.judged?.map(({ holds, line }) => (undecided.includes(line) ? 'untested' : holds));
}

function checkWrittenOut(text: string): void {
  const played = run(text);
  for (const { says, text: written } of assumptionsOf(text, played)) {
    if (written === undefined) continue;
    const again = run(written, { draws: says.startsWith('shown') });
    expect.soft(verdicts(again), `${says} in ${JSON.stringify(written)}`).toEqual(verdicts(played));
    expect.soft(said(written, again), JSON.stringify(written)).not.toContain(says);
  }
}

test.each([
  ['ana takes /lock', 'on ZooKeeper', 'ana takes /lock\non ZooKeeper'],
  ['ana and bo take /lock, work 2 s', 'they start at 0.2, 1 s', '1 s: bo takes /lock, works 2 s'],
  ['ana stands for leader on k8s', 'ttl 15 s', '\nttl 15 s'],
  ['ana takes /lock with a TTL of 9 s, renews it', 'renewed every 3 s', 'renews it every 3 s'],
  ['- web calls api. Kill api.\r\n', 'one call, at 0.2 s', '200 ms: web calls api\nKill api'],
  [
    'web calls api, tries 4 times\nkill api\nexpect 4 calls',
    'waits 1, 2, 4 s',
    'web backs off from 1 s to 10 s\nexpect',
  ],
  ['shop pays the bank', 'gives up after 10 s', 'shop gives up after 10 s'],
  ['3 users call api at once\napi serves 1 call at a time', 'one try', '3 users try 1 time'],
])('%j assumes “%s”', (text, says, written) => {
  expect(assumptionsOf(text, run(text)).find((found) => found.says === says)?.text).toContain(written);
  checkWrittenOut(text);
});

test.each([
  'ana and bo take /lock, work 40 s\nclient redisson\nexpect no false holder',
  'web calls api every 7 s\nthe breaker opens at 50 % of the last 100 calls for 43 s\nexpect the breaker opens',
])('offers no line that means more than it says: %j', checkWrittenOut);

test('writing out an assumption removes it and changes no verdict', { timeout: 0 }, () => {
  const step = Math.ceil(fixtures.length / numRuns);
  for (const { text } of fixtures.filter((_, at) => at % step === 0)) checkWrittenOut(text);
  for (const outline of fc.sample(outlines, { seed: 1, numRuns })) checkWrittenOut(write(outline, ['ana', 'bo', 'cy']));
});

const outage = 'web calls api every 2 s\nkill api for 5 s\nexpect the breaker closes before 13 s\nthe breaker opens';

test.each([
  [`${outage} at 50 % of the last 2 calls for 7 s`, '10 trial calls', '1 trial call'],
  [`${outage} after 2 failures for 7 s`, '3 trial calls', '1 trial call'],
  [`${outage} after 2 failures in a row for 7 s`, '1 trial call', '2 trial calls'],
  [
    'web calls api every 5 s\napi takes 3 s\nthe breaker opens at 50 % of the last 2 calls for 7 s\nexpect the breaker opens',
    'limit of 1 min',
    'limit of 2 s',
  ],
  [
    'web calls api every 3 s, tries 2 times, uses a retry budget of 20 %\n30 s: kill api for 1 s\nexpect no failed call',
    '2 min',
    '2 s',
  ],
])('%j assumes %s, and %s changes its verdict', (text, usual, other) => {
  const played = run(text, { draws: false });
  const written = assumptionsOf(text, played).find(({ says }) => says.endsWith(usual))!.text!;
  expect(verdicts(run(written.replace(usual, other), { draws: false }))).toEqual([!verdicts(played)![0]]);
});

test('a payer that is restarted is said not to pay again', () => {
  const text = 'shop pays the bank\nthe bank takes 1 s\n1 s: kill shop for 3 s\nexpect 1 charge';
  const played = run(text);
  expect([said(text, played)[0], ...verdicts(played)!]).toEqual(['a restart doesn’t repeat the payment', true]);
});

test.each([
  ['no idempotency key', 'shop pays bank, tries 2 times\nlose a reply to shop\nexpect 2 charges'],
  [
    'keys never expire',
    'shop pays bank, uses a key, tries 2 times, waits 1 min between tries\nlose a reply to shop\nexpect 1 charge',
  ],
  ['never renewed', 'ana takes /a with a TTL of 3 s, works 5 s\nexpect ana loses the lock'],
  [
    'the rate limit counts in fixed windows',
    '4 users call api within 1 min\napi allows 2 calls a minute\nexpect 2 throttled calls',
  ],
  ['Retry-After is ignored', '2 users call api, try 2 times\napi allows 1 call a minute\nexpect a failed call'],
  ['evenly spaced calls', 'web calls api 30 times a minute\napi serves 1 call at a time\nexpect no failed call'],
  ['no fencing', 'ana and bo take /a, work 4 s, write the log\n2 s: pause ana for 20 s\nexpect a late write'],
  ['no lock timeout', 'ana and bo take /a, work 9 s\nexpect bo is done'],
  ['leads on when disconnected', 'ana and bo stand for leader\n4 s: partition ana for 20 s\nexpect a false leader'],
  ['registers only at startup', 'api registers /api\n4 s: expire api\nexpect api is missing at the end'],
  ['no timeout', 'web calls api\napi takes 3 s\nexpect web succeeds'],
])('“%s” has an alternative, which changes the verdict', (says, text) => {
  const played = run(text);
  const { alternative } = assumptionsOf(text, played).find((found) => found.says === says)!;
  expect([played, run(alternative!.text)].map(verdicts)).toEqual([[true], [false]]);
});

test.each([
  ['client zookeeper', '3.9.4'],
  ['client curator', '5.9'],
  ['1 s: kill ana', 'kazoo 2.8'],
  ['on Redis', 'redis-py 4.3.4'],
  ['client redlock', '4.2.0'],
])('with “%s”, the client’s version is named', (line, version) => {
  const text = `ana takes /lock, works 2 s\n${line}`;
  expect(said(text, run(text, { draws: false })).join()).toContain(version);
});
