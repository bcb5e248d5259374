import { expect, test } from 'vitest';
import { failedClaimsATask, firstTriesLost, firstTriesOf, longestSession, tasksDone } from './checks.ts';
import { variantOf } from '../../kit/model.ts';
import { choicesOf, draw, play, playKeeping, verdicts } from '../../kit/run.ts';
import today from '../lesson.ts';
import { type Line, story } from '../../../core/analysis/check/fixtures/story.ts';

const lesson = today.earlier!;
const runOf = (id: string, seed: number, knobs = {}) =>
  play(lesson, choicesOf(lesson, variantOf(lesson, id), knobs, seed));

test.each([1, 2, 5])('more claims fail than there are workers (seed %i)', (seed) => {
  const trace = runOf('as-written', seed);
  expect(failedClaimsATask(2)(trace).measured).toBeGreaterThan(trace.header.knobs['workers']!);
});

const claims = (worker: string, task: string): Line => [`${worker}/worker`, 'replied', 'x', { type: 'claimed', task }];
const misses = (worker: string, task: string): Line => [`${worker}/worker`, 'replied', 'x', { type: 'missed', task }];
const finishes = (worker: string, task: string): Line => [
  `${worker}/worker`,
  'worked',
  'x',
  { type: 'finished', task },
];

/** Ana gets the first task and Bo the second, for which he has tried twice. Cleo gets none. */
const contended = story([
  claims('ana', 't1'),
  misses('bo', 't1'),
  misses('cleo', 't1'),
  claims('bo', 't2'),
  misses('cleo', 't2'),
]);

test('what failed claims cost is counted for each task, and the first that was too many shows it', () => {
  expect(failedClaimsATask(2)(contended)).toMatchObject({ verdict: 'holds', measured: 3, expected: 4 });
  expect(failedClaimsATask(1)(contended)).toMatchObject({ verdict: 'broken', measured: 3, records: [4] });
  expect(failedClaimsATask(1)(story([misses('bo', 't1')])).verdict).toBe('unknown');
});

test('only the first try of each worker counts as one', () => {
  expect(firstTriesOf(contended).map(({ got }) => got)).toEqual([true, false, false]);
  expect(firstTriesLost(1.4, 1)(contended)).toMatchObject({ verdict: 'holds', measured: 2, expected: 1 });
  expect(firstTriesLost(1.4, 0.5)(contended).verdict).toBe('broken');
});

test('every task is done, and claimed once', () => {
  const done: Line[] = [claims('ana', 't1'), claims('bo', 't2'), finishes('ana', 't1'), finishes('bo', 't2')];
  expect(tasksDone(2)(story(done)).verdict).toBe('holds');
  expect(tasksDone(3)(story(done))).toMatchObject({ verdict: 'broken', why: '2 of 3 tasks are done' });
  expect(tasksDone(3)(story(done, { cutShort: true })).verdict).toBe('unknown');
  expect(tasksDone(2)(story([...done, claims('cleo', 't1')]))).toMatchObject({ why: 'a task was claimed twice' });
});

test('a session lasts for as long as ZooKeeper grants', () => {
  const granted = (timeoutMs: number): Line => [
    'ana/session',
    'received',
    'connected',
    { type: 'connected', timeoutMs },
  ];
  const trace = story([granted(10_000), granted(40_000)]);
  expect(longestSession(40_000)(trace)).toMatchObject({ verdict: 'holds', measured: 40_000, unit: 'ms' });
  expect(longestSession(30_000)(trace)).toMatchObject({ verdict: 'broken', records: [1] });
  expect(longestSession(30_000)(story([])).verdict).toBe('unknown');
});

test('a run that was cut short tells nothing of all of it', () => {
  const cut = story([claims('ana', 't1'), misses('bo', 't1')], { cutShort: true });
  for (const check of [failedClaimsATask(2), firstTriesLost(1, 1)]) expect(check(cut).verdict).toBe('unknown');
});

test('a trace that grows is read again', () => {
  const trace = story([misses('bo', 't1')]);
  expect(firstTriesOf(trace)).toHaveLength(1);
  trace.records.push(...story([misses('cleo', 't1')]).records);
  expect(firstTriesOf(trace)).toHaveLength(2);
});

/** How thirty workers fare with three tasks. */
const lanesOf = (variant: string) => draw(lesson, runOf(variant, 7, { workers: 30, tasks: 3 })).lanes;

/** How many got a task, and how many got nothing. */
const answersIn = ([tries]: ReturnType<typeof lanesOf>) => {
  const all = tries!.cells!.answers.map(({ got }) => got).join('');
  return ['+', '-'].map((sign) => all.split(sign).length - 1);
};

test('every worker has one answer to its first try, however often it tries', () => {
  const lanes = lanesOf('as-written');
  expect(lanes[0]!.cells!.count).toBe(30);
  expect(answersIn(lanes)).toEqual([3, 27]);
  expect(lanes[1]!.stairs.at(-1)!.count).toBeGreaterThan(27);
});

test('who goes home without having tried has a cell, and no answer', () => {
  const lanes = lanesOf('home');
  const [got, nothing] = answersIn(lanes);
  expect(lanes[0]!.cells!.count).toBe(30);
  expect(got! + nothing!).toBeLessThan(30);
});

test('answers of the same millisecond are kept together', () => {
  const times = lanesOf('as-written')[0]!.cells!.answers.map(({ atMs }) => atMs);
  expect(new Set(times).size).toBe(times.length);
});

test('a run that keeps what the full size keeps has the same verdicts, with few of the records', () => {
  const choices = choicesOf(lesson, variantOf(lesson, 'fifty'));
  const [whole, kept] = [play(lesson, choices), [...playKeeping(lesson, choices, lesson.fullSize!.keeps)].at(-1)!];
  expect(verdicts(choices.variant, kept)).toEqual(verdicts(choices.variant, whole));
  expect(kept.records.length).toBeLessThan(whole.records.length / 5);
});
