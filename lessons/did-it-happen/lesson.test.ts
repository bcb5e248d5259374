import { expect, test } from 'vitest';
import { runOf } from '../kit/fixtures/means.ts';
import { draw } from '../kit/run.ts';
import lesson from './lesson.ts';

test('the figure shows what the shop asks the bank, and what it hears', () => {
  const saidIn = (id: string) =>
    draw(lesson, runOf(lesson, id))
      .arrows.flatMap(({ label }) => (label === undefined || label === 'reply comes too late' ? [] : [label]))
      .join(' ');
  expect(saidIn('ask-first')).toBe('paid? yes');
  expect(saidIn('asked-too-soon')).toBe('paid? not yet paid? yes');
  expect(saidIn('corrected')).toBe('same key: already paid');
  expect(saidIn('as-written')).toBe('');
  expect(saidIn('request-lost')).toBe('lost');
  expect(saidIn('answer-lost')).toBe('lost');
});

test('answers that leave together are labelled once', () => {
  const { arrows } = draw(lesson, runOf(lesson, 'key-too-slow'));
  expect(arrows.filter(({ label }) => label === 'reply comes too late')).toHaveLength(1);
});

test.each([
  ['corrected', 'broken', 'says “Payment failed”'],
  ['pending', 'holds', 'says “Payment pending”'],
])('when the bank outlasts every try of %s, the goal is “%s”, and the shop %s', (variant, verdict, label) => {
  const trace = runOf(lesson, variant, lesson.seed, { serviceMs: 10_000 });
  expect(lesson.story.goal(trace).verdict).toBe(verdict);
  expect(draw(lesson, trace).lanes[1]!.spans.at(-1)!.label).toBe(label);
});

test('charges that overlap are drawn apart', () => {
  const tearsAt = (serviceMs: number) =>
    draw(lesson, runOf(lesson, 'as-written', lesson.seed, { serviceMs })).lanes[0]!.spans.flatMap(({ look, isTorn }) =>
      look === 'bar' ? isTorn?.to === true : [],
    );
  expect(tearsAt(5000)).toEqual([true, true, false]);
  expect(tearsAt(2500)).toEqual([false, false, false]);
});
