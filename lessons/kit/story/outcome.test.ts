import { expect, test } from 'vitest';
import type { Check } from '../../../core/check/verdict.ts';
import twoHolders from '../../two-holders/lesson.ts';
import { runOf } from '../fixtures/means.ts';
import { endingOf } from './fifty-runs.ts';

const holds: Check = () => ({ verdict: 'holds' });
const broken: Check = () => ({ verdict: 'broken' });
const trace = runOf(twoHolders, 'as-written');

test.each([
  ['well', holds, undefined],
  ['well', holds, holds],
  ['late', holds, broken],
  ['harm', broken, holds],
  ['harm', broken, broken],
] as const)('a run is %s', (outcome, goal, inTime) => {
  const story = { ...twoHolders.story, goal, ...(inTime && { inTime }) };
  expect(endingOf({ ...twoHolders, story }, trace).outcome).toBe(outcome);
});

test('a run that goes wrong does so at the last record that the check names, and any other ends', () => {
  const writes = trace.records.filter(({ atMs }) => atMs > 10_000).slice(0, 2);
  const late: Check = () => ({ verdict: 'broken', records: writes.map(({ seq }) => seq) });
  const endsAt = (goal: Check) => endingOf({ ...twoHolders, story: { ...twoHolders.story, goal } }, trace).atMs;
  expect(endsAt(late)).toBe(writes[1]!.atMs);
  expect(endsAt(holds)).toBe(trace.records.at(-1)!.atMs);
});
