import { expect, test } from 'vitest';
import { runOf } from '../../kit/fixtures/means.ts';
import { draw } from '../../kit/run.ts';
import { storyStage } from '../../kit/story-stage.ts';
import lesson from '../lesson.ts';
import { pictureOf } from '../../../core/pictures/stage/paint/picture.ts';
import { planStage } from '../../../core/pictures/stage/paint/plan.ts';
import { instantAt, valueAt } from '../../../core/pictures/stage/track.ts';
import { dataOf } from '../../../core/pictures/fixtures/drawing-data.ts';
import { painterOf } from '../../drawing-painters.ts';
import { callsMade, loadAt, pageAt } from './data.ts';
import { layerFacts } from './words.ts';

const end = instantAt(70_000);
const cascadeIn = (variant: string, knobs = {}) =>
  dataOf('cascade', storyStage(lesson, runOf(lesson, variant, lesson.seed, knobs), { speed: 3 }));

test('one question takes each of the 27 ways once, and every call times out', () => {
  const cascade = cascadeIn('as-written');
  expect(cascade.leaves.map((calls) => calls.map(({ outcome }) => outcome))).toEqual(Array(27).fill(['timedOut']));
  expect([0, 1, 2].map((depth) => callsMade(cascade, depth, end))).toEqual([3, 9, 27]);
  expect(valueAt(cascade.mostCalls, end)).toBe(27);
});

test('a retry that the budget denies takes no branch, and its question fails', () => {
  const { leaves, layers, questions } = cascadeIn('both', { perSecond: 1 });
  const [first = [], ...retries] = leaves;
  expect(first).toHaveLength(questions.length);
  expect(retries.flat().length).toBeLessThanOrEqual(questions.length / 10);
  expect(questions.filter(({ outcome }) => outcome === 'failed')).toHaveLength(
    valueAt(layers[2]!.budget!.denied, end)!,
  );
});

test('after the slowdown, retries alone exceed what the model can serve, unless they are on a budget', () => {
  const storm = cascadeIn('crowd');
  const later = instantAt(48_000);
  expect(loadAt(storm, instantAt(12_000)).capacity).toBe(0.5);
  const { calls, retries, capacity } = loadAt(storm, later);
  expect(capacity).toBeCloseTo(6.7, 1);
  expect(retries).toBeGreaterThan(capacity);
  expect(loadAt(storm, instantAt(23_000)).retries, 'where the first beat rests').toBeGreaterThan(capacity);
  // The users ask just as often in both runs.
  expect(loadAt(cascadeIn('both'), later)).toEqual({ calls: calls - retries, retries: 0, capacity });
});

test('a screen reader hears the load and the capacity', () => {
  const storm = cascadeIn('crowd');
  expect(layerFacts(storm, storm.layers.at(-1)!.box, instantAt(48_000))).toContainEqual(
    expect.stringMatching(/^sends \d+ calls a second \(\d+ retries\) to a service that can serve 6\.7$/),
  );
});

test('a stage that is built only up to its proof frame draws the same there', () => {
  const trace = runOf(lesson, 'crowd');
  const [whole, part] = [undefined, 22_000].map((untilMs) => {
    const stage = storyStage(lesson, trace, { speed: 3, untilMs });
    const plan = planStage(stage, { width: 680, height: 384 }, { code: false, painter: painterOf(stage) });
    return { endMs: stage.steps.at(-1)!.atMs, ...pictureOf(stage, plan, { atMs: 22_000, isStill: true }) };
  });
  expect(part!.shapes).toEqual(whole!.shapes);
  expect(part!.endMs).toBeLessThan(whole!.endMs / 2);
});

test('the stage and the timeline give the model the same capacity', () => {
  const knobs = { perSecond: 1 };
  const { lanes } = draw(lesson, runOf(lesson, 'both', lesson.seed, knobs));
  const { count, changes } = lanes.find(({ id }) => id === 'load')!.limit!;
  const cascade = cascadeIn('both', knobs);
  expect(count).toBe(loadAt(cascade, end).capacity);
  expect(changes![0]!.count).toBe(loadAt(cascade, instantAt(12_000)).capacity);
});

test('a user’s page loads before the slowdown, hangs through the storm, and loads again with the fix', () => {
  const [storm, fixed] = ['crowd', 'both'].map((variant) => cascadeIn(variant));
  expect(pageAt(storm!, instantAt(9000))?.outcome).toBe('answered');
  expect(pageAt(storm!, instantAt(48_000))).toEqual({ outcome: 'waiting', waitedMs: expect.closeTo(37_000, -4) });
  expect(pageAt(fixed!, instantAt(48_000))?.outcome).toBe('answered');
  expect(pageAt(cascadeIn('as-written'), instantAt(12_000))).toEqual({ outcome: 'timedOut', waitedMs: 10_000 });
});

test.each(['crowd', 'budget', 'bounded'])('a phone’s picture of %s has at most ten labels', (variant) => {
  const stage = storyStage(lesson, runOf(lesson, variant), { speed: 8, untilMs: 48_000 });
  const plan = planStage(stage, { width: 370, height: 400 }, { code: false, painter: painterOf(stage) });
  const { shapes } = pictureOf(stage, plan, { atMs: 48_000, isStill: true });
  expect(shapes.filter(({ is }) => is === 'text').length).toBeLessThanOrEqual(10);
});

test('a crowd’s stage tells how the users fare, and its cards keep their code and statechart without following each call', () => {
  const { steps, boxes, machines } = storyStage(lesson, runOf(lesson, 'crowd'), { speed: 8 });
  expect(steps.map(({ text }) => text)).toContain('A call to the model now takes 2 s.');
  expect(steps.at(-1)).toMatchObject({
    isHarm: true,
    text: expect.stringContaining('most questions still get no answer'),
  });
  const cards = boxes.filter((box) => box.kind === 'card');
  expect(cards.map(({ line }) => line.length)).toEqual([1, 1, 1]);
  expect(cards.map(({ listing }) => listing.blame?.note)).toEqual([
    'retries the retries',
    'retries the retries',
    undefined,
  ]);
  expect(machines![0]!.moves.map(({ to }) => to)).toContain('waiting');
});
