/** Reads the test runners' JSON reports into one form. */
import { join, relative } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import type { JSONReport, JSONReportSuite, JSONReportTest } from 'playwright/types/testReporter';
import type { JsonTestResults } from 'vitest/node';
import type { Step } from './steps.ts';

export interface FileResult {
  file: string;
  durationMs: number;
  /** One for each test. */
  outcomes: ('passed' | 'failed' | 'skipped')[];
  /** For each failed test, its name and the first line of its error. */
  failures?: string[];
  /** The tests that were skipped because they lack something. */
  skips?: Skip[];
  /** How many were skipped because they are long. */
  longSkips?: number;
}

export interface Skip {
  /** Those of the enclosing groups, then the test's own. */
  titles: string[];
  reason: string;
}

const readers = {
  vitest: (json: unknown) => fromVitest(json as JsonTestResults),
  playwright: (json: unknown) => fromPlaywright(json as JSONReport),
  kazoo: (json: unknown) => json as FileResult[],
};

export function readReport(format: NonNullable<Step['report']>, text: string): FileResult[] {
  return readers[format](JSON.parse(text));
}

function describeFailure(titles: readonly string[], error = ''): string {
  return `${titles.join(' > ')}: ${stripVTControlCharacters(error).split('\n')[0]}`;
}

function fromVitest({ testResults }: JsonTestResults): FileResult[] {
  return testResults.map(({ name, status, message, startTime, endTime, assertionResults }) => {
    const outcomes = assertionResults.map(({ status }) =>
      status === 'passed' || status === 'failed' ? status : 'skipped',
    );
    const failures = assertionResults
      .filter(({ status }) => status === 'failed')
      .map(({ ancestorTitles, title, failureMessages }) =>
        describeFailure([...ancestorTitles, title], failureMessages?.[0]),
      );
    if (status === 'failed' && failures.length === 0) {
      outcomes.push('failed');
      failures.push(describeFailure(['on import, or in a hook'], message));
    }
    const skipped = assertionResults.filter(({ status }) => status === 'skipped');
    const skips = skipped.flatMap(({ ancestorTitles, title, meta: { skipReason: reason, isSkippedAsLong } }) =>
      reason === undefined || isSkippedAsLong ? [] : [{ titles: [...ancestorTitles, title], reason }],
    );
    const longSkips = skipped.filter(({ meta }) => meta.isSkippedAsLong).length;
    return { file: relative('.', name), durationMs: endTime - startTime, outcomes, failures, skips, longSkips };
  });
}

const playwrightOutcomes = { expected: 'passed', flaky: 'passed', unexpected: 'failed', skipped: 'skipped' } as const;

/** A file's tests are spread over the workers, so its duration is their sum. Each project counts as a file of its own. */
function fromPlaywright({ config, suites }: JSONReport): FileResult[] {
  return suites.flatMap((suite) => {
    const tests = testsIn(suite);
    return [...new Set(tests.map(({ projectName }) => projectName))].map((project) => {
      const own = tests.filter(({ projectName }) => projectName === project);
      return {
        file: `${relative('.', join(config.rootDir, suite.file))} (${project})`,
        durationMs: own.flatMap(({ results }) => results).reduce((sum, { duration }) => sum + duration, 0),
        outcomes: own.map(({ status }) => playwrightOutcomes[status]),
        failures: own
          .filter(({ status }) => status === 'unexpected')
          .map(({ titles, results }) => describeFailure(titles, results.at(-1)?.error?.message)),
        skips: own.flatMap(({ titles, annotations }) => {
          const reason = annotations.find(({ type }) => type === 'skip')?.description;
          return reason === undefined ? [] : [{ titles, reason }];
        }),
      };
    });
  });
}

function testsIn(
  { specs, suites = [] }: JSONReportSuite,
  groups: string[] = [],
): (JSONReportTest & { titles: string[] })[] {
  return [
    ...specs.flatMap(({ title, tests }) => tests.map((test) => ({ ...test, titles: [...groups, title] }))),
    ...suites.flatMap((suite) => testsIn(suite, [...groups, suite.title])),
  ];
}
