import { expect } from 'vitest';
import { isEvidence } from '../../../core/analysis/facts/steps.ts';
import { choose } from '../../../lessons/kit/choose.ts';
import type { SharedRuns } from '../../../lessons/kit/fixtures/shared-runs.ts';
import { brokenIn } from '../../../lessons/kit/fixtures/small-runs.ts';
import type { Variant } from '../../../lessons/kit/model.ts';
import { type Choices, verdicts } from '../../../lessons/kit/run.ts';

/** Opens the variant as a link or a command would. */
export function expectKeptClaims({ model, view }: SharedRuns, variant: Variant): void {
  const { trace, figure } = view(choose(model, { variant: variant.id }));
  expect(trace.records.at(-1)).toMatchObject({ kind: 'end' });
  expect(figure().lanes.length).toBeGreaterThan(0);
  expect(brokenIn(variant, trace)).toEqual([]);
}

export function expectClaimsFromEvidence({ play }: SharedRuns, choices: Choices): void {
  const { variant } = choices;
  const trace = play(choices);
  expect(brokenIn(variant, trace)).toEqual([]);
  const evidence = { ...trace, records: trace.records.filter(isEvidence) };
  expect(verdicts(variant, evidence)).toEqual(verdicts(variant, trace));
}
