import { expect, test } from 'vitest';
import { painterOf } from '../drawing-painters.ts';
import { stepsOf } from '../../core/analysis/facts/steps.ts';
import { describeStage } from '../../core/pictures/stage/paint/describe.ts';
import { readTrace, writeTrace } from '../../core/trace/ndjson.ts';
import { runOf } from '../kit/fixtures/means.ts';
import { draw } from '../kit/run.ts';
import { storyStage } from '../kit/story-stage.ts';
import { lostUpdatesIn, noLostUpdate, requestsATurn } from './checks.ts';
import lesson from './lesson.ts';

const leavers = lesson.knobs['leaver']!.choices!;
const without = (variant: string, leaver: string, leaves: number, contenders = 4) =>
  runOf(lesson, variant, lesson.seed, { contenders, leaver: leavers.indexOf(leaver), leaves });

test.each([
  ['Ana', 1, []],
  ['Bo', 0, ['ana over dan']],
  ['Cleo', 1, ['dan over ana']],
  ['Dan', 0, []],
  ['nobody', 0, []],
])('of four, %s leaves: only a gap in the middle loses a sale, and none if they look again', (leaver, leaves, lost) => {
  expect(
    lostUpdatesIn(without('as-written', leaver, leaves))
      .slice(0, 1)
      .map(({ who, over }) => `${who} over ${over}`),
  ).toEqual(lost);
  expect(noLostUpdate(without('corrected', leaver, leaves)).verdict).toBe('holds');
});

test('the stock is a number in the run, and a trace from before it was one has the same figure', () => {
  const trace = runOf(lesson, 'as-written');
  expect(stepsOf(trace, 'resource').flatMap(({ values }) => values?.['value'] ?? [])).toEqual(['10', '9']);
  const withoutNumbers = writeTrace(trace).replaceAll(/"write":("[^"]+"),"value":"\d+"/g, '"write":$1,"value":$1');
  expect(withoutNumbers).toContain('"value":"cleo#4"');
  expect(draw(lesson, readTrace(withoutNumbers))).toEqual(draw(lesson, trace));
});

test('of three, only Bo’s crash loses a sale', () => {
  const verdicts = ['Ana', 'Bo', 'Cleo'].map((leaver) => noLostUpdate(without('as-written', leaver, 1, 3)).verdict);
  expect(verdicts).toEqual(['holds', 'broken', 'holds']);
});

test.each(['Ana', 'Bo'])('a test with two workers passes, also if %s is killed', (leaver) => {
  expect(noLostUpdate(without('as-written', leaver, 1, 2)).verdict).toBe('holds');
});

test('a run that was cut short may still lose an update', () => {
  const { header, records } = runOf(lesson, 'as-written');
  expect(noLostUpdate({ header, records: records.filter(({ atMs }) => atMs < 5000) }).verdict).toBe('unknown');
});

test.each([5, 20, 40])('a herd of %i makes requests by the square of its size', (n) => {
  expect(requestsATurn(10)(runOf(lesson, 'herd', lesson.seed, { contenders: n })).measured).toBe(n * n + 2 * n + 2);
});

test.each([
  ['as-written', ['watches Bo', 'works without the lock']],
  ['corrected', ['watches Bo', 'watches Ana']],
])('%s: the figure says whom Cleo watches, and when she is wrong', (variant, labels) => {
  const { spans } = draw(lesson, runOf(lesson, variant)).lanes.find(({ id }) => id === 'cleo')!;
  expect([...new Set(spans.flatMap(({ label }) => label ?? []))]).toEqual(labels);
});

test.each([
  ['as-written', ['10 left', '9 left', '9, not 8'], ['Ana and Cleo both work']],
  ['corrected', ['10 left', '9 left', '8 left'], []],
])('%s: the figure counts the stock, and shades where two are at work', (variant, counts, shaded) => {
  const { lanes, bands } = draw(lesson, runOf(lesson, variant));
  expect(lanes.find(({ id }) => id === 'resource')!.spans.map(({ label }) => label)).toEqual(counts);
  expect(bands.map(({ label }) => label)).toEqual(shaded);
});

test('polling is safe, and only late', () => {
  const trace = runOf(lesson, 'polling');
  expect([lesson.story.goal(trace).verdict, lesson.story.inTime!(trace).verdict]).toEqual(['holds', 'broken']);
});

test.each([
  ['as-written', '9, not 8'],
  ['corrected', '8 left'],
])('%s: the stage ends with a stock of %s', (variant, words) => {
  const stage = storyStage(lesson, runOf(lesson, variant));
  expect(describeStage(stage, stage.steps.at(-1)!, painterOf(stage))).toContain(`The stock: ${words}.`);
});
