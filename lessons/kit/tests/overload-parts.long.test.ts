import { expect, test } from 'vitest';
import { painterOf } from '../../drawing-painters.ts';
import { stepsOf } from '../../../core/analysis/facts/steps.ts';
import { describeStage } from '../../../core/pictures/stage/paint/describe.ts';
import { instantAt, type Instant } from '../../../core/pictures/stage/track.ts';
import { textOf } from '../../../core/trace/fields.ts';
import breaker from '../../circuit-breaker/lesson.ts';
import kazoo from '../../kazoo-retry/lesson.ts';
import cache from '../../latency-aware-cache/lesson.ts';
import storm from '../../retry-storm/lesson.ts';
import { runOf } from '../fixtures/means.ts';
import type { Lesson } from '../lesson.ts';
import { storyStage } from '../story-stage.ts';

function staged(lesson: Lesson, variant: string, knobs = {}) {
  const trace = runOf(lesson, variant, lesson.seed, knobs);
  const stage = storyStage(lesson, trace, { speed: 3 });
  return { trace, stage, at: (now: Instant) => describeStage(stage, now, painterOf(stage)).join(' ') };
}

test('the window shows the rate at which the breaker opens, and a fallback answers every call', () => {
  const { trace, at } = staged(breaker, 'fallback', { forMs: 20_000 });
  const opens = stepsOf(trace, 'breaker/breaker').find(({ to }) => to.startsWith('open'))!;
  const before = stepsOf(trace, 'breaker/breaker').findLast(
    ({ seq, event }) => seq < opens.seq && event.type === 'settled',
  )!;
  expect(at(before)).toMatch(/ 3\d% failed in 10 s/);
  expect(at(opens)).toMatch(/ 4[0-2]% failed in 10 s/);
  const [, fresh, cached] = /(\d+) answered; 0 failed; (\d+) cached/.exec(at(instantAt(30_000)))!;
  expect(Number(fresh) + Number(cached)).toBe(100);
});

test('the library’s budget is shown as spent exactly when it refuses a retry', () => {
  const { trace, stage, at } = staged(storm, 'both', { perSecond: 1 });
  const retries = stepsOf(trace).filter(({ to, event }) => to === 'counting' && Number(event['attempt']) > 1);
  const areRefused = retries.map(({ effects }) => textOf(effects[0]!['outcome'], 'error') === 'overBudget');
  expect(new Set(areRefused).size).toBe(2);
  expect(retries.map(({ atMs, seq }) => at({ atMs, seq: seq - 1 }).includes(' afford 0 retries'))).toEqual(areRefused);
  expect(stage.wires.map(({ between }) => between)).toContainEqual(['library', 'the-model']);
});

test('a price is shown as known exactly when the cache serves it at once', () => {
  const { trace, at } = staged(cache, 'both', { perSecond: 1, products: 1, oldMs: 2000 });
  const calls = stepsOf(trace, 'cache').filter(({ event }) => event.type === 'call');
  const areServed = calls.map(({ effects }) => effects.some(({ type }) => type === 'settled'));
  expect(new Set(areServed).size).toBe(2);
  expect(calls.map((call) => at(call).includes('1 of 1 known'))).toEqual(areServed);
});

test('workers that time out keep ZooKeeper’s queue short, with calls that kazoo has', () => {
  const [before, after] = ['overloaded', 'backs-off'].map((id) => staged(kazoo, id).at(instantAt(12_000)));
  expect(before).toMatch(/ 1\d queued.*old data/);
  expect(after).toMatch(/ [0-4] queued.*fresh data/);
  expect(after).toContain('call.get(timeout=0.4)');
  expect(after).not.toMatch(/get_children\([^)]*timeout/);
});
