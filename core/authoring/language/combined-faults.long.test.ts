/** Texts in which faults meet. `overlapping-faults.long.test.ts` generates more of them. */
import { describe, expect, test } from 'vitest';
import { outagesOf } from '../../analysis/facts/faults.ts';
import { stepsInto } from '../../analysis/facts/steps.ts';
import { run, type TextRun } from './index.ts';
import { stageOfText } from './stage.ts';

function play(...lines: string[]): Required<TextRun> {
  const played = run(lines.join('\n'));
  expect(played.diagnostics).toEqual([]);
  return played as Required<TextRun>;
}

const verdicts = (...lines: string[]): boolean[] => play(...lines).judged.map(({ holds }) => holds);

const job = 'ana and bo take /lock, work 4.5 s, write the report';

describe.each([
  ['a cut', ['5 s: cut ana']],
  ['a restart of the server', ['5 s: restart the server for 2 s']],
  ['a failover', ['3 servers', '5 s: fail over for 2 s']],
  ['a freeze', ['5 s: pause ana for 7 s']],
])('after %s, a client with one lock', (_, fault) => {
  test('still waits for its second', () => {
    const clients = ['bo takes /b, works 30 s', '1 s: ana takes /a, takes /b, works 1 s'];
    expect(verdicts(...clients, ...fault, 'expect ana holds /b', 'expect ana is done after 30 s')).toEqual([
      true,
      true,
    ]);
  });

  test('is still in its deadlock', () => {
    const clients = ['ana takes /a, works 2 s, takes /b', 'bo takes /b, works 2 s, takes /a'];
    expect(verdicts(...clients, ...fault, 'expect a deadlock')).toEqual([true]);
  });
});

test('a client leads after two kills that overlap', () => {
  const faults = ['2 s: kill bo for 4 s', '5 s: kill bo for 4 s', '30 s: kill ana'];
  expect(verdicts('ana and bo stand for leader', ...faults, 'expect bo leads', 'expect bo never leads')).toEqual([
    true,
    false,
  ]);
});

test('two kills that overlap don’t hide a later deadlock', () => {
  const clients = ['ana takes /a, works 20 s, takes /b', '15 s: bo takes /b, works 20 s, takes /a'];
  expect(verdicts(...clients, '1 s: kill ana for 2 s', '2 s: kill ana for 2 s', 'expect a deadlock')).toEqual([true]);
});

test('a freeze of a dead client doesn’t cancel a later freeze', () => {
  const clients = ['ana', '14 s: bo'].map((who) => `${who} takes /lock, works 4.5 s, writes the report`);
  const faults = ['1 s: kill ana for 2 s', '2 s: pause ana for 12 s', '13 s: pause ana for 25 s'];
  expect(verdicts(...clients, ...faults, 'expect a late write')).toEqual([true]);
});

test('every cut breaks the connection, not only the first', () => {
  const { trace } = play('ana takes /lock, works 20 s', '2 s: cut ana', '10 s: cut ana').run;
  expect(stepsInto(trace, 'ana/session', 'suspended').map(({ atMs }) => Math.round(atMs))).toEqual([2000, 10_000]);
});

test('a frozen client notices a cut only when it wakes up', () => {
  const { trace } = play('ana takes /lock, works 20 s', '2 s: pause ana for 3 s', '3 s: cut ana').run;
  expect(stepsInto(trace, 'ana/session', 'suspended').map(({ atMs }) => Math.round(atMs))).toEqual([5000]);
});

test('of two slowdowns for the same period, the worse one counts, in either order', () => {
  const slowdowns = ['2 s: api takes 1 s for 9 s', '2 s: api takes 3 s for 9 s'];
  for (const lines of [slowdowns, slowdowns.toReversed()])
    expect(verdicts('web calls api every 1 s, gives up after 2 s', ...lines, 'expect a failed call')).toEqual([true]);
});

test('two jumps of a clock add up', () => {
  const text = ['on Redis', 'ana takes /lock with a TTL of 30 s, works 10 s', 'expect ana loses the lock'];
  const jumps = [2, 4].map((seconds) => `${seconds} s: the server's clock jumps 15 s ahead`);
  expect(verdicts(...text, jumps[0]!)).toEqual([false]);
  expect(verdicts(...text, ...jumps)).toEqual([true]);
});

test('a called service that is killed while frozen answers again after its restart', () => {
  const { trace } = play('web calls api every 1 s', '2 s: pause api for 30 s', '4 s: kill api for 2 s').run;
  expect(outagesOf(trace, 'service')).toMatchObject([
    { how: 'hung', fromMs: 2000, toMs: 4000 },
    { how: 'broke', fromMs: 4000, toMs: 6000 },
  ]);
});

test('a called service that is killed while frozen fails the calls that were waiting for it', () => {
  const text = ['3 s: web calls api', '2 s: pause api for 30 s', '4 s: kill api for 2 s'];
  expect(verdicts(...text, 'expect web never succeeds', 'expect a failed call before 5 s')).toEqual([true, true]);
});

test.each([
  ['a freeze within a freeze', ['2 s: pause ana for 5 s', '3 s: pause ana for 1 s'], [['frozen', 2000, 7000]]],
  [
    'a partition within a partition',
    ['2 s: partition ana for 20 s', '3 s: partition ana for 1 s'],
    [['cut off from ZooKeeper', 2000, 22_000]],
  ],
  [
    'a kill within a freeze',
    ['1 s: pause ana for 30 s', '2 s: kill ana for 1 s'],
    [
      ['frozen', 1000, 2000],
      ['down', 2000, 3000],
    ],
  ],
  ['a freeze within a kill', ['2 s: kill ana for 2 s', '3 s: pause ana for 10 s'], [['down', 2000, 4000]]],
])('the timeline shows what %s does', (_, faults, expected) => {
  const lane = play(job, ...faults).figure.lanes.find(({ id }) => id === 'ana')!;
  const marks = [...(lane.faults ?? []), ...lane.spans.filter(({ look }) => look === 'gap')];
  expect(marks.map(({ label, fromMs, toMs }) => [label, fromMs, toMs])).toEqual(expected);
});

test('the steps tell freezes that overlap as one', () => {
  const { steps } = stageOfText(play(job, '2 s: pause ana for 3 s', '4 s: pause ana for 3 s'))!;
  const told = steps.map(({ text }) => text).join(' ');
  expect(told.match(/Ana freezes|Ana wakes up, \d+ s later/g)).toEqual(['Ana freezes', 'Ana wakes up, 5 s later']);
});
