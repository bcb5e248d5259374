/** Keeps `test.fail` from accepting a test that failed without showing anything about the app. */
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { stripVTControlCharacters } from 'node:util';
import type { TestInfo } from 'playwright/test';
import { refusals } from '../wire/refusals.ts';
import type { RunSummary } from './test-failures.ts';
import { fail } from './test-report.ts';

export interface ExpectedFailure {
  addRun(run: RunSummary): void;
  /** Call it after the last run. @throws if the test is marked with `test.fail`, and has failed for a wrong reason. */
  end(): void;
}

export function expectedFailure(testInfo: TestInfo): ExpectedFailure {
  // An `afterAll` hook shares its `testInfo` with a test that has been judged already.
  const earlierErrors = testInfo.errors.length;
  const runs: RunSummary[] = [];
  const refused: string[] = [];
  const onRefusal = (error: unknown): void => void refused.push(error instanceof Error ? error.message : String(error));
  subscribe(refusals.name, onRefusal);

  function wrongReason(): string | undefined {
    const errors = testInfo.errors.slice(earlierErrors).map(({ message = '' }) => stripVTControlCharacters(message));
    if (errors.length === 0) return undefined;
    // A refusal that the test has caught is not why it failed.
    if (refused.some((refusal) => errors.some((error) => error.includes(refusal))))
      return 'this test could not run as it is written. Fix the error above.';
    if (runs.some(({ isBroken }) => isBroken)) return undefined;
    if (errors.some((error) => /^(Error: )?Not tested\./.test(error))) return 'this run was not tested.';
    const untested = runs.find((run) => run.untested !== undefined)?.untested;
    return untested && `the test’s own error may only be due to this: ${untested}`;
  }

  return {
    addRun: (run) => void runs.push(run),
    end() {
      unsubscribe(refusals.name, onRefusal);
      const reason = testInfo.expectedStatus === 'failed' && testInfo.status === 'failed' && wrongReason();
      if (!reason) return;
      testInfo.expectedStatus = 'passed';
      fail(`test.fail expects a broken verdict or a failed assertion, but ${reason}`, '');
    },
  };
}
