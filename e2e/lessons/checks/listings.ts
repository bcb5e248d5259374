import { expect } from 'vitest';
import { misfits } from '../../../core/pictures/fixtures/code-problems.ts';
import { listingsOf } from '../../../core/pictures/stage/read/code-box.ts';
import { optionsWithoutDiff, replaysIn, runsOf } from '../../../lessons/kit/fixtures/listings/lesson-replays.ts';
import { primerReplays } from '../../../lessons/kit/fixtures/listings/primer-replays.ts';
import { differencesIn } from '../../../lessons/kit/fixtures/listings/run-replays.ts';
import type { LessonRuns } from '../../../lessons/kit/fixtures/shared-runs.ts';
import { isFullSweep } from '../../../lessons/kit/fixtures/stage-problems.ts';
import type { Primer } from '../../../lessons/kit/source/open/primer.ts';
import { stagedRun } from '../../../lessons/kit/stage.ts';

const seeds = isFullSweep ? 10 : 2;

/** Runs the printed code against its machine. */
export async function expectTrueListings(runs: LessonRuns): Promise<void> {
  const staged = runsOf(runs, seeds).map((trace) => stagedRun(runs.lesson, trace));
  expect.soft([...new Set(staged.flatMap(listingsOf).flatMap(misfits))]).toEqual([]);
  expect.soft(optionsWithoutDiff(runs), 'these options change no line').toEqual([]);
  expect(await differencesIn(staged.flatMap(replaysIn))).toEqual([]);
}

export async function expectTruePrimerCode(primer: Primer): Promise<void> {
  expect(await differencesIn(primerReplays(primer, 2 * seeds))).toEqual([]);
}
