/** Printed code is run against its machine. `ZOOTROPE_STAGES=full` adds random runs. */
import { describe, expect, test } from 'vitest';
import { listingsOf } from '../../core/pictures/stage/read/code-box.ts';
import { misfits } from '../../core/pictures/fixtures/code-problems.ts';
import { findPython } from '../../e2e/servers/find-program.ts';
import { needs } from '../../e2e/suite/needs.ts';
import { sampleOf } from '../../e2e/suite/sampled.ts';
import breakerLesson from '../circuit-breaker/lesson.ts';
import { lessons } from '../index.ts';
import { primers } from '../primers.ts';
import { openStory, optionsWithoutDiff, replaysIn, runsOf } from './fixtures/listings/lesson-replays.ts';
import { primerReplays } from './fixtures/listings/primer-replays.ts';
import { type Replay, replaysOf } from './fixtures/listings/replay.ts';
import { runReplays } from './fixtures/listings/run-replays.ts';
import { runOf } from './fixtures/means.ts';
import { stagedRun } from './stage.ts';

const seeds = process.env['ZOOTROPE_STAGES'] === 'full' ? 10 : 2;
const python = needs(findPython());

async function differencesIn(replays: readonly Replay[]): Promise<string[]> {
  return (await runReplays(replays)).filter((difference) => difference !== undefined).slice(0, 3);
}

test.each(sampleOf(lessons, 6))(
  '$id: its listings fit, show each fix, and do what their machines do',
  python,
  async (lesson) => {
    const story = openStory(lesson);
    const runs = runsOf(lesson, story, seeds).map((trace) => stagedRun(lesson, trace));
    expect.soft([...new Set(runs.flatMap(listingsOf).flatMap(misfits))]).toEqual([]);
    expect.soft(optionsWithoutDiff(lesson, story), 'these options change no line').toEqual([]);
    expect(await differencesIn(runs.flatMap(replaysIn))).toEqual([]);
  },
);

test.each(primers)('$id: the code of its beats does what their machines do', python, async (primer) => {
  expect(await differencesIn(primerReplays(primer, 2 * seeds))).toEqual([]);
});

describe('a replay', () => {
  const run = () =>
    stagedRun(breakerLesson, runOf(breakerLesson, 'busy', 1, { failing: 200, perSecond: 5, forMs: 65_000 }));

  test.each([
    ['; failures = 0', ''],
    ['timeout=1', 'timeout=2'],
    ['trials.done == 4', 'trials.done == 3'],
  ])('notices if “%s” becomes “%s”', python, async (right, wrong) => {
    const edited = replaysIn(run()).map((replay) => ({ ...replay, code: replay.code.replace(right, wrong) }));
    expect(await differencesIn(edited)).toHaveLength(1);
  });

  test('is demanded for a machine that has none', () => {
    expect(() => replaysOf({ name: '', code: '' }, ['the-app/client'], run().actors, [])).toThrow('has no replay');
  });
});
