import { globSync } from 'tinyglobby';
import { describe, expect, test } from 'vitest';
import clocks from '../../../lessons/clocks/lesson.ts';
import { lessons } from '../../../lessons/index.ts';
import { runOf } from '../../../lessons/kit/fixtures/means.ts';
import { storyStageWith } from '../../../lessons/kit/stage.ts';
import { storyStage } from '../../../lessons/kit/story-stage.ts';
import { pictureProblems, stageSizes } from '../fixtures/picture-problems.ts';
import { planStage } from '../stage/paint/plan.ts';
import { builderOf, builders } from './builders.ts';

test('every drawing has a row under its folder’s name, by which pages load it', () => {
  const folders = globSync('*/build.ts', { cwd: import.meta.dirname }).map((file) => file.split('/')[0]!);
  expect(Object.keys(builders).sort()).toEqual(folders.sort());
});

test('an unknown name is refused with the known ones', () => {
  expect(() => builderOf({ drawing: { name: 'leger' } })).toThrow(/^Unknown drawing "leger".*ledger/);
});

const unrelatedRun = runOf(clocks, 'as-written');

describe.each(lessons.filter(({ scene }) => scene?.drawing))('the drawing of $id', (lesson) => {
  const drawing = lesson.scene!.drawing!;

  test('is plain data, which can’t be laid out without its painter', () => {
    const stageOf = (variant: string) => storyStage(lesson, runOf(lesson, variant), { speed: 2 });
    const stage = structuredClone(stageOf(lesson.variants.find(({ id }) => stageOf(id).drawing)!.id));
    expect(() => planStage(stage, stageSizes.desktop)).toThrow(`needs the painter of "${drawing.name}"`);
  });

  test('either draws an unrelated run, or leaves it its plain boxes', () => {
    const stage = storyStage({ ...clocks, scene: { ...clocks.scene, drawing } }, unrelatedRun, { speed: 2 });
    if (stage.drawing) expect(pictureProblems(stage)).toEqual([]);
    else expect(stage).toEqual(storyStageWith(undefined, clocks, unrelatedRun, { speed: 2 }));
  });
});
