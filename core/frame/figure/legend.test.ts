import { expect, test } from 'vitest';
import { run } from '../../language/index.ts';
import { timelineDrawing } from './in-page.ts';
import { shapesOf } from './layout.ts';
import type { Shape } from './shape.ts';

const wordsIn = (shapes: readonly Shape[]) => shapes.flatMap((shape) => (shape.is === 'text' ? shape.text : []));
const wordsOf = (text: string, size: 'wide' | 'narrow' = 'wide') =>
  wordsIn(timelineDrawing(run(text).figure!, size).shapes);

const splitBrain = 'ana and bo stand for leader, write the prices every 2.5 s\n4 s: partition ana for 20 s';
const outage = `web calls payments 10 times a second, gives up after 1 s
the breaker opens after 5 failures for 30 s
20 s: kill payments for 5 s`;

test.each([
  [splitBrain, ['cut off from ZooKeeper for 20 s', 'session expires', 'thinks it still leads', 'overwritten by Ana']],
  [
    outage,
    ['down for 5 s', 'opens at 5 failures', 'open for 30 s: refuses every call', '300 are refused without a try'],
  ],
  ['ana and bo take /a, work 5 s\n2 s: kill ana', ['crashes', 'still held by Ana for 10 s', 'waits 11 s for the lock']],
  ['ana and bo take /a with a TTL of 10 s, work 15 s, write it', ['the lock expires', 'writes without the lock']],
  ['ana takes /a, works 2 s, takes /b\nbo takes /b, works 2 s, takes /a\nshow 9 s', ['waits for /a', 'waits for /b']],
  ['web calls api\napi calls db, tries 3 times\n0 s: kill db for 2 s', ['try 1 fails', 'try 3 succeeds']],
  ['shop pays the bank, gives up after 2 s, tries 2 times\nlose a reply to shop', ['reply is lost', 'charged again']],
])('a still picture tells its story: %s', (text, words) => {
  expect(wordsOf(text)).toEqual(expect.arrayContaining(words));
});

test('the legend has what finds no room in the lanes, and nothing that does', () => {
  const levelOf = (size: 'wide' | 'narrow') => {
    const texts = timelineDrawing(run(splitBrain).figure!, size).shapes.filter((shape) => shape.is === 'text');
    const axis = texts.find(({ look }) => look === 'tick')!;
    return texts.filter(({ text }) => text.endsWith('to be elected')).map(({ y }) => (y > axis.y ? 'legend' : 'lane'));
  };
  expect([levelOf('wide'), levelOf('narrow')]).toEqual([['lane'], ['legend']]);
});

test('an entry appears with its mark, and the lanes stay where they are', () => {
  const figure = run(splitBrain).figure!;
  const [early, late] = [10_000, figure.endMs].map((nowMs) =>
    shapesOf(figure, { width: 600, height: 340, nowMs, explains: true }),
  );
  expect(wordsIn(early!)).not.toContain('overwritten by Ana');
  expect(wordsIn(late!)).toContain('overwritten by Ana');
  expect(late).toContainEqual(early!.find((shape) => shape.is === 'text' && shape.text === 'Prices'));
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
