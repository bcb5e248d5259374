import { expect, test } from 'vitest';
import { callsTo } from '../../core/analysis/facts/calls.ts';
import { stepsOf } from '../../core/analysis/facts/steps.ts';
import { describeStage } from '../../core/pictures/stage/paint/describe.ts';
import type { Stage } from '../../core/pictures/stage/stage.ts';
import { formatCount } from '../../core/text/count.ts';
import { runOf } from '../kit/fixtures/means.ts';
import { variantOf } from '../kit/model.ts';
import { whatHappened } from '../kit/outcome/outcome.ts';
import { draw, verdicts } from '../kit/run.ts';
import { stageFor } from '../kit/stage.ts';
import lesson from './lesson.ts';

test('three layers make 27 calls for one question, and most of them for nobody', () => {
  const found = verdicts(variantOf(lesson, 'as-written'), runOf(lesson, 'as-written'));
  expect(found.map(({ id, verdict, measured }) => `${id} ${verdict}: ${measured}`)).toEqual([
    'multiply holds: 27',
    'for-nobody holds: 22',
  ]);
});

test('claims that can fail do', () => {
  const brokenIn = (id: string, knobs: Record<string, number>) =>
    verdicts(variantOf(lesson, id), runOf(lesson, id, 7, knobs))
      .filter(({ verdict }) => verdict === 'broken')
      .map((claim) => claim.id);
  expect(brokenIn('as-written', { tries: 2 })).toEqual(['multiply']);
  expect(brokenIn('as-written', { stumbleMs: 0 })).toEqual(['multiply', 'for-nobody']);
  expect(brokenIn('crowd', { stumbleMs: 500 })).toEqual(['stays-down']);
  expect(brokenIn('both', { tryMs: 200, perSecond: 3, stumbleMs: 20_000, tries: 4 })).toEqual(['gets-up']);
});

test('each layer has a lane: its tries are harm from when Ana has left', () => {
  const { lanes, told } = draw(lesson, runOf(lesson, 'as-written'));
  expect(told).toContainEqual({ atMs: 11_000, text: 'Ana: has left.', decisive: true });
  expect(lanes.map(({ id, marks }) => `${id} ${marks.length}`)).toEqual([
    ...['ana 1', 'app 3', 'framework 9', 'library 27', 'the-model 0'],
  ]);
  const leftMs = lanes[0]!.marks[0]!.atMs;
  for (const { atMs, tone } of lanes[3]!.marks) expect(tone).toBe(atMs > leftMs ? 'harm' : 'calls');
});

test('when everybody asks, each question has a row', () => {
  const { lanes } = draw(lesson, runOf(lesson, 'crowd'));
  expect(lanes.map(({ id }) => id)).toEqual(['the-model', 'load', 'questions']);
  const [model, load, questions] = lanes;
  expect(model!.spans.map(({ fromMs, says }) => `${fromMs} ${says}`)).toEqual(['0 fast', '10000 slow', '18000 fast']);
  expect(load!.spans.map(({ says }) => says)).toEqual(['few', 'too many']);
  expect(load!.stairs.at(-1)!.count).toBeGreaterThan(3 * load!.limit!.count);
  expect(questions!.rows).toBe(140);
  const late = questions!.spans.filter(({ fromMs }) => fromMs > 50_000);
  expect(late.filter(({ says }) => says === 'answered')).toEqual([]);
});

test('the capacity drops while the model is slow, below a load that counts as too many', () => {
  const { limit, stairs } = draw(lesson, runOf(lesson, 'crowd')).lanes.find(({ id }) => id === 'load')!;
  expect(limit!.changes).toEqual([
    { atMs: 10_000, count: 0.5 },
    { atMs: 18_000, count: limit!.count },
  ]);
  expect(stairs[12]!.count).toBeGreaterThan(1);
});

test('the stage counts the queued calls that have timed out', { tags: 'nightly' }, () => {
  const trace = runOf(lesson, 'crowd');
  const stage = stageFor(lesson, trace);
  const { atMs } = stage.steps.at(-1)!;
  const calls = callsTo(trace, 'the-model');
  const queued = calls.slice(stepsOf(trace, 'the-model').filter(({ event }) => event.type === 'worked').length + 1);
  const timedOut = queued.filter((call) => call.atMs + trace.header.knobs['tryMs']! <= atMs);
  const described = (shown: Stage) => shown.steps.map((step) => describeStage(shown, step));
  expect(described(stage).at(-1)![0]).toContain(
    `${formatCount(queued.length)} in the queue, ${formatCount(timedOut.length)} abandoned`,
  );
});

test.each([
  ['one', 5, /^Lucky: the retries outlast/],
  ['both', 7, /^The model recovers, but 20 of 140 questions fail\.$/],
  ['bounded', 7, /^The model recovers, but 10 of 140 questions wait over 5 s\.$/],
  ['told', 7, /^Ana gets no answer/],
])('what happened in %s under seed %i', (variant, seed, says) => {
  expect(whatHappened(lesson, runOf(lesson, variant, seed)).says).toMatch(says);
});

test('a slowdown that costs no question does no harm', () => {
  const { says } = whatHappened(lesson, runOf(lesson, 'both', lesson.seed, { stumbleMs: 0 }));
  expect(says).toBe('No harm done. The model recovers.');
});
