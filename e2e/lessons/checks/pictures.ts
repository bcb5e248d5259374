import { expect } from 'vitest';
import { svgFile } from '../../../core/pictures/shapes/in-page.ts';
import { drawEnding } from '../../../core/node/views/ending.ts';
import { readRecording } from '../../../lessons/kit/fixtures/ending-recordings.ts';
import { lessonFile } from '../../../lessons/kit/fixtures/lesson-files.ts';
import type { LessonRuns } from '../../../lessons/kit/fixtures/shared-runs.ts';
import type { Lesson } from '../../../lessons/kit/lesson.ts';
import type { StorySimulator } from '../../../lessons/kit/source/finished/picked-run.ts';
import { recordedTake } from '../../../lessons/kit/source/finished/recorded-take.ts';
import { type Take, takeOf } from '../../../lessons/kit/source/finished/take.ts';
import type { Beat, EndRun } from '../../../lessons/kit/story/story.ts';
import { storyMoves } from '../../../web/build/charts/story-moves.ts';
import { expectPinnedHashes, expectPinnedSvg, type PictureSeries } from '../../pictures/pin.ts';
import { desktop, playedPictures, positionOf, stagePicture } from '../../pictures/stage-pictures.ts';
import { stateNamesIn } from '../../pictures/state-names.ts';
import { type BeatTake, chartProblems, stageProblems } from '../../pictures/story-problems.ts';

/** A stop dims whatever it doesn't point at. */
function stopPictures({ stage, stops }: Take) {
  return stops.map((stop) => stagePicture(stage, desktop, positionOf(stage, stop), { look: stop.look }));
}

function* beatTakes(lesson: Lesson, beats: readonly Beat[], simulate: StorySimulator): Generator<BeatTake> {
  for (const beat of beats.filter((beat) => 'script' in beat)) {
    const { script } = beat;
    for (const option of new Set([script.shown.option, ...script.options.map(({ id }) => id)]))
      yield { beat, option, take: takeOf(lesson, script, { ...script.shown, option }, simulate) };
  }
}

function beatSeries({ beat, option, take }: BeatTake): PictureSeries {
  return [`beat ${beat.id} ${option ?? 'as shown'}`, [...playedPictures(take), ...stopPictures(take)]];
}

function* recordedSeries(lesson: Lesson, runs: EndRun[]): Generator<PictureSeries> {
  for (const { script } of runs) {
    const recording = readRecording(lesson, script.variant);
    if (recording) yield [`recorded ${script.variant}`, playedPictures(recordedTake(lesson, recording, script).take)];
  }
}

function endingSeries(lesson: Lesson, simulate: StorySimulator): PictureSeries {
  const { title, drawings } = drawEnding(lesson, lessonFile(lesson, 'story.md'), simulate);
  const files = Object.values(drawings).map((drawing) => svgFile(drawing, { title }));
  return ['embedded ending', files.map((file) => ({ content: file, svg: () => file }))];
}

export async function expectPinnedStory({ lesson, simulate, beats: compiled }: LessonRuns): Promise<void> {
  const { id } = lesson;
  const beats = compiled();
  const takes = [...beatTakes(lesson, beats, simulate)];
  expect.soft(takes.flatMap(stageProblems)).toEqual([]);
  expect.soft(chartProblems(lesson, takes, storyMoves(lesson, beats, simulate))).toEqual([]);
  const series = takes.map(beatSeries);
  expect.soft(stateNamesIn([series, takes.map(({ take }) => ({ ...take, stage: take.stage.steps }))])).toEqual([]);
  const { runs } = beats.find((beat) => beat.kind === 'end')!;
  expect(runs).not.toEqual([]);
  for (const [index, { script }] of runs.entries()) {
    const { stage, until } = takeOf(lesson, script, {}, simulate);
    const name = `lessons/${id}.${index === 0 ? 'broken' : 'fixed'}`;
    await expectPinnedSvg(name, stagePicture(stage, desktop, positionOf(stage, until)));
  }
  await expectPinnedHashes(`lessons/${id}`, [
    ...series,
    ...recordedSeries(lesson, runs),
    endingSeries(lesson, simulate),
  ]);
}
