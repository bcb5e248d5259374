import { describe, expect, test } from 'vitest';
import { indexTrace } from '../../../core/pictures/debugger/trace-index.ts';
import { replay } from '../../../core/kernel/replay.ts';
import { readTrace, writeTrace } from '../../../core/trace/ndjson.ts';
import { sampleOf } from '../../../e2e/suite/sampled.ts';
import { lessons } from '../../index.ts';
import type { Model } from '../../kit/model.ts';
import { choose } from '../../kit/choose.ts';
import { draw, play, scenarioOf } from '../../kit/run.ts';
import { isSet, namedBy } from './set.ts';
import { retired, sets as listed } from './sets.ts';

/** These retired sets are the only runs of several client and library presets. */
const sets = [...listed, ...retired.filter(({ id }) => /\/(sessions|locks|retries|breakers)$/.test(id))];
const everyVariant = sets.flatMap((set) => set.variants.map(({ id }) => [set.id, id, set] as const));
const pathOf = new Set(lessons.map(({ path }) => path as string).concat('Agreement and time'));

test('sets have names of their own, which no lesson has', () => {
  const ids = sets.map(({ id }) => id);
  expect(new Set(ids).size).toBe(ids.length);
  expect(sets.every(isSet)).toBe(true);
  expect(lessons.some(isSet)).toBe(false);
  expect(sets.filter(({ path }) => !pathOf.has(path))).toEqual([]);
});

test('no knob has numbers that stand for words: those are choices', () => {
  const labels = sets.flatMap(({ knobs }) => Object.values(knobs).map(({ label }) => label));
  expect(labels.filter((label) => /\(\d\)/.test(label))).toEqual([]);
});

describe.each(sampleOf(everyVariant, 15))('%s, %s', (_set, variant, set) => {
  test.each([7, 1])('under seed %i runs to its end, and replays to the byte', (seed) => {
    const choices = choose(set, { variant, seed: String(seed) });
    const trace = play(set, choices);
    expect(trace.records.at(-1)).toMatchObject({ kind: 'end' });
    expect(trace.records.length).toBeLessThan(5000);
    const { actors } = scenarioOf(set, choices);
    const bytes = writeTrace(trace);
    expect(writeTrace(replay(trace, actors))).toBe(bytes);
    expect(readTrace(bytes).records).toHaveLength(trace.records.length);
  });

  test('is drawn, and everybody has a machine to be looked at', () => {
    const choices = choose(set, { variant });
    const trace = play(set, choices);
    const index = indexTrace(trace);
    expect([...index.timers.keys()].sort()).toEqual(Object.keys(scenarioOf(set, choices).actors).sort());
    expect(draw(set, trace).told.length).toBeGreaterThan(1);
  });
});

/** The least and the greatest of every knob, one at a time: what a reader may ask for must run. */
describe.each(sets.map((set) => [set.id, set] as const))('%s runs', (_id, set) => {
  const cheap = (id: string) =>
    !/callers|calls|workers|tasks|reads|crowd|operations|commands|rounds|perSecond/i.test(id);
  const asked = Object.entries(set.knobs).filter(([id]) => cheap(id));
  test.each(asked.flatMap(([id, { min, max }]) => [min, max].map((value) => [id, value] as const)))(
    'with %s at %i',
    (id, value) => {
      const choices = choose(set, { variant: set.variants.at(-1)!.id, knobs: [[id, String(value)]] });
      expect(play(set, choices).records.at(-1)).toMatchObject({ kind: 'end' });
    },
  );
});

test.each([
  ['two-holders/corrected', 'two-holders', 'corrected'],
  ['two-holders', 'two-holders', undefined],
  ['playground/locks/lock', 'playground/locks', 'lock'],
  ['playground/locks', 'playground/locks', undefined],
])('%s names %s and %s', (text, id, variant) => {
  expect(namedBy(text)).toEqual([id, variant]);
});

test('every published or corrected machine stands on stage somewhere, in a lesson or a set', () => {
  const stacks = sets.find(({ id }) => id === 'playground/stacks')!;
  const all = ['hedge', 'bulkhead', 'adaptive', 'limiter', 'budget', 'gate'].map((id) => [id, '1'] as const);
  const scenarios = [
    ...[...lessons, ...lessons.flatMap(({ earlier }) => earlier ?? []), ...sets].flatMap((set: Model) =>
      set.variants.map(({ id }) => scenarioOf(set, choose(set, { variant: id }))),
    ),
    scenarioOf(stacks, choose(stacks, { knobs: all })),
  ];
  const staged = new Set(scenarios.flatMap(({ actors }) => Object.values(actors).map(({ machine }) => machine.id)));
  const wanted = [
    ...['model', 'limiter', 'limiterPolicy', 'adaptiveLimit', 'bulkhead', 'workerQueue', 'gate'],
    ...['kazooLock', 'lock', 'semaphore', 'resource', 'session', 'election', 'taskWorker'],
    ...['retry', 'kazooRetry', 'retryBudget', 'callTimeout', 'hedge', 'cache', 'breaker'],
    ...['naiveConsensus', 'leaseAsWritten', 'log', 'lease', 'leaseZnode', 'leaseGrantor', 'leaseReplica'],
    ...['quorumAsWritten', 'register', 'saga', 'clock', 'idempotencyAsWritten', 'idempotency', 'charge'],
  ];
  expect(wanted.filter((id) => !staged.has(id))).toEqual([]);
});

test('all policies at once stand on top of each other, and run', () => {
  const stacks = sets.find(({ id }) => id === 'playground/stacks')!;
  const knobs = ['hedge', 'bulkhead', 'adaptive', 'limiter', 'budget', 'gate'].map((id) => [id, '1'] as const);
  const choices = choose(stacks, { knobs });
  const { told } = draw(stacks, play(stacks, choices));
  expect(told.map(({ text }) => text).join(' ')).toContain('Caller 1: one is answered.');
});
