/** How a test says that it needs something that not every machine has. */
import { announce, isCi, type Finding } from '../servers/finding.ts';

declare module 'vitest' {
  interface TaskMeta {
    /** Why the test did not run, and how to enable it. The suite's summary shows it. */
    skipReason?: string;
    /** The summary only counts these, even if they also lack something. */
    isSkippedAsLong?: boolean;
  }
}

export interface SkipOptions {
  skip?: true;
  meta?: { skipReason: string };
}

const announced = new Set<string>();

/**
 * @example test('the hook draws a figure', needs(findPython()), () => { … })
 * @returns options for Vitest's `test` or `describe`, which skip it if anything is missing.
 * @throws as `reasonToSkip` does.
 */
export function needs(...findings: Finding<unknown>[]): SkipOptions {
  const skipReason = reasonToSkip(...findings);
  return skipReason === undefined ? {} : { skip: true, meta: { skipReason } };
}

/**
 * The same decision for other test runners.
 *
 * @returns what is missing and how to get it, or undefined if nothing is.
 * @throws in CI, where a test that cannot run is a failure.
 */
export function reasonToSkip(...findings: Finding<unknown>[]): string | undefined {
  const reason = findings.flatMap(({ missing }) => missing ?? []).join('\n');
  if (reason === '') return undefined;
  if (isCi()) throw new Error(`CI is set, so no test may be skipped: ${reason}`);
  const hasSummary = process.env['ZOOTROPE_SUITE'] !== undefined;
  if (!hasSummary && !announced.has(reason)) announce(`some tests are skipped: ${reason}`);
  announced.add(reason);
  return reason;
}
