import { expect } from 'vitest';
import { replay } from '../../../core/kernel/replay.ts';
import { writeTrace } from '../../../core/trace/ndjson.ts';
import type { SharedRuns } from '../../../lessons/kit/fixtures/shared-runs.ts';
import { type Choices, play, scenarioOf } from '../../../lessons/kit/run.ts';

/** The one check that has to simulate a shared run again. */
export function expectSameBytes(runs: SharedRuns, choices: Choices): void {
  const trace = runs.play(choices);
  const bytes = writeTrace(trace);
  expect(writeTrace(play(runs.model, choices)), 'with the same seed').toBe(bytes);
  const { actors } = scenarioOf(runs.model, { ...choices, knobs: trace.header.knobs });
  expect(writeTrace(replay(trace, actors)), 'in a replay').toBe(bytes);
}
