/** What a lesson's page on today's built site carries, and what it makes of its address. */
import { readFileSync } from 'node:fs';
import type { Lesson } from '../../lessons/kit/lesson.ts';
import { runOfPick } from '../../lessons/kit/source/finished/picked-run.ts';
import { takeWords } from '../../lessons/kit/source/finished/take.ts';
import { findBeat } from '../../lessons/kit/story/beat-ids.ts';
import { placeAt, type ColumnStory } from '../../web/pages/lesson/column-story.ts';
import { earlierTryIn, linkToEarlierTry } from '../../web/pages/lesson/earlier-try.ts';
import { parsePick } from '../../web/player/pick-link.ts';
import { linkToTake } from '../../web/player/take-link.ts';

export function storyOnSite(id: string): ColumnStory {
  const page = readFileSync(new URL(`../../dist/site/${id}.html`, import.meta.url), 'utf8');
  return JSON.parse(/id="story">(.*?)<\/script>/s.exec(page)![1]!) as ColumnStory;
}

/** @returns the link to Explore of each run that the page plays for this fragment. An ending plays two. */
export function runLinksAt(lesson: Lesson, hash: string): string[] {
  const story = storyOnSite(lesson.id);
  const earlier = earlierTryIn(story, hash);
  if (earlier) return [linkToEarlierTry(lesson.id, earlier, takeWords(lesson, earlier.script, earlier.pick))];
  const { id, query } = placeAt(story, hash)!;
  const beat = findBeat(story.beats, id)!;
  const played = beat.kind === 'end' ? beat.runs : [beat].filter((staged) => 'script' in staged);
  return played.flatMap(({ script }) => {
    const pick = parsePick(script, query);
    return pick ? [linkToTake(lesson.id, runOfPick(lesson, script, pick), 0, id)] : [];
  });
}
