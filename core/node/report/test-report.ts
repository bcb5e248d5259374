/** Collects the results of a Playwright test's fixtures, and attaches them if the test fails. */
import { writeFile } from 'node:fs/promises';
import { parse } from 'node:path';
import type { TestInfo } from 'playwright/test';
import type { CallsResult } from '../calls/result.ts';
import type { TestVerdict } from '../serve/start-ensemble.ts';
import type { TestContext, TrialReport } from '../serve/trial/test-context.ts';

interface ZooResult {
  verdict: TestVerdict;
  failsTest: boolean;
  draw: (context: TestContext) => Promise<TrialReport>;
}

interface ServiceResult {
  verdict: CallsResult;
  failsTest: boolean;
}

export interface TestReport {
  /** @throws if the result fails the test. */
  addZoo(result: ZooResult): void;
  /** @throws if the result fails the test. */
  addService(result: ServiceResult): void;
  /** Call it after the last result. Does nothing unless the test has failed. */
  attach(): Promise<void>;
}

/** @param startedAtMs zero on the test's clock, in milliseconds since 1970. */
export function testReport(testInfo: TestInfo, startedAtMs: number = Date.now()): TestReport {
  let zoo: ZooResult | undefined;
  let service: ServiceResult | undefined;
  return {
    addZoo(result) {
      zoo = result;
      if (result.failsTest) fail(testInfo, 'zootrope', result.verdict);
    },
    addService(result) {
      service = result;
      if (result.failsTest) fail(testInfo, 'zootrope-service', result.verdict);
    },
    async attach() {
      if (testInfo.status === 'passed' || testInfo.status === 'skipped') return;
      if (zoo) await attachRun(testInfo, 'zootrope', zoo.verdict, await zoo.draw({ startedAtMs }));
      if (service) await attachRun(testInfo, 'zootrope-service', service.verdict, { html: service.verdict.figure() });
    },
  };
}

function fail(testInfo: TestInfo, type: string, verdict: { status: string; why: string; story?: string }): void {
  const { status, why, story = '' } = verdict;
  if (testInfo.status === 'passed' || status === 'broken') throw new Error(`${wrapped(why)}\n\n${story}`.trimEnd());
  // A test that failed early leaves things untested, which is no further error.
  testInfo.annotations.push({ type, description: wrapped(why) });
}

/** Playwright's HTML report doesn't wrap the lines of an error. */
function wrapped(text: string): string {
  return text.replace(/(?=.{91})(.{1,90}) /g, '$1\n  ');
}

async function attachRun(
  testInfo: TestInfo,
  prefix: string,
  verdict: object,
  { svg, html }: TrialReport,
): Promise<void> {
  await testInfo.attach(`${prefix}-verdict`, {
    body: JSON.stringify(verdict, null, 2),
    contentType: 'application/json',
  });
  for (const [file, contentType, text] of [
    [`${prefix}-figure.svg`, 'image/svg+xml', svg],
    [`${prefix}-run.html`, 'text/html', html],
  ] as const) {
    if (text === undefined) continue;
    // As a file, so that reporters for the terminal print its path.
    const path = testInfo.outputPath(file);
    await writeFile(path, text);
    await testInfo.attach(parse(file).name, { path, contentType });
  }
}
