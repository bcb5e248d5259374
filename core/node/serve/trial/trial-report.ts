import type { Cluster } from '../serve.ts';
import type { TestContext, TrialReport } from './test-context.ts';
import { trialSvg } from './trial-incident.ts';
import { trialStepsPage } from './trial-steps.ts';
import type { Trial } from './trial.ts';

/** @param why the verdict's. */
export function trialReport(trial: Trial<Cluster>, why: string, _context: TestContext): TrialReport {
  return { svg: trialSvg(trial), html: trialStepsPage(trial, why) };
}
