/**
 * `zootrope/playwright`: Playwright's `test` with a simulated ZooKeeper (`zoo`) and HTTP service (`zooService`) for each test.
 *
 *     test.use({ zooOptions: { check: '/report under /lock' } });
 *     test('survives an expired session', async ({ page, zoo }) => { … });
 */
import { createRequire } from 'node:module';
import type * as Playwright from 'playwright/test';
import type { TestService, TestServiceOptions } from './calls/service/test-service.ts';
import { failsOrWarns, startService } from './calls/start-service.ts';
import { testReport, type TestReport } from './report/test-report.ts';
import { openEnsemble, type TestEnsemble, type TestEnsembleOptions, type TestVerdict } from './serve/start-ensemble.ts';
import type { TestFault } from './serve/trial/outcome.ts';
import { missedFaults, notesOn } from './serve/trial/trial.ts';
import { writeErr } from './wire/terminal.ts';

export interface ZooFixtures {
  /** The options of `startEnsemble`. Set them with `test.use`, or under `use` in the configuration. */
  zooOptions: TestEnsembleOptions;
  /** This test's ensemble. A broken check that `verdict` hasn't reported fails the test. Unless it calls `verdict`, so does an unused path or a missed fault. */
  zoo: TestEnsemble;
}

export interface ZooServiceFixtures {
  /** The text and options of `startService`. */
  zooServiceOptions: (TestServiceOptions & { text: string }) | undefined;
  /** This test's service. If its text has an `expect`, a broken or untested run fails the test, unless `verdict` has reported that. */
  zooService: TestService;
}

const playwright = loadPlaywright();

export const expect: typeof Playwright.expect = playwright.expect;

type Fixtures = ZooFixtures & ZooServiceFixtures;

interface InternalFixtures {
  _zooReport: TestReport;
}

export const test: ReturnType<typeof Playwright.test.extend<Fixtures>> = playwright.test.extend<
  Fixtures & InternalFixtures
>({
  _zooReport: [
    // oxlint-disable-next-line no-empty-pattern -- Playwright reads a fixture's dependencies from this pattern.
    async ({}, use, testInfo) => {
      const report = testReport(testInfo);
      await use(report);
      await report.attach();
    },
    // Its own timeout, so that a test with a short one still gets its pictures.
    { box: true, timeout: 60_000 },
  ],
  zooOptions: [{}, { option: true }],
  zoo: async ({ zooOptions, _zooReport }, use, testInfo) => {
    const { zoo, draw } = await openEnsemble(zooOptions);
    let lastSeen: TestVerdict | undefined;
    await use({
      ...zoo,
      fault: faultsAsSteps(zoo.fault),
      async verdict() {
        lastSeen = await zoo.verdict();
        return structuredClone(lastSeen);
      },
    });
    await zoo.close();
    if (testInfo.status === 'skipped') return;
    const verdict = await zoo.verdict();
    const failsTest = hasUnseenFailure(verdict, lastSeen);
    const [hasPassed, { claims }] = [testInfo.status === 'passed', verdict];
    const isUntested = hasPassed && !failsTest && !lastSeen && claims.some((claim) => claim.verdict === 'unknown');
    if (isUntested) writeErr(`zootrope: “${testInfo.title}” passes, but its check proves nothing. ${verdict.why}\n`);
    for (const description of isUntested ? [verdict.why] : notesOn(hasPassed ? { claims } : verdict))
      testInfo.annotations.push({ type: 'zootrope', description });
    _zooReport.addZoo({ verdict, failsTest, draw });
  },
  zooServiceOptions: [undefined, { option: true }],
  zooService: async ({ zooServiceOptions, _zooReport }, use, testInfo) => {
    if (zooServiceOptions?.text === undefined)
      throw new Error("zooService needs a text: test.use({ zooServiceOptions: { text: 'shop pays the bank' } })");
    const { text, ...options } = zooServiceOptions;
    const service = await startService(text, options);
    let seenStatus: string | undefined;
    await use({
      ...service,
      fault: faultsAsSteps(service.fault),
      async verdict() {
        const verdict = await service.verdict();
        seenStatus = verdict.status;
        return verdict;
      },
    });
    await service.close();
    if (testInfo.status === 'skipped') return;
    const verdict = await service.verdict();
    const failsTest = !verdict.holds && verdict.status !== seenStatus && (await failsOrWarns(text, verdict));
    _zooReport.addService({ verdict, failsTest });
  },
});

function hasUnseenFailure({ claims, faults }: TestVerdict, lastSeen: TestVerdict | undefined): boolean {
  if (claims.some(({ verdict }, at) => verdict === 'broken' && lastSeen?.claims[at]?.verdict !== 'broken')) return true;
  return !lastSeen && (missedFaults(faults).length > 0 || claims.some(({ unused }) => unused));
}

/** Makes a fault and its healing steps of the report. A boxed step points at the test's line, not at this file. */
function faultsAsSteps<Fault extends TestFault>(inject: (text: string) => Promise<Fault>): typeof inject {
  return async (text) => {
    const fault = await test.step(`Fault: ${text}`, () => inject(text), { box: true });
    return { ...fault, heal: () => test.step(`Heal: ${text}`, () => fault.heal(), { box: true }) };
  };
}

/** The runner is published under two names. A project that has both runs `@playwright/test`, and a second copy refuses to load. */
function loadPlaywright(): typeof Playwright {
  const require = createRequire(import.meta.url);
  for (const name of ['@playwright/test', 'playwright/test']) {
    try {
      return require(name) as typeof Playwright;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'MODULE_NOT_FOUND') throw error;
    }
  }
  throw new Error('zootrope/playwright needs Playwright: npm install --save-dev @playwright/test');
}
