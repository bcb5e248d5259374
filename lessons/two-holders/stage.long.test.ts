import { describe, expect, test } from 'vitest';
import { pictureOf } from '../../core/pictures/stage/paint/picture.ts';
import { planStage } from '../../core/pictures/stage/paint/plan.ts';
import { boxesOfKind } from '../../core/pictures/stage/paint/scene.ts';
import type { PartOf } from '../../core/pictures/stage/stage.ts';
import { instantAt, valueAt } from '../../core/pictures/stage/track.ts';
import { stageInLesson } from '../kit/exercise/stage.ts';
import { exerciseFigure } from '../kit/exercise/views.ts';
import { firstAttack } from '../kit/fixtures/first-attack.ts';
import { runOf } from '../kit/fixtures/means.ts';
import { storyStage } from '../kit/story-stage.ts';
import painter from './drawing/paint.ts';
import { twoHoldersExercise as exercise } from './exercise.ts';
import lesson from './lesson.ts';

const stageOf = (variant: string) => storyStage(lesson, runOf(lesson, variant), { speed: 3 });
const broken = stageOf('as-written');
const fixed = stageOf('corrected');

describe.each([
  { width: 780, height: 470 },
  { width: 370, height: 380 },
  { width: 336, height: 200 },
])('at $width by $height', (size) => {
  const wordsAt = (atMs: number, stage = broken) =>
    pictureOf(stage, planStage(stage, size, { code: false, painter }), { atMs }).shapes.flatMap((shape) =>
      shape.is === 'text' && shape.text.length > 1 ? shape.text : [],
    );

  test('Ana’s query finishes while she is frozen', () => {
    expect(wordsAt(4000)).not.toContain('counted 1,274');
    expect(wordsAt(6000)).toEqual(expect.arrayContaining(['frozen', 'counted 1,274']));
  });

  test('the dashboard goes down as in the story’s opening', () => {
    const shownAt = (atMs: number) => /Orders today (\S+)/.exec(wordsAt(atMs).join(' '))![1];
    expect([1000, 17_000, 22_050].map(shownAt)).toEqual(['1,250', '1,310', '1,274']);
    expect(wordsAt(22_050).length).toBeLessThanOrEqual(10);
  });

  test('an old token bounces off', () => {
    expect(wordsAt(22_005, fixed)).not.toContain('refused');
    expect(wordsAt(22_050, fixed).join(' ')).toMatch(/Orders today 1,310 seen token 2 1,274 token 1 refused/);
  });
});

test('a reader’s own call of work() fills the query’s bar', async () => {
  const run = await firstAttack(exercise, exercise.start);
  const [ana] = boxesOfKind(stageInLesson(exercise, run, exerciseFigure(exercise, run), lesson.scene!), 'card');
  const { work } = ana.parts[0] as PartOf<'heartbeats'>;
  const { fromMs, toMs } = valueAt(work, instantAt(2000))!;
  expect(toMs - fromMs).toBeCloseTo(4500);
});
