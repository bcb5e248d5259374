/** How a test says that it needs something that not every machine has. */
import { isCi, type Finding } from '../servers/finding.ts';

declare module 'vitest' {
  interface TaskMeta {
    /** Why the test did not run, and how to enable it. skip-reporter.ts shows it. */
    skipReason?: string;
  }
}

export interface SkipOptions {
  skip?: true;
  meta?: { skipReason: string };
}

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
 * The same decision for other test runners, which have to print the reason.
 *
 * @returns what is missing and how to get it, or undefined if nothing is.
 * @throws in CI, where a test that cannot run is a failure.
 */
export function reasonToSkip(...findings: Finding<unknown>[]): string | undefined {
  const reason = findings.flatMap(({ missing }) => missing ?? []).join('\n');
  if (reason === '') return undefined;
  if (isCi()) throw new Error(`CI is set, so no test may be skipped: ${reason}`);
  return reason;
}
