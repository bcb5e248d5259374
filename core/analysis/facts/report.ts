import type { ReportSaved } from '../../machines/report/report.ts';
import type { Step } from './steps.ts';

/** @returns the save that a report accepts in this step, if any. */
export function savedBy({ effects }: Step): ReportSaved | undefined {
  return effects.find((effect): effect is ReportSaved => effect.type === 'saved');
}

/** `ana#3` → `ana`. */
export function writerOf(line: string): string {
  return line.slice(0, line.indexOf('#'));
}
