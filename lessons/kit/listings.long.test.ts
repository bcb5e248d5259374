/** The replays that compare printed code with its machine notice a difference. Each lesson's test runs them on its listings. */
import { describe, expect, test } from 'vitest';
import breakerLesson from '../circuit-breaker/lesson.ts';
import { replaysIn } from './fixtures/listings/lesson-replays.ts';
import { replaysOf } from './fixtures/listings/replay.ts';
import { differencesIn } from './fixtures/listings/run-replays.ts';
import { runOf } from './fixtures/means.ts';
import { stagedRun } from './stage.ts';

describe('a replay', () => {
  const run = () =>
    stagedRun(breakerLesson, runOf(breakerLesson, 'busy', 1, { failing: 200, perSecond: 5, forMs: 65_000 }));

  test('passes the listing as it is', async () => {
    expect(await differencesIn(replaysIn(run()))).toEqual([]);
  });

  test.each([
    ['    failures = 0;', ''],
    ['timeoutMs: 1000', 'timeoutMs: 2000'],
    ['calls: 4', 'calls: 3'],
    ['failures >= 5', 'failures > 5'],
  ])('notices if “%s” becomes “%s”', async (right, wrong) => {
    const edited = replaysIn(run()).map((replay) => ({ ...replay, code: replay.code.replace(right, wrong) }));
    expect(await differencesIn(edited)).toHaveLength(1);
  });

  test('is demanded for a machine that has none', () => {
    expect(() => replaysOf({ name: '', code: '', lesson: '' }, ['the-app/client'], run().actors, [])).toThrow(
      'has no replay',
    );
  });
});
