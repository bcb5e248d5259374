import { expect, test } from 'vitest';
import { parseDecision } from '../../core/simulator/scenario/decision.ts';
import { everyVariant } from './fixtures/small-runs.ts';
import { calmRun, subjectOf } from './search-subject.ts';
import twoHolders from '../two-holders/lesson.ts';

test('every variant says in words what comes of it', () => {
  expect(everyVariant.filter(([, , { claims }]) => claims.length === 0).map(([id]) => id)).toEqual([]);
});

test(
  'without the lesson’s own fault, every variant reaches its goal, but for those that need none to go wrong',
  { tags: 'nightly' },
  () => {
    const endings = everyVariant.map(([id, lesson, variant]) => {
      const { verdict, why } = subjectOf(lesson, calmRun(lesson, { variant: variant.id }))([]);
      return [id, why ?? verdict];
    });
    expect(endings.filter(([, ending]) => ending !== 'holds')).toEqual([
      ['registration/overlap-replacing', 'nobody finds the service in the end'],
      ['stale-read/changed-after-sync', 'bo acts on version 0 after version 1 was confirmed'],
      ['build-a-lock/looks-once', 'ana still believes it holds the lock when cleo takes it'],
      ['which-lock/redis-slow', 'a report takes a write by an earlier holder after one by a later, with Redis'],
      ['kazoo-retry/pool', '9 of 16 customers leave without a page'],
      ['retry-storm/agent', '0 of the last 44 questions are answered'],
      ['retry-storm/agent-mended', '0 of the last 44 questions are answered'],
      ['idempotency/bank-only', 'the order is shipped 3 times'],
      // This variant has a fault of its own.
      ['idempotency/stored-failure', 'there is no charge'],
      ['idempotency/merged', 'there is one charge for 2 orders'],
      ['clocks/counter-phone', 'the correction was written last, and the typo is stored'],
      ['clocks/counter-busy-phone', 'the correction was written last, and the typo is stored'],
    ]);
  },
);

test('what was decided before stays when more is decided', () => {
  const decisions = ['delay:ana>resource:write:1+1800'];
  const run = subjectOf(twoHolders, calmRun(twoHolders, { variant: 'intruder', decisions }));
  expect(run([]).verdict).toBe('broken');
  expect(run([parseDecision('delay:bo>resource:write:1+1')]).verdict).toBe('broken');
});
