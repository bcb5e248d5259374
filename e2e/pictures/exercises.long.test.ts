import { test } from 'vitest';
import { exercises } from '../../lessons/exercises.ts';
import { lessons } from '../../lessons/index.ts';
import { lessonIdOf } from '../../lessons/kit/exercise/setting.ts';
import { exerciseTake } from '../../lessons/kit/exercise/take.ts';
import { firstAttack } from '../../lessons/kit/fixtures/first-attack.ts';
import { storyScene } from '../../lessons/kit/stage.ts';
import { sampleOf } from '../suite/sampled.ts';
import { expectPinnedHashes, type PictureSeries } from './pin.ts';
import { playedPictures } from './stage-pictures.ts';

test.each(sampleOf(exercises, 3).map((exercise) => [exercise.id, exercise] as const))(
  'exercise %s looks as pinned',
  async (id, exercise) => {
    const scene = storyScene(lessons.find((lesson) => lesson.id === lessonIdOf(id))!);
    const series: PictureSeries[] = [];
    for (const { label, source } of [{ label: 'The starting code', source: exercise.start }, ...exercise.edits]) {
      const run = await firstAttack(exercise, source);
      series.push([label, playedPictures(exerciseTake(exercise, run, scene, undefined))]);
    }
    await expectPinnedHashes(`exercises/${id}`, series);
  },
);
