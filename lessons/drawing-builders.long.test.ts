import { globSync } from 'tinyglobby';
import { describe, expect, test } from 'vitest';
import clocks from './clocks/lesson.ts';
import { lessons } from './index.ts';
import { runOf } from './kit/fixtures/means.ts';
import { storyStageWith } from './kit/stage.ts';
import { storyStage } from './kit/story-stage.ts';
import { pictureProblems, stageSizes } from '../core/pictures/fixtures/picture-problems.ts';
import { planStage } from '../core/pictures/stage/paint/plan.ts';
import { builderOf, builders } from './drawing-builders.ts';

test('a drawing is in core if several lessons use it, and otherwise in the folder of its lesson', () => {
  const expected = Object.keys(builders).map((name) => {
    const users = lessons.filter(({ scene }) => scene?.drawing?.name === name);
    return users.length === 1 ? `${users[0]!.id}/drawing/build.ts` : `../core/pictures/drawings/${name}/build.ts`;
  });
  const found = globSync(['*/drawing/build.ts', '../core/pictures/drawings/*/build.ts'], { cwd: import.meta.dirname });
  expect(found.sort()).toEqual(expected.sort());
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
