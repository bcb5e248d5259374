import { expect, test } from 'vitest';
import { answersAgain } from './checks.ts';
import { type Line, story } from '../../core/analysis/check/fixtures/story.ts';
import { claimed } from '../../core/analysis/check/fixtures/played.ts';
import { runOf } from '../kit/fixtures/means.ts';
import lesson from './lesson.ts';

/** The model stumbles; then so many questions come, of which the first so many are answered. A line takes a second. */
function stumble(questions: number, answered: number) {
  const slow: Line = ['model', 'slow', 'free'];
  const asks = (_: unknown, at: number): Line => [
    'users',
    'after.gap',
    'waiting',
    { type: 'call', call: `users#${at}` },
  ];
  const answers = (_: unknown): Line => ['users', 'settled', 'waiting'];
  const trace = story([
    ...[slow, slow],
    ...Array.from({ length: questions }, asks),
    ...Array.from({ length: answered }, answers),
    ...Array.from({ length: 10 }, (): Line => ['users', 'after.gap', 'waiting']),
  ]);
  let at = 0;
  for (const record of trace.records) {
    record.atMs *= 1000;
    if (record.kind !== 'step' || record.event.type !== 'settled') continue;
    Object.assign(record.event, { call: `users#${at++}`, outcome: { type: 'succeeded' } });
  }
  return trace;
}

test('after a stumble most questions are answered, or are not', () => {
  const check = answersAgain('users', 'model', 0);
  expect(check(stumble(3, 2))).toMatchObject({ verdict: 'holds', measured: 67 });
  expect(check(stumble(3, 1))).toMatchObject({ verdict: 'broken', why: '1 of the last 3 questions are answered' });
});

test('one cannot tell when nobody asks so late, or the model never gets well', () => {
  expect(answersAgain('users', 'model', 60_000)(stumble(3, 2)).verdict).toBe('unknown');
  expect(answersAgain('users', 'another', 0)(stumble(3, 2)).verdict).toBe('unknown');
});

test('a model that stood still later on is well only after that', () => {
  const how = { knobs: { stumbleMs: 0 }, decisions: ['pause:the-model@46021.031-54021.031'] };
  const why = 'nobody asks so late';
  expect(claimed('retry-storm/both', 'gets-up', how)).toMatchObject({ verdict: 'unknown', why });
});

test('a model that is dead never gets well', () => {
  const why = 'the model never gets well';
  const dies = { decisions: ['kill:the-model@30000'] };
  expect(claimed('retry-storm/both', 'gets-up', dies)).toMatchObject({ verdict: 'unknown', why });
});

test('the last questions count in a run that ends by itself', () => {
  const endsEarly = runOf(lesson, 'both', 48, { stumbleMs: 9689 });
  expect(lesson.story.goal(endsEarly)).toMatchObject({ verdict: 'holds', measured: 100 });
});
