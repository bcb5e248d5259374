import { expect, test } from 'vitest';
import lesson from '../lesson.ts';
import { runOf } from '../../kit/fixtures/means.ts';
import { storyStage } from '../../kit/story-stage.ts';
import type { Knobs } from '../../../core/trace/record.ts';
import {
  countCustomers,
  countWorkers,
  failuresAt,
  lateCallsAt,
  queueAt,
  type StageWorkerPool,
  tasksAt,
} from './data.ts';

const endMs = 18_100;

function poolOf(variant: string, knobs: Knobs = {}): StageWorkerPool | undefined {
  const trace = runOf(lesson, variant, lesson.seed, knobs);
  return storyStage(lesson, trace, { speed: 1 }).drawing?.data as StageWorkerPool | undefined;
}

test('with only a deadline, nobody backs off, and every waiting worker has a read in the queue', () => {
  const pool = poolOf('pool')!;
  const reads = queueAt(pool, endMs).filter(({ of }) => of === 'workers');
  expect(countWorkers(pool, 'backs off', endMs)).toBe(0);
  expect(reads.length).toBeGreaterThan(20);
  expect(reads).toHaveLength(countWorkers(pool, 'waits', endMs));
});

test('it counts what the story quotes', () => {
  const trace = runOf(lesson, 'pool');
  const pool = poolOf('pool')!;
  const quoted = ['tasks', 'left'].map((id) => lesson.story.numbers[id]!(trace, undefined));
  expect([tasksAt(pool, endMs), countCustomers(pool, 'left', endMs)]).toEqual(quoted);
});

test('a read that has timed out stays in the queue', () => {
  const abandoned = queueAt(poolOf('pool-timeout', { backOffMs: 1000 })!, endMs).filter(
    ({ abandonedMs }) => abandonedMs <= endMs,
  );
  expect(abandoned.length).toBeGreaterThan(50);
});

test('the deadline is missed by late answers, and checked only when kazoo hangs up', () => {
  const pool = poolOf('pool')!;
  expect(lateCallsAt(pool, endMs)).toBeGreaterThan(50);
  expect([lateCallsAt(pool, 2000), failuresAt(pool, endMs)]).toEqual([0, 0]);
  expect(failuresAt(poolOf('pool', { sessionTimeoutMs: 4000 })!, endMs)).toBeGreaterThan(10);
});

test('a run without a pool gets plain boxes', () => {
  expect([poolOf('as-written'), poolOf('overloaded')]).toEqual([undefined, undefined]);
});

test.each([1, 2, 3])('a pool of %i has a row for each worker', (workers) => {
  expect(poolOf('pool', { workers })?.workers).toHaveLength(workers);
});
