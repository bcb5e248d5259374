import { expect, test } from 'vitest';
import { callsOf } from '../../core/analysis/facts/calls.ts';
import { describeStage } from '../../core/pictures/stage/paint/describe.ts';
import { boxesOfKind } from '../../core/pictures/stage/paint/scene.ts';
import { instantAt, valueAt } from '../../core/pictures/stage/track.ts';
import { runOf } from '../kit/fixtures/means.ts';
import { whatHappened } from '../kit/outcome/outcome.ts';
import { draw } from '../kit/run.ts';
import { stageFor } from '../kit/stage.ts';
import { storyStage } from '../kit/story-stage.ts';
import { fewClaimsFail, newTaskIsClaimed, newTaskTaken, shop, shopIsServed } from './checks.ts';
import lesson from './lesson.ts';

const run = (variant: string, knobs = {}) => runOf(lesson, variant, lesson.seed, knobs);

/** Requests answered in each second, or waiting at its end. */
const loadOf = (variant: string, knobs = {}) =>
  draw(lesson, run(variant, knobs))
    .lanes.find(({ id }) => id === 'zookeeper')!
    .stairs.map(({ count }) => count);
const mostAtTheEnd = (variant: string, knobs = {}) => Math.max(...loadOf(variant, knobs).slice(-5));

test('once workers are idle, requests queue up above the limit: about one for each of the 16', () => {
  const load = loadOf('as-written');
  expect(Math.min(...load.slice(-10))).toBeGreaterThan(55);
  expect(Math.max(...load)).toBeLessThanOrEqual(70);
});

test('the more tasks are left, the fewer pages the shop loses', () => {
  const lost = [8, 12, 16, 20].map((longTasks) => shopIsServed(run('as-written', { longTasks })).measured!);
  expect(lost).toEqual([...new Set(lost)].sort((a, b) => b - a));
  expect(lost.at(-1)).toBe(0);
});

test('idle workers in line cost about as little as busy ones', () => {
  expect(mostAtTheEnd('as-written', { longTasks: 24 })).toBeLessThan(20);
  expect(mostAtTheEnd('corrected')).toBeLessThan(20);
});

test('with a task for everybody, no claim fails and the shop is served', () => {
  const busy = run('as-written', { longTasks: 24 });
  expect([fewClaimsFail(busy).measured, shopIsServed(busy).verdict]).toEqual([0, 'holds']);
});

test('it is the queue that harms the shop: a server with room to spare answers the same workers and the shop', () => {
  const roomy = run('as-written', { capacity: 500 });
  expect(shopIsServed(roomy).verdict).toBe('holds');
  expect(Math.max(...callsOf(roomy, shop).map(({ tookMs }) => tookMs))).toBeLessThan(60);
});

test.each([
  ['corrected', 'holds'],
  ['watch', 'holds'],
  ['rarely', 'broken'],
])('%s: that a new task is taken within 3 s %s', (variant, verdict) => {
  expect(newTaskTaken(3000)(run(variant, { newTaskAtMs: 19_000 })).verdict).toBe(verdict);
});

test('where all watch, the figure has a line for each task that ends, and says when none does', () => {
  const { marks, spans } = draw(lesson, run('watch')).lanes.find(({ id }) => id === 'workers')!;
  expect(new Set(marks.map(({ atMs }) => atMs)).size).toBe(16);
  expect(new Set(spans.flatMap(({ label }) => label ?? []))).toEqual(new Set(['all wake', 'no changes']));
});

test('skipping claimed tasks is what spares the shop, and watching in place of sleeping harms it again', () => {
  const [polling, watching] = [run('unclaimed'), run('watch')];
  expect(fewClaimsFail(polling).verdict).toBe('holds');
  expect([polling, watching].map((trace) => shopIsServed(trace).verdict)).toEqual(['holds', 'broken']);
});

test('the stage shows a task waking every watcher, with the shop’s read timed out among their requests', () => {
  const trace = run('all-watch', { poolSize: 14 });
  const stage = storyStage(lesson, trace);
  const timesOut = trace.records[shopIsServed(trace).records![0]!]!;
  expect(describeStage(stage, instantAt(7900)).join()).toContain('4 busy, 10 watching');
  expect(describeStage(stage, timesOut).join()).toContain('4 already busy, 10 woken');
  expect(valueAt(boxesOfKind(stage, 'zookeeper')[0]!.pool!.queue!, timesOut)).toMatch(/^w+xw+$/);
});

test('in line, each worker stands behind a different one, and a task wakes two', () => {
  const stage = storyStage(lesson, run('one-watches', { poolSize: 14 }));
  const { workers } = boxesOfKind(stage, 'zookeeper')[0]!.pool!.herd!;
  expect(new Set(workers.flatMap(({ ahead }) => valueAt(ahead, instantAt(7900)) ?? [])).size).toBe(9);
  expect(describeStage(stage, instantAt(9000)).join()).toContain('4 already busy, 8 in line, 2 woken');
});

test('once the herd has claimed, the stage shows one winner and the failed claims', () => {
  const stage = storyStage(lesson, run('all-watch', { poolSize: 14 }));
  expect(describeStage(stage, instantAt(9000)).join()).toContain('4 already busy, 1 won, 9 too late');
});

test.each([
  ['as-written', {}, 'Line 2 is at fault: even the taken ones'],
  ['unclaimed', { poolSize: 30 }, 'Line 7 is at fault: polls again, forever'],
  ['all-watch', {}, 'Line 7 is at fault: wakes all of them'],
])('in %s with %o, the stage says: %s', (variant, knobs, says) => {
  const trace = run(variant, knobs);
  expect(describeStage(stageFor(lesson, trace), trace.records.at(-1)!).join()).toContain(says);
});

test('a shop that reads just before and just after the herd is lucky', () => {
  const outcomeAt = (newTaskAtMs: number) => whatHappened(lesson, run('all-watch', { poolSize: 12, newTaskAtMs }));
  expect(outcomeAt(8000).isHarmed).toBe(true);
  expect(outcomeAt(8200).says).toMatch(/^Lucky: the shop/);
});

test('the work is undone while nobody takes the new task', () => {
  const found = ['slow-polling', 'one-watches'].map((variant) => newTaskIsClaimed(run(variant)).verdict);
  expect(found).toEqual(['broken', 'holds']);
});
