import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { svgFile } from '../../core/pictures/shapes/in-page.ts';
import { drawEnding } from '../../core/node/views/ending.ts';
import { memoize } from '../../core/collections/memoize.ts';
import { lessons } from '../../lessons/index.ts';
import { readRecording } from '../../lessons/kit/fixtures/ending-recordings.ts';
import { meansFor } from '../../lessons/kit/fixtures/means.ts';
import type { Lesson } from '../../lessons/kit/lesson.ts';
import type { StorySimulator } from '../../lessons/kit/source/finished/picked-run.ts';
import { recordedTake } from '../../lessons/kit/source/finished/recorded-take.ts';
import { type Take, takeOf } from '../../lessons/kit/source/finished/take.ts';
import { storyOf } from '../../lessons/kit/story/story-of.ts';
import type { Beat, EndRun } from '../../lessons/kit/story/story.ts';
import { storyMoves } from '../../web/build/charts/story-moves.ts';
import { sampleOf } from '../suite/sampled.ts';
import { expectPinnedHashes, expectPinnedSvg, type PictureSeries } from './pin.ts';
import { desktop, playedPictures, positionOf, stagePicture } from './stage-pictures.ts';
import { stateNamesIn } from './state-names.ts';
import { type BeatTake, chartProblems, stageProblems } from './story-problems.ts';

const fileOf = ({ id }: Lesson, name: string) => new URL(`../../lessons/${id}/${name}`, import.meta.url);
const read = (lesson: Lesson, name: string) => readFileSync(fileOf(lesson, name), 'utf8');

/** A stop dims whatever it doesn't point at. */
function stopPictures({ stage, stops }: Take) {
  return stops.map((stop) => stagePicture(stage, desktop, positionOf(stage, stop), { look: stop.look }));
}

function* beatTakes(lesson: Lesson, beats: Beat[], simulate: StorySimulator): Generator<BeatTake> {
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
  const { title, drawings } = drawEnding(lesson, read(lesson, 'story.md'), simulate);
  const files = Object.values(drawings).map((drawing) => svgFile(drawing, { title }));
  return ['embedded ending', files.map((file) => ({ content: file, svg: () => file }))];
}

test.each(sampleOf(lessons, 6).map((lesson) => [lesson.id, lesson] as const))(
  'lesson %s looks as pinned',
  async (id, lesson) => {
    const services = {
      ...meansFor(lesson),
      simulate: memoize(meansFor(lesson).simulate),
      code: read(lesson, 'lesson.ts'),
    };
    const { beats } = storyOf(lesson, read(lesson, 'story.md'), services);
    const takes = [...beatTakes(lesson, beats, services.simulate)];
    expect.soft(takes.flatMap(stageProblems)).toEqual([]);
    expect.soft(chartProblems(lesson, takes, storyMoves(lesson, beats, services.simulate))).toEqual([]);
    const series = takes.map(beatSeries);
    expect.soft(stateNamesIn([series, takes.map(({ take }) => ({ ...take, stage: take.stage.steps }))])).toEqual([]);
    const { runs } = beats.find((beat) => beat.kind === 'end')!;
    expect(runs).not.toEqual([]);
    for (const [index, { script }] of runs.entries()) {
      const { stage, until } = takeOf(lesson, script, {}, services.simulate);
      const name = `lessons/${id}.${index === 0 ? 'broken' : 'fixed'}`;
      await expectPinnedSvg(name, stagePicture(stage, desktop, positionOf(stage, until)));
    }
    await expectPinnedHashes(`lessons/${id}`, [
      ...series,
      ...recordedSeries(lesson, runs),
      endingSeries(lesson, services.simulate),
    ]);
  },
);
