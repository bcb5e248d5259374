import { expect, test } from 'vitest';
import { run } from '../../authoring/language/index.ts';
import { timelineDrawing } from './timeline-drawing.ts';
import { shapesOf } from './layout.ts';
import type { Shape } from '../shapes/shape.ts';

const wordsIn = (shapes: readonly Shape[]) => shapes.flatMap((shape) => (shape.is === 'text' ? shape.text : []));
const wordsOf = (text: string, size: 'wide' | 'narrow' = 'wide') =>
  wordsIn(timelineDrawing(run(text).figure!, size).shapes);

const splitBrain = 'ana and bo stand for leader, write the prices every 2.5 s\n4 s: partition ana for 20 s';
const outage = `web calls payments 10 times a second, gives up after 1 s
the breaker opens after 5 failures for 30 s
20 s: kill payments for 5 s`;

test.each([
  [splitBrain, ['cut off from ZooKeeper for 20 s', 'expired at 14 s', 'thinks it still leads', 'written by both']],
  [splitBrain.replace('2.5 s', '2.5 s, stop when expired'), ['both act as leader for 10 s', 'has stepped down']],
  [
    outage,
    ['down for 5 s', 'opens at 5 failures', 'open for 30 s: refuses every call', '300 are refused without a try'],
  ],
  [
    'ana and bo take /a, work 5 s\n2 s: kill ana',
    [
      'killed at 2 s',
      'nobody works for 10 s',
      'no heartbeats',
      'of Ana 10 s timeout',
      'still held by Ana for 10 s',
      'waits for the lock (11 s)',
    ],
  ],
  [
    'ana and bo take /a with a TTL of 10 s, work 15 s, write it',
    ['10 s TTL', 'works 15 s', 'expires', 'still works, no lock', 'both work', 'writes without the lock'],
  ],
  [
    'ana takes /a with a TTL of 10 s, renews it every 3 s, works 20 s\n7 s: partition ana for 20 s',
    ['Renewals', 'don’t arrive'],
  ],
  [
    'ana and bo stand for leader on Kubernetes, write the plan every 2 s\n9 s: kill ana',
    ['15 s lease', 'still held by Ana for 19 s', 'no leader for 19 s', 'no writes for 22 s', 'waits to be elected'],
  ],
  [splitBrain.replace('2.5 s', '2.5 s, stop when disconnected'), ['has stopped leading', 'no leader']],
  ['shop registers /shop\n8 s: kill shop for 4 s', ['down for 4 s', 'Old session', 'running, but not listed']],
  ['3 jobs take /gpu, work 6 s\n/gpu has 2 permits', ['2 of 2 permits: job-1 and job-2', 'waits for a permit']],
  [
    'web calls api, tries until answered, backs off from 1 s to 60 s\nkill api for 40 s',
    ['waits (16 s)', 'waits (32 s)', 'up again, but not tried for 23 s'],
  ],
  [
    'web calls api 90 times a minute\napi allows 60 calls a minute\nshow 2 min',
    ['60 calls a minute', '29 are throttled'],
  ],
  [
    'client redisson\nana takes /a, works 20 s\nbo takes /a, gives up after 60 s\n8 s: ana’s work hangs\nshow 70 s',
    ['Renewals', 'it keeps the lock', 'gives up'],
  ],
  [
    splitBrain.replace('stand for leader, write the prices every 2.5 s', 'register /a in each session'),
    ['a new session'],
  ],
  [outage.replace('for 30 s', 'for 10 s').replace('for 5 s', 'for 15 s'), ['trial fails', 'trial passes']],
  ['ana takes /a, works 2 s, writes it 3 times', ['works 3 × 2 s']],
  [
    'ana takes /a, works 2 s, takes /b\nbo takes /b, works 2 s, takes /a, gives up after 8 s',
    ['works with /a', 'deadlock for 8 s', 'gives up'],
  ],
  [
    'web calls api, gives up after 3 s, tries 2 times, waits 1 s between tries\napi calls db\ndb takes 6 s',
    ['3 s timeout', 'waits until it times out', 'call 2', 'goes on, but its caller has given up'],
  ],
  ['ana takes /a, works 2 s, takes /b\nbo takes /b, works 2 s, takes /a\nshow 9 s', ['waits for /a', 'waits for /b']],
  ['web calls api\napi calls db, tries 3 times\n0 s: kill db for 2 s', ['try 1 fails', 'try 3 succeeds']],
  ['shop pays the bank, gives up after 2 s, tries 2 times\nlose a reply to shop', ['reply is lost', 'charged again']],
])('a still picture tells its story: %s', (text, words) => {
  // A label may take two lines.
  const all = wordsOf(text).join(' ');
  expect(words.filter((label) => !all.includes(label))).toEqual([]);
});

