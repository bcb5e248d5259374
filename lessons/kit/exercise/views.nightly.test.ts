import { describe, expect, test } from 'vitest';
import { shapesOf } from '../../../core/pictures/timeline/layout.ts';
import { pictureOf } from '../../../core/pictures/stage/paint/picture.ts';
import { planStage } from '../../../core/pictures/stage/paint/plan.ts';
import { harmProblems } from '../../../core/pictures/fixtures/harm-problems.ts';
import { sampleOf } from '../../../e2e/suite/sampled.ts';
import { exercises } from '../../exercises.ts';
import { firstAttack } from '../fixtures/first-attack.ts';
import { exerciseHarms } from './harm.ts';
import { exerciseStage } from './stage.ts';
import { exerciseFigure } from './views.ts';

const phone = { width: 340, height: 400 };

describe.each(sampleOf(exercises, 3))('$id', (exercise) => {
  const sources = [
    { label: 'the start', source: exercise.start },
    ...exercise.edits,
    { label: 'no code', source: { code: '' } },
  ];

  test.each(sources)('$label shows harm only if it fails, and can be stepped both ways', async ({ source }) => {
    const run = await firstAttack(exercise, source);
    const [figure, stage] = [exerciseFigure(exercise, run), exerciseStage(exercise, run)];
    expect(stage.steps.some(({ isHarm }) => isHarm)).toBe(run.failure !== undefined);
    expect(harmProblems(exerciseHarms(run), stage, figure)).toEqual([]);
    expect(shapesOf(figure, phone)).not.toEqual([]);
    expect(stage.steps.at(-1)!.text).toContain(run.failure?.text ?? 'In the end');
    expect(stage.steps.filter(({ text }) => !/^\S.*\.$/.test(text) || /undefined|NaN/.test(text))).toEqual([]);
    const plan = planStage(stage, phone);
    const draw = (step: number) => JSON.stringify(pictureOf(stage, plan, { step }));
    const steps = [...stage.steps.keys()];
    expect(steps.map(draw)).toEqual(steps.toReversed().map(draw).reverse());
  });
});
