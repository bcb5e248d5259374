import { beforeAll, describe, expect, test } from 'vitest';
import { isEvidence } from '../../../core/facts/steps.ts';
import { replay } from '../../../core/kernel/replay.ts';
import { writeTrace } from '../../../core/trace/ndjson.ts';
import type { Trace } from '../../../core/trace/record.ts';
import { brokenIn, everyVariant, smallRun } from '../fixtures/small-runs.ts';
import { scenarioOf, verdicts } from '../run.ts';

test('another seed is another run', () => {
  const [, lesson, variant] = everyVariant[0]!;
  expect(smallRun(lesson, variant, 1).records).not.toEqual(smallRun(lesson, variant, 2).records);
});

/** The variant under test. One at a time: all traces together would fill the heap. */
let trace: Trace;
let bytes: string;

describe.each(everyVariant)('%s', (_id, lesson, variant) => {
  beforeAll(() => {
    trace = smallRun(lesson, variant);
    bytes = writeTrace(trace);
  });

  // Under other seeds in fifty-seeds.long.test.ts.
  test('every claim holds', () => {
    expect(brokenIn(variant, trace)).toEqual([]);
  });

  test('the same seed gives the same bytes', () => {
    expect(writeTrace(smallRun(lesson, variant))).toBe(bytes);
  });

  test('its trace replays to the byte', () => {
    const { actors } = scenarioOf(lesson, { variant, seed: lesson.seed, knobs: trace.header.knobs, decisions: [] });
    expect(writeTrace(replay(trace, actors))).toBe(bytes);
  });

  test('its claims need no more than the evidence', () => {
    const evidence = { ...trace, records: trace.records.filter(isEvidence) };
    expect(verdicts(variant, evidence)).toEqual(verdicts(variant, trace));
  });
});
