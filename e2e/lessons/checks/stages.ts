import { expect } from 'vitest';
import { codeProblems } from '../../../core/pictures/fixtures/code-problems.ts';
import { recoloured } from '../../../core/pictures/fixtures/harm-problems.ts';
import type { SharedRuns } from '../../../lessons/kit/fixtures/shared-runs.ts';
import { stagedRunProblems } from '../../../lessons/kit/fixtures/stage-problems.ts';
import { actorsIn, type Choices } from '../../../lessons/kit/run.ts';
import { stageFor } from '../../../lessons/kit/stage.ts';

export function expectTrueStage({ model, view }: SharedRuns, choices: Choices): void {
  expect(stagedRunProblems(model, view(choices))).toEqual([]);
}

export function expectStepsWithoutColours({ model, view }: SharedRuns, choices: Choices): void {
  const { trace, stage } = view(choices);
  for (const tone of ['harm', 'holds'] as const) {
    const figure = { ...model.figure, lanes: recoloured(model.figure.lanes, tone) };
    expect(stageFor({ ...model, figure }, trace).steps).toEqual(stage().steps);
  }
}

export function expectCodeInEveryBox({ model, view }: SharedRuns, choices: Choices): void {
  const { trace, stage } = view(choices);
  expect(codeProblems(stage(), trace, actorsIn(model, trace), model.code)).toEqual([]);
  const withoutCode = stage().boxes.filter((box) => 'listing' in box && box.listing?.title !== undefined);
  const advice = 'these boxes have no code; give each a listing in the lesson’s folder code';
  expect(
    withoutCode.map(({ id }) => id),
    advice,
  ).toEqual([]);
}
