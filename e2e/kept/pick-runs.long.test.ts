/**
 * `pick-runs.json`: links to tries that were copied from a release's site, one for each control of each beat. Each has the runs
 * that the release played for it, with their seeds and all their knobs. An ending plays two.
 */
import { describe, expect, test } from 'vitest';
import { lessons } from '../../lessons/index.ts';
import { findLesson, requestFor } from '../../lessons/kit/choose.ts';
import type { Lesson } from '../../lessons/kit/lesson.ts';
import { besideOf, type RunAddress } from '../../web/address/address.ts';
import { earlierTryIn } from '../../web/pages/lesson/earlier-try.ts';
import { sampleOf } from '../suite/sampled.ts';
import { runIn } from './read-run-links.ts';
import { releases } from './release.ts';
import { runLinksAt, storyOnSite } from './story-page.ts';
import { tierIn } from './tier-in.ts';

/** @returns the runs that today's site plays for the fragment of a lesson's address. */
function runsOpened(lesson: Lesson, hash: string): RunAddress[] {
  const runs = runLinksAt(lesson, hash).map(runIn);
  return runs.flatMap((run) => [run, besideOf(run)]).filter((shown) => shown !== null);
}

/** A lesson may gain knobs, so they are compared by name. */
function namesOf(run: RunAddress) {
  const request = requestFor(run);
  return { ...request, knobs: Object.fromEntries(request.knobs) };
}

describe.each(releases.filter((release) => release.has('pick-runs.json')))('$name', (release) => {
  const stored = Object.entries(release.json('pick-runs.json') as Record<string, unknown[]>);
  const sample = sampleOf(stored.map(([link]) => link));

  for (const [link, runs] of stored)
    test(`${link} opens its runs (else: see lessons/README.md)`, tierIn(sample, link), () => {
      const [id = '', hash = ''] = link.split('.html');
      expect(runsOpened(findLesson(lessons, id), hash).map(namesOf)).toMatchObject(runs);
    });
});

test.each(['#6', '#6?', '#6?utm=x', '#attack?option=corrected'])('clocks.html%s stays in the story', (hash) => {
  expect(earlierTryIn(storyOnSite('clocks'), hash)).toBeUndefined();
});
