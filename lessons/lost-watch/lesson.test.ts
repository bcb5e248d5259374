import { expect, test } from 'vitest';
import { stepsInto } from '../../core/analysis/facts/steps.ts';
import { runOf } from '../kit/fixtures/means.ts';
import { gradeOf } from '../kit/story/fifty-runs.ts';
import { catchesUp } from './checks.ts';
import lesson from './lesson.ts';

/** Long enough to cost the connection, and too short to cost the session. */
const shortMs = 9000;

test.each([
  ['as-written', shortMs, 'well'],
  ['persistent', shortMs, 'harm'],
  ['as-written', 15_000, 'harm'],
  ['watch-again', 15_000, 'harm'],
  ['corrected', 15_000, 'well'],
  ['poll', shortMs, 'late'],
  ['long-session', 50_000, 'harm'],
])('%s: a change during an outage of %d ms ends %s', (variant, outageMs, outcome) => {
  const trace = runOf(lesson, variant, lesson.seed, { outageMs, saleEndsMs: 9000 });
  expect(stepsInto(trace, 'ana/session', 'suspended')).not.toEqual([]);
  expect(gradeOf(lesson, trace)).toBe(outcome);
});

test('persistent: an outage that the connection survives only delays the notification', () => {
  const trace = runOf(lesson, 'persistent', lesson.seed, { outageMs: 4000, saleEndsMs: 9000 });
  expect(stepsInto(trace, 'ana/session', 'suspended')).toEqual([]);
  expect(catchesUp(trace).verdict).toBe('holds');
});
