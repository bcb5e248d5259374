import { assert, expect, test } from 'vitest';
import { runOf } from '../../../../lessons/kit/fixtures/means.ts';
import { storyTexts } from '../../../../lessons/kit/fixtures/story-texts.ts';
import type { Lesson } from '../../../../lessons/kit/lesson.ts';
import { storyStage } from '../../../../lessons/kit/story-stage.ts';
import lease from '../../../../lessons/lease/lesson.ts';
import whichLock from '../../../../lessons/which-lock/lesson.ts';
import { dataOf } from '../../fixtures/drawing-data.ts';
import { pacingOf } from '../../stage/paint/pacing.ts';
import { pictureOf } from '../../stage/paint/picture.ts';
import { planStage } from '../../stage/paint/plan.ts';
import painter from './paint.ts';
import type { LockBoard } from './data.ts';

function boardOf(lesson: Lesson, variant: string): LockBoard {
  return dataOf('lock-board', storyStage(lesson, runOf(lesson, variant), { speed: 2 }));
}

test.each([
  ['as-written', true],
  ['corrected', false],
])('%s: a write does harm only if Ana’s count outlasts the server’s', (variant, isLate) => {
  const board = boardOf(lease, variant);
  assert(board.is === 'terms');
  expect(board.counted[0]!.toMs > board.granted[0]!.toMs).toBe(isLate);
  expect(board.writes.some(({ fate }) => fate === 'harmful')).toBe(isLate);
});

test.each([
  [
    'as-written',
    ['grant takes 2 s', 'renewal lost', '10 s from the answer', 'stops 2 s late', 'erased', 'left for Bo'],
  ],
  ['corrected', ['grant takes 2 s', 'waiting', '9.8 s from the request', 'stops 0.2 s early']],
])('%s: the story’s picture keeps the delay, and what it does to Ana’s count', (id, labels) => {
  const stage = storyStage(lease, runOf(lease, id), { speed: 2 });
  expect(storyTexts(stage, 12_000)).toEqual(expect.arrayContaining(labels));
});

test.each([
  ['frozen', ['frozen for 6 s', 'wakes and saves', 'notices too late', 'erased']],
  ['frozen-check', ['check: valid']],
  ['fenced', ['token 1', 'token 1: refused', 'token 2']],
])('%s: the picture shows the freeze, and what it does to Ana’s write', (id, labels) => {
  const stage = storyStage(lease, runOf(lease, id, 7, { lateMs: 400, workMs: 2300 }), { speed: 2 });
  expect(storyTexts(stage, 14_000)).toEqual(expect.arrayContaining(labels));
});

test.each([
  ['plain-lock', 16, 8],
  ['plain-lease', 2, 1],
])('%s: the board has %i rounds, of which %i grant the lock', (variant, rounds, holdings) => {
  const board = boardOf(lease, variant);
  assert(board.is === 'rounds');
  expect([board.rounds.length, board.granted.length, board.counted.length]).toEqual([rounds, holdings, holdings]);
  expect(board.waits).toHaveLength(2 * holdings);
  expect(board.writes).toHaveLength(8);
});

test.each([
  ['redis', 'clock', 'expired'],
  ['postgres', 'connection', 'released'],
])('%s: a frozen holder’s lock depends on a %s, and ends as %s', (variant, watches, why) => {
  expect(boardOf(whichLock, variant)).toMatchObject({
    absences: [{ how: 'frozen' }],
    rows: [{ watches, end: { why } }],
  });
});

test.each([
  ['as-written', 11_600, ['0.6 s', '2 s late', 'Ana’s old report erased Bo’s']],
  ['fenced', 14_000, ['token 1', 'Bo’s report stays: token 1 < 2']],
])('%s: a phone shows what the late save does to the report, in few labels', (id, atMs, labels) => {
  const stage = storyStage(lease, runOf(lease, id, 7, { workMs: 2300 }), { speed: 2 });
  const plan = planStage(stage, { width: 370, height: 400 }, { code: false, painter });
  const pacing = pacingOf(stage, 2);
  const { shapes } = pictureOf(stage, plan, pacing.positionAt(pacing.screenMsAt({ atMs })));
  const texts = shapes.flatMap((shape) => (shape.is === 'text' && shape.text.length > 1 ? [shape.text] : []));
  expect(texts).toEqual(expect.arrayContaining(labels));
  expect(texts.length).toBeLessThanOrEqual(13);
});

test('a stage that goes step by step has no board', () => {
  expect(storyStage(lease, runOf(lease, 'as-written')).drawing).toBeUndefined();
});
