import { expect, test } from 'vitest';
import buildALock from '../../../../lessons/build-a-lock/lesson.ts';
import { storyTexts } from '../../../../lessons/kit/fixtures/story-texts.ts';
import type { Lesson } from '../../../../lessons/kit/lesson.ts';
import { simulatorOf } from '../../../../lessons/kit/source/finished/picked-run.ts';
import { storyStage } from '../../../../lessons/kit/story-stage.ts';
import lockRecipe from '../../../../lessons/lock-recipe/lesson.ts';
import orphanLock from '../../../../lessons/orphan-lock/lesson.ts';
import runsTwice from '../../../../lessons/runs-twice/lesson.ts';
import { stepsInto } from '../../../analysis/facts/steps.ts';
import { describeStage } from '../../stage/paint/describe.ts';
import { planStage } from '../../stage/paint/plan.ts';
import { boxesOfKind } from '../../stage/paint/scene.ts';
import { instantAt, valueAt } from '../../stage/track.ts';
import type { Knobs } from '../../../trace/record.ts';
import { dataOf } from '../../fixtures/drawing-data.ts';
import painter from './paint.ts';

const size = { width: 680, height: 384 };

function stageOf(lesson: Lesson, variant: string, knobs: Knobs = {}) {
  return storyStage(lesson, simulatorOf(lesson)(variant, knobs), { speed: 2 });
}

test.each([
  [orphanLock, 'as-written', 24_000, ['delete lost', 'gave up waiting', 'left behind, and first', 'waiting 15 s']],
  [orphanLock, 'corrected', 15_000, ['delete lost', 'delete, sent again', 'first in line']],
  [lockRecipe, 'as-written', 11_000, ['#1 is gone', 'went in out of turn', 'read 10', 'wrote 9', '9, not 8']],
  [lockRecipe, 'corrected', 9000, ['#1 is gone', 'checks: #0 ahead', 'watches #0']],
  [runsTwice, 'crash-before-note', 17_000, ['no note', 'gone with its session', '2 bills']],
  [runsTwice, 'keyed', 6000, ['timer fired', 'Ana: key 03-01/1', 'Bo: same key']],
  [buildALock, 'as-written', 11_000, ['persistent', 'outlives its owner', '/job is taken ×20']],
  [buildALock, 'watching', 7000, ['/job is gone', 'created /job']],
])('the cause is still on the stage long after it happened (%#)', (lesson, variant, atMs, texts) => {
  expect(storyTexts(stageOf(lesson, variant), atMs)).toEqual(expect.arrayContaining(texts));
});

test('a wire keeps only its latest message, and the one before', () => {
  const texts = storyTexts(stageOf(buildALock, 'watching'), 7000).filter((text) => /^\/job is|^created/.test(text));
  expect(texts).toEqual(['/job is gone', 'created /job']);
});

test('a ticket has the name that the printed code creates', () => {
  const stage = stageOf(buildALock, 'line');
  const code = boxesOfKind(stage, 'card')[0]!.listing.lines.map(({ text }) => text);
  for (const { detail } of dataOf('tickets', stage).tickets) expect(code.join()).toContain(detail.slice(0, -10));
});

test('a znode whose reply is lost is an orphan until its owner finds it', () => {
  const { decisions } = orphanLock.story.timedFaults['reply']!.apply({ fromMs: 1000, forMs: 0 });
  const stage = storyStage(orphanLock, simulatorOf(orphanLock)('as-written', { cutForMs: 0 }, decisions), { speed: 1 });
  const { status } = dataOf('tickets', stage).tickets[1]!;
  expect(status.map(([, , { text }]) => text).slice(0, 2)).toEqual(['an orphan, for now', 'waiting']);
});

test.each([3, 20])('ZooKeeper is to the left of %i workers, as in the other lock lessons', (workers) => {
  const stage = stageOf(buildALock, 'herd', { workers });
  const { frames } = planStage(stage, size, { code: false, painter: stage.drawing && painter });
  expect(frames.get('zookeeper')!.x).toBe(Math.min(...[...frames.values()].map(({ x }) => x)));
});

test('an orphan is never green', () => {
  const orphan = dataOf('tickets', stageOf(orphanLock, 'as-written')).tickets.find(({ owner }) => owner === 'bo')!;
  expect(orphan.status.map(([, , { tone }]) => tone)).toEqual(['waits', 'waits', 'harm']);
});

test('a race for one znode and a line have the same frames, and a crowd has no tickets', () => {
  const framesOf = (variant: string) =>
    planStage(stageOf(buildALock, variant, { workers: 3 }), size, { code: false, painter }).frames;
  expect(framesOf('next-in-line')).toEqual(framesOf('as-written'));
  expect(stageOf(buildALock, 'herd', { workers: 5 }).drawing).toBeUndefined();
});

test.each([
  ['herd', 7],
  ['next-in-line', 1],
])('%s: a crowd shows that a release wakes %i of its seven waiters', (variant, woken) => {
  const [release] = stepsInto(simulatorOf(buildALock)(variant, { workers: 8 }), 'lock', 'releasing');
  const [crowd] = boxesOfKind(stageOf(buildALock, variant, { workers: 8 }), 'crowd');
  const instants = Array.from({ length: 100 }, (_, afterMs) => instantAt(release!.atMs + afterMs));
  const waiters = crowd!.places.filter((place) => valueAt(place, release!)!.tone === 'waits');
  expect(waiters.filter((place) => instants.some((now) => valueAt(place, now)!.tone === 'calls'))).toHaveLength(woken);
});

test('a znode beside the code has its ticket’s number, and says what it is to its card', () => {
  const cleo = boxesOfKind(stageOf(lockRecipe, 'as-written'), 'card').find(({ id }) => id === 'cleo')!;
  const values = cleo.values.flatMap((value) => valueAt(value, instantAt(3500))?.text ?? []);
  expect(values).toEqual(['is #2', 'watches #1']);
});

test.each([
  ['has fired', lockRecipe, 5000, 'watches #1'],
  ['its owner has abandoned', orphanLock, 20_000, 'Bo watches'],
])('the stage no longer names a watch that %s', (_, lesson, laterMs, words) => {
  const stage = stageOf(lesson, 'as-written');
  expect(describeStage(stage, instantAt(3500), painter).join()).toContain(words);
  expect(describeStage(stage, instantAt(laterMs), painter).join()).not.toContain(words);
});
