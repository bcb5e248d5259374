import { readFileSync } from 'node:fs';
import type { TrialRuns } from '../../../lessons/extras/services/outcomes.ts';

/** The trials on real servers. */
export interface Measured {
  method: { date: string; machine: string; versions: Record<string, string> };
  runs: TrialRuns[];
}

/** @param root the repository. */
export function readMeasured(root: string): Measured {
  return JSON.parse(readFileSync(`${root}/lessons/extras/services/measured.json`, 'utf8')) as Measured;
}
