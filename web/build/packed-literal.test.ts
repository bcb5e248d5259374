import { runInNewContext } from 'node:vm';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { choicesOf, draw, play } from '../../lessons/kit/run.ts';
import lesson from '../../lessons/timing-not-load/lesson.ts';
import type { Story } from '../../lessons/kit/story/story.ts';
import { parseStory, packStory } from '../pages/story/story-data.ts';
import { deflateJson } from './deflate.ts';
import { packedLiteral } from './packed-literal.ts';

const figure = draw(lesson, play(lesson, choicesOf(lesson, lesson.variants[0]!)));

function evaluated(data: unknown): string {
  return JSON.stringify(runInNewContext(`(${packedLiteral(data)})`));
}

test('a crowd’s figure comes back unchanged, from less than two thirds of the bytes', () => {
  expect(evaluated(figure)).toBe(JSON.stringify(figure));
  expect(gzipSync(packedLiteral(figure)).length).toBeLessThan((gzipSync(JSON.stringify(figure)).length * 2) / 3);
});

test('fractions, zeros, missing fields and nested values come back unchanged', () => {
  const odd = [{ at: 0.1 }, { at: 0 }, { at: -7, to: null }, { to: Infinity }, { at: 3, in: [{ at: 0 }] }, {}];
  const data = { list: Array.from({ length: 20 }, () => odd).flat(), none: undefined, mixed: [1, 'a', null] };
  expect(evaluated(data)).toBe(JSON.stringify(data));
});

test('a story’s page packs the figure too, and reads it back', () => {
  const story = { beats: [{ figures: [{ figure }] }] } as unknown as Story;
  const json = JSON.stringify(packStory(story));
  expect(parseStory(deflateJson(packStory(story)))).toEqual(story);
  expect(json.length).toBeLessThan(JSON.stringify(figure).length / 2);
});
