/** What the stage shows when a deploy starts a second process beside a live one. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { meansFor } from '../kit/fixtures/means.ts';
import { storyTexts } from '../kit/fixtures/story-texts.ts';
import { takeOf } from '../kit/source/finished/take.ts';
import { storyOf } from '../kit/story/story-of.ts';
import type { StagedBeat } from '../kit/story/story.ts';
import lesson from './lesson.ts';

const means = meansFor(lesson);
const { beats } = storyOf(lesson, readFileSync(new URL('story.md', import.meta.url), 'utf8'), means);
const { script } = beats.find(({ id }) => id === 'deploy') as StagedBeat;

test.each([
  ['overlap-replacing', 5000, 'not started'],
  ['overlap-replacing', 8000, 'NodeExists'],
  ['overlap-replacing', 15_000, 'dead Ana'],
  ['overlap-replacing', 22_000, 'can’t find Ana'],
  ['overlap-waiting', 15_000, 'find Ana'],
  ['overlap-waiting', 22_000, 'no znode'],
])('with %s, the stage at %i ms says “%s”', (option, atMs, words) => {
  const { stage } = takeOf(lesson, script, { option }, means.simulate);
  expect(storyTexts(stage, atMs).join(' ')).toContain(words);
});
