import { expect, test } from 'vitest';
import clocks from '../lesson.ts';
import { embeddedStage } from '../../kit/embedded-stage.ts';
import { runOf } from '../../kit/fixtures/means.ts';
import { storyStage } from '../../kit/story-stage.ts';
import { crampedTexts, pictureProblems, stageSizes } from '../../../core/pictures/fixtures/picture-problems.ts';
import { describeStage } from '../../../core/pictures/stage/paint/describe.ts';
import builder from './build.ts';
import paint from './paint.ts';

const stageOf = (variant: string, knobs = {}) =>
  storyStage(clocks, runOf(clocks, variant, clocks.seed, knobs), { speed: 2 });
const quick = { writesAtMs: 5300, stampedMs: 1300 };
const variants = clocks.variants.map(({ id }) => id).filter((id) => id.startsWith('replicas'));

test.each([
  ['replicas', {}, '12 Elm St, Bo’s correction, 3 s, gone; stamp 5 s beats 3 s', '21 Elm St, the wrong house'],
  ['replicas-hybrid', {}, '5 s #2 beats 5 s', '12 Elm St, the right house'],
  ['replicas-hybrid', quick, '1.3 s, gone; 21 Elm St, Ana’s typo, 5 s, kept', '21 Elm St, the wrong house'],
  ['replicas-vector', quick, 'neither is higher', 'on hold'],
  ['replicas', {}, 'entered 12 Elm St; thinks it’s saved', '21 Elm St, the wrong house'],
  ['replicas-versioned', quick, 'v0 refused, then v1 accepted', '12 Elm St, the right house'],
  ['replicas-versioned', {}, 'Bo read v1: still current', '12 Elm St, the right house'],
])('%s with %j shows what decided, and where the parcel is', (variant, knobs, decided, parcel) => {
  const stage = stageOf(variant, knobs);
  const described = describeStage(stage, stage.steps.at(-1)!, paint).join(' ');
  expect(described).toContain(decided);
  expect(described).toContain(parcel);
});

test.each(variants)('%s fits a desktop and a phone', (variant) => {
  const stage = stageOf(variant, quick);
  expect(pictureProblems(stage)).toEqual([]);
  expect(Object.values(stageSizes).flatMap((size) => crampedTexts(stage, size))).toEqual([]);
});

test('an embedded run with one database keeps its street addresses', () => {
  const stage = embeddedStage(clocks, runOf(clocks, 'as-written'), builder)!;
  expect(describeStage(stage, stage.steps.at(-1)!).join(' ')).toContain('21 Elm St');
});
