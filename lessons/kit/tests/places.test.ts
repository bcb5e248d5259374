import { expect, test } from 'vitest';
import { planStage } from '../../../core/frame/stage/plan.ts';
import lesson from '../../idempotency/lesson.ts';
import { runOf } from '../fixtures/means.ts';
import { storyStage } from '../stage.ts';

function framesOnPhone(variant: string, speed?: number) {
  const stage = storyStage(lesson, runOf(lesson, variant), { speed });
  return planStage(stage, { width: 336, height: 250 }, { code: false }).frames;
}

test('a remedy that gives a service a check moves no box', () => {
  expect(framesOnPhone('corrected')).toEqual(framesOnPhone('as-written'));
});

test('three cards keep their places, whether a run plays by steps or continuously', () => {
  expect(framesOnPhone('as-written', 2)).toEqual(framesOnPhone('as-written'));
});
