import { expect, test } from 'vitest';
import { painterOf } from '../../drawing-painters.ts';
import { planStage } from '../../../core/pictures/stage/paint/plan.ts';
import idempotency from '../../idempotency/lesson.ts';
import lockRecipe from '../../lock-recipe/lesson.ts';
import { runOf } from '../fixtures/means.ts';
import type { Lesson } from '../lesson.ts';
import { storyStage } from '../story-stage.ts';

function framesOnPhone(lesson: Lesson, variant: string, speed?: number) {
  const stage = storyStage(lesson, runOf(lesson, variant), { speed });
  return planStage(stage, { width: 336, height: 250 }, { code: false, painter: painterOf(stage) }).frames;
}

test('a remedy that gives a service a check moves no box', () => {
  expect(framesOnPhone(idempotency, 'corrected', 2)).toEqual(framesOnPhone(idempotency, 'as-written', 2));
});

test('three cards keep their places, whether a run plays by steps or continuously', () => {
  expect(framesOnPhone(lockRecipe, 'as-written', 2)).toEqual(framesOnPhone(lockRecipe, 'as-written'));
});