test('the legend has what finds no room in the lanes, and nothing that does', () => {
  const levelOf = (text: string) => {
    const texts = timelineDrawing(run(text).figure!, 'wide').shapes.filter((shape) => shape.is === 'text');
    const axis = texts.find(({ look }) => look === 'tick')!;
    return texts.filter((shape) => shape.text.includes('held')).map(({ y }) => (y > axis.y ? 'legend' : 'lane'));
  };
  expect(levelOf('ana takes /a, works 5 s')).toEqual(['lane']);
  expect(levelOf('ana takes /a, works 1 s, repeats 30 times')).toEqual(['legend']);
});

test('notes stand side by side above their times, and stack where they must', () => {
  const figure = run('ana takes /a, works 9 s\nnote at 8 s: One\nnote at 8.1 s: Two\nnote at 8.2 s: Three').figure!;
  const notesAt = (size: 'wide' | 'narrow') =>
    timelineDrawing(figure, size)
      .shapes.filter((shape) => shape.is === 'rect')
      .filter(({ look }) => look === 'hollow calls');
  expect([notesAt('wide'), notesAt('narrow')].map((boxes) => new Set(boxes.map(({ y }) => y)).size)).toEqual([1, 2]);
  const edges = [...notesAt('wide').flatMap(({ x, width }) => [x, x + width]), 600];
  expect(edges).toEqual(edges.toSorted((a, b) => a - b));
});

test('a label appears with its mark, and the lanes stay where they are', () => {
  const figure = run(splitBrain).figure!;
  const [early, late] = [10_000, figure.endMs].map((nowMs) =>
    shapesOf(figure, { width: 600, height: 340, nowMs, explains: true }),
  );
  expect(wordsIn(early!)).not.toContain('thinks it still leads');
  expect(wordsIn(late!)).toContain('thinks it still leads');
  expect(late).toContainEqual(early!.find((shape) => shape.is === 'text' && shape.text === 'Prices'));
});

test('a legend entry appears with its mark', () => {
  const figure = run(splitBrain.replace('2.5 s', '2.5 s, stop when expired')).figure!;
  const legendAt = (nowMs: number) => {
    const texts = timelineDrawing(figure, 'narrow', nowMs).shapes.filter((shape) => shape.is === 'text');
    const axis = texts.find(({ look }) => look === 'tick')!;
    return wordsIn(texts.filter(({ y }) => y > axis.y));
  };
  expect(legendAt(20_000)).not.toContain('has stepped down');
  expect(legendAt(figure.endMs)).toContain('has stepped down');
});

test('a bar that has just begun is labelled, and a band that has just begun has no length', () => {
  const figure = run('ana and bo take /a, works 5 s\n2 s: pause ana for 20 s').figure!;
  const [band] = figure.bands;
  const wordsAt = (nowMs: number) => wordsIn(timelineDrawing(figure, 'wide', nowMs).shapes).join(' ');
  expect(wordsAt(band!.fromMs + 1)).toContain('held by Bo');
  expect(wordsAt(band!.fromMs + 1)).toContain('thinks it still holds the lock');
  expect(wordsAt(band!.fromMs + 1)).not.toContain('for 1 ms');
  expect(wordsAt(band!.fromMs + 2000)).toContain('for 2 s');
});

test('a fault has no length until it is over', () => {
  expect(wordsOf('ana takes /a, works 5 s\n2 s: partition ana for 60 s\nshow 20 s')).toContain(
    'cut off from ZooKeeper',
  );
});

test('calls that fail at random are summed up', () => {
  const text = 'web calls payments 10 times a second\npayments fails 30 % of calls';
  expect(wordsOf(text).filter((words) => /^(\d+ |some )?fail$/.test(words))).toEqual(['some fail']);
});
