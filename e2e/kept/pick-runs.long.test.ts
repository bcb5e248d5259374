/**
 * `pick-runs.json`: links to tries that were copied from a release's site, one for each control of each beat. Each has the runs
 * that the release played for it, with their seeds and all their knobs. An ending plays two.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { lessons } from '../../lessons/index.ts';
import { findLesson, requestFor } from '../../lessons/kit/choose.ts';
import { dataOf } from '../../lessons/kit/lesson-data.ts';
import type { Lesson } from '../../lessons/kit/lesson.ts';
import { runOfPick } from '../../lessons/kit/source/finished/picked-run.ts';
import { takeWords } from '../../lessons/kit/source/finished/take.ts';
import { findBeat } from '../../lessons/kit/story/beat-ids.ts';
import type { Story } from '../../lessons/kit/story/story.ts';
import { besideOf, parseAddress, type RunAddress } from '../../web/address/address.ts';
import { earlierTryIn, linkToEarlierTry } from '../../web/pages/lesson/earlier-try.ts';
import { parsePick } from '../../web/player/pick-link.ts';
import { linkToTake } from '../../web/player/take-link.ts';
import { releases } from './release.ts';

function storyOnSite(id: string): Story {
  const page = readFileSync(new URL(`../../dist/site/${id}.html`, import.meta.url), 'utf8');
  return JSON.parse(/id="story">(.*?)<\/script>/s.exec(page)![1]!) as Story;
}

const lessonData = lessons.map(dataOf);

function runIn(link: string): RunAddress {
  const address = parseAddress(link.slice(link.indexOf('#')), lessonData);
  if (address.page !== 'lesson') throw new Error(`${link} opens ${JSON.stringify(address)}`);
  return address.run;
}

/** @returns the runs that today's site plays for the fragment of a lesson's address. */
function runsOpened(lesson: Lesson, hash: string): RunAddress[] {
  const story = storyOnSite(lesson.id);
  const earlier = earlierTryIn(story, hash);
  if (earlier) {
    const run = runIn(linkToEarlierTry(lesson.id, earlier, takeWords(lesson, earlier.script, earlier.pick)));
    return [run, besideOf(run)].filter((shown) => shown !== null);
  }
  const [id = '', query = ''] = hash.slice(1).split('?');
  const beat = findBeat(story.beats, id)!;
  const played = beat.kind === 'end' ? beat.runs : [beat].filter((staged) => 'script' in staged);
  return played.flatMap(({ script }) => {
    const pick = parsePick(script, query);
    return pick ? [runIn(linkToTake(lesson.id, runOfPick(lesson, script, pick), 0, id))] : [];
  });
}

/** A lesson may gain knobs, so they are compared by name. */
function namesOf(run: RunAddress) {
  const request = requestFor(run);
  return { ...request, knobs: Object.fromEntries(request.knobs) };
}

describe.each(releases.filter((release) => release.has('pick-runs.json')))('$name', (release) => {
  const stored = Object.entries(release.json('pick-runs.json') as Record<string, unknown[]>);

  test.each(stored)('%s opens its runs (else: see lessons/README.md)', (link, runs) => {
    const [id = '', hash = ''] = link.split('.html');
    expect(runsOpened(findLesson(lessons, id), hash).map(namesOf)).toMatchObject(runs);
  });
});

test.each(['#6', '#6?', '#6?utm=x', '#attack?option=corrected'])('clocks.html%s stays in the story', (hash) => {
  expect(earlierTryIn(storyOnSite('clocks'), hash)).toBeUndefined();
});
