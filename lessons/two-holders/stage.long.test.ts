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
import { twoHoldersExercise as exercise } from './exercise.ts';
import lesson from './lesson.ts';

const stageOf = (variant: string) => storyStage(lesson, runOf(lesson, variant), { speed: 3 });
const broken = stageOf('as-written');
const fixed = stageOf('corrected');

describe.each([
  { width: 680, height: 380 },
  { width: 336, height: 226 },
])('at a width of $width', (size) => {
  const plan = planStage(broken, size, { code: false });
  const wordsAt = (atMs: number, stage = broken) =>
    pictureOf(stage, plan, { atMs })
      .shapes.flatMap((shape) => (shape.is === 'text' ? shape.text : []))
      .join(' ');

  test('cause, culprit and victim stand from left to right', () => {
    const order = [...plan.frames].sort(([, a], [, b]) => a.x - b.x).map(([id]) => id);
    expect(order).toEqual(['zookeeper', 'ana', 'bo', 'resource']);
  });

  test('Ana’s query finishes while she is frozen', () => {
    expect(wordsAt(4000)).not.toMatch(/result waiting|ready/);
    expect(wordsAt(6000)).toMatch(/result waiting|ready/);
  });

  test('the late write is shown with its cause, and with what it erased', () => {
    expect(wordsAt(22_050)).toMatch(/expired.*Bo’s numbers.*erased.*Ana’s old numbers.*frozen (for )?20 s.*is done/);
  });

  test('a token’s refusal erases nothing', () => {
    expect(wordsAt(22_050, fixed)).toContain('1 < 2: refused');
    expect(wordsAt(22_050, fixed)).not.toContain('erased');
  });
});

test('a reader’s own call of work() fills the query’s bar', async () => {
  const run = await firstAttack(exercise, exercise.start);
  const [ana] = boxesOfKind(stageInLesson(exercise, run, exerciseFigure(exercise, run), lesson.scene!), 'card');
  const { work } = ana.parts[0] as PartOf<'heartbeats'>;
  const { fromMs, toMs } = valueAt(work, instantAt(2000))!;
  expect(toMs - fromMs).toBeCloseTo(4500);
});
