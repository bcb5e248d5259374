import { expect, test } from 'vitest';
import { runOf } from '../../kit/fixtures/means.ts';
import { storyTexts } from '../../kit/fixtures/story-texts.ts';
import { storyStage } from '../../kit/story-stage.ts';
import lesson from '../lesson.ts';
import { stepsOf } from '../../../core/analysis/facts/steps.ts';
import { crampedTexts, pictureProblems, stageSizes } from '../../../core/pictures/fixtures/picture-problems.ts';
import { dataOf } from '../../../core/pictures/fixtures/drawing-data.ts';
import { isSkipping } from './bypass.ts';
import { freshnessAt, isAnsweringLate } from './data.ts';

function staged(variant: string, knobs = {}) {
  const trace = runOf(lesson, variant, lesson.seed, knobs);
  const calls = stepsOf(trace, 'cache').filter(({ event }) => event.type === 'call');
  const quoted = (name: string) => lesson.story.numbers[name]!(trace, undefined);
  return { calls, quoted, stage: storyStage(lesson, trace, { speed: 4 }) };
}

/** Just before Redis is back. */
const proofMs = 24_999;

test.each(['local', 'local-stored', 'local-shared', 'local-both', 'local-skip'])(
  'in %s, a tile is filled exactly when its price is a hit',
  (variant) => {
    const { calls, stage } = staged(variant, { products: 150 });
    const tiers = dataOf('cache-tiers', stage);
    const areFilled = calls.map(({ atMs, event }) => {
      const index = Number(String(event['key']).replace('key-', '')) - 1;
      return freshnessAt(tiers, atMs)[index]! > 0;
    });
    expect(new Set(areFilled).size).toBe(2);
    expect(areFilled).toEqual(calls.map(({ effects }) => effects[0]?.type === 'settled'));
  },
);

test('Redis is drawn as skipped exactly when a miss goes straight to the database', () => {
  const { calls, stage } = staged('local-skip');
  const misses = calls.filter(({ effects }) => effects[0]!.type === 'call');
  const skips = misses.map(({ effects }) => effects[0]!['to'] === 'database');
  expect(new Set(skips).size).toBe(2);
  expect(misses.map((miss) => isSkipping(stage, miss))).toEqual(skips);
});

test('its counts are those that the story quotes', () => {
  for (const oldMs of [1000, 3000, 10_000]) {
    const calm = staged('local', { hangMs: 0, oldMs });
    expect(storyTexts(calm.stage, 8000)).toContain(`${calm.quoted('misses')}/s miss`);
  }
  const broken = staged('local');
  expect(storyTexts(broken.stage, proofMs)).toContain(`${broken.quoted('backlog')} queued`);
  const limited = staged('local-limited');
  expect(storyTexts(limited.stage, proofMs)).toContain(`${limited.quoted('refused')} refused`);
  const fixed = staged('local-both');
  expect(storyTexts(fixed.stage, proofMs)).toContain(`${fixed.quoted('asked')} in time`);
});

test.each([2, 9, 12, 16, 20])('an empty cache passes on all %i customers a second', (perSecond) => {
  const rates = storyTexts(staged('local', { perSecond }).stage, proofMs).filter((text) => /^\d+\/s$/.test(text));
  expect(rates).toEqual([`${perSecond}/s`, `${perSecond}/s`]);
});

test('the two proof frames show the cause and its cure', () => {
  expect(storyTexts(staged('local').stage, proofMs)).toEqual(expect.arrayContaining(['Empty', 'not cached']));
  expect(storyTexts(staged('local-both').stage, proofMs)).toEqual(expect.arrayContaining(['cached', 'keeps up']));
});

test('a database isn’t said to keep up while its limit refuses customers', () => {
  const texts = storyTexts(staged('local-both', { products: 150, databaseMs: 250, atOnce: 3 }).stage, proofMs);
  expect(texts).toContain('at the limit');
  expect(texts).not.toContain('keeps up');
});

test('answers are drawn as late only once the line is long', () => {
  const tiers = dataOf('cache-tiers', staged('local').stage);
  expect([0, 6000, proofMs].map((atMs) => isAnsweringLate(tiers, atMs))).toEqual([false, false, true]);
});

test('the waiting customers, the limit and the bars have labels', () => {
  expect(storyTexts(staged('local').stage, proofMs)).toContainEqual(expect.stringMatching(/^\d+ waiting$/));
  expect(storyTexts(staged('local-both').stage, proofMs)).toContain('7 at once');
  expect(storyTexts(staged('local-skip').stage, proofMs)).toContainEqual(expect.stringMatching(/lookups$/));
});

test('a shop without a local cache keeps its plain boxes', () => {
  expect(staged('as-written').stage.drawing).toBeUndefined();
});

test.each(['local', 'local-both', 'local-skip'])('no text of %s lies on another, or is cut off', (variant) => {
  const { stage } = staged(variant, { products: 150 });
  const some = { ...stage, steps: stage.steps.filter((_, index) => index % 25 === 0) };
  expect(pictureProblems(some)).toEqual([]);
  for (const size of Object.values(stageSizes)) expect(crampedTexts(some, size).slice(0, 3)).toEqual([]);
});
