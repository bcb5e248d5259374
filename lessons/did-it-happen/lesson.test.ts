import { expect, test } from 'vitest';
import { runOf } from '../kit/fixtures/means.ts';
import { draw } from '../kit/run.ts';
import lesson from './lesson.ts';

test('the figure shows what the shop asks the bank, and what it hears', () => {
  const saidIn = (id: string) =>
    draw(lesson, runOf(lesson, id))
      .arrows.flatMap(({ label }) => (label === undefined || label === 'too late' ? [] : [label]))
      .join(' ');
  expect(saidIn('ask-first')).toBe('paid? yes');
  expect(saidIn('asked-too-soon')).toBe('paid? not yet paid? yes');
  expect(saidIn('corrected')).toBe('same key: already paid');
  expect(saidIn('as-written')).toBe('');
});
