/**
 * `zootrope/playwright`: Playwright's `test` with a simulated ZooKeeper (`zoo`) and HTTP service (`zooService`) for each test.
 *
 *     test.use({ zooOptions: { check: '/report under /lock' } });
 *     test('survives an expired session', async ({ page, zoo }) => { … });
 *
 * With `zooServer`, the ZooKeeper is a running `zootrope serve`, which tests have one at a time.
 */
import { createRequire } from 'node:module';
import type * as Playwright from 'playwright/test';
import type { TestService, TestServiceOptions } from './calls/service/test-service.ts';
import { failsOrWarns, isRightlyUnused, openService } from './calls/start-service.ts';
import type { WithFunctions } from './calls/virtual/options.ts';
import { testReport, type TestReport } from './report/test-report.ts';
import {
  openEnsemble,
  warnOfNotes,
  type OpenEnsemble,
  type TestReview,
  type TestEnsemble,
  type TestEnsembleOptions,
  type TestVerdict,
} from './serve/start-ensemble.ts';
import type { TestFault } from './serve/trial/outcome.ts';
import { missedFaults, notesOn } from './serve/trial/trial.ts';
import { takeTurn, type TestTurn } from './serve/turns/take-turn.ts';
import { PortError } from './wire/port-error.ts';
import { writeErr } from './wire/terminal.ts';

export interface ZooFixtures {
  /** The options of `startEnsemble`. Set them with `test.use`, or under `use` in the configuration. */
  zooOptions: TestEnsembleOptions;
  /** This test's ensemble. A broken check that `verdict` hasn't reported fails the test. Unless it calls `verdict`, so does a mistyped check or a missed fault. */
  zoo: TestEnsemble;
  /**
   * The URL of the control port of `zootrope serve --control`, for an app that `webServer` starts. Tests then take turns
   * with that ensemble, and each has its own faults and verdict. If it is unset or empty, each test starts an ensemble.
   */
  zooServer?: string | undefined;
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

type TestWith<Added extends object> = ReturnType<typeof Playwright.test.extend<Added>>;

/** Only `use` is typed to take functions, since programs read the fixture's `chunks` as an array. */
type SettableFixtures = Omit<Fixtures, 'zooServiceOptions'> & {
  zooServiceOptions: (WithFunctions<TestServiceOptions> & { text: string }) | undefined;
};

interface InternalFixtures {
  _zooTurn: TestTurn | undefined;
  _zooReport: TestReport;
  _zooShared: TestEnsemble | undefined;
}

const zooTest: TestWith<Fixtures> = playwright.test.extend<Fixtures & InternalFixtures>({
  zooServer: [undefined, { option: true }],
  _zooTurn: [
    async ({ zooServer }, use, testInfo) => {
      if (zooServer === undefined || zooServer === '') return use(undefined);
      const turn = await takeTurn(zooServer);
      for (const name of turn.missing)
        warn(testInfo, `${name} has not reconnected to ZooKeeper since the faults of the previous test`);
      await use(turn);
      await turn.end(testInfo.status === 'passed' || testInfo.status === 'skipped');
    },
    // Every test and hook may use the backend, so all of them queue, without using up their timeouts.
    // Playwright's types omit the value of `auto` that includes `beforeAll` and `afterAll`.
    { auto: 'all-hooks-included' as unknown as true, box: true, timeout: 0 },
  ],
  // A page opens and closes within the turn, even if somebody else's automatic fixture asks for it first.
  context: [({ _zooTurn, context }, use) => use(context), { scope: 'test', box: true }],
  _zooReport: [
    async ({ _zooTurn }, use, testInfo) => {
      const report = testReport(testInfo);
      await use(report);
      await report.attach();
    },
    // Its own timeout, so that a test with a short one still gets its pictures.
    { box: true, timeout: 60_000 },
  ],
  zooOptions: [{}, { option: true }],
  // A shared ensemble's checks also apply to tests that don't ask for `zoo`.
  _zooShared: [
    async ({ _zooTurn, zooOptions, _zooReport }, use, testInfo) => {
      if (!_zooTurn) return use(undefined);
      const verdict = await useAndJudge(await _zooTurn.open(zooOptions), use, testInfo, _zooReport);
      if (verdict) warnOfNotes(verdict);
    },
    { auto: true, box: true, timeout: 60_000 },
  ],
  zoo: async ({ zooOptions, _zooShared, _zooReport }, use, testInfo) => {
    if (_zooShared) return use(_zooShared);
    const ensemble = await openEnsemble(zooOptions).catch(adviseOnPort('zooOptions', false));
    await useAndJudge(ensemble, use, testInfo, _zooReport);
  },
  zooServiceOptions: [undefined, { option: true }],
  zooService: async ({ zooServiceOptions, _zooTurn, _zooReport }, use, testInfo) => {
    if (zooServiceOptions?.text === undefined)
      throw new Error("zooService needs a text: test.use({ zooServiceOptions: { text: 'shop pays the bank' } })");
    const { text, ...options } = zooServiceOptions;
    const service = await openService(text, options, _zooReport).catch(
      adviseOnPort('zooServiceOptions', _zooTurn !== undefined),
    );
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
    // One text serves all the tests of a shared backend, including those in which it gives up before it calls.
    const isUnused = _zooTurn !== undefined && (await isRightlyUnused(text, verdict));
    if (isUnused) testInfo.annotations.push({ type: 'zootrope-service', description: verdict.why });
    const failsTest =
      !verdict.holds && !isUnused && verdict.status !== seenStatus && (await failsOrWarns(text, verdict));
    _zooReport.addService({ verdict, failsTest });
  },
});

export const test = zooTest as Pick<TestWith<SettableFixtures>, 'use'> & TestWith<Fixtures>;

/** Runs the test. @returns its verdict, unless it was skipped. @throws if that fails the test. */
async function useAndJudge(
  { zoo, review, draw }: OpenEnsemble,
  use: (zoo: TestEnsemble) => Promise<void>,
  testInfo: Playwright.TestInfo,
  report: TestReport,
): Promise<TestVerdict | undefined> {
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
  if (testInfo.status === 'skipped') return undefined;
  const { verdict, coverage } = await review();
  const failsTest = hasUnseenFailure({ verdict, coverage }, lastSeen);
  const hasPassed = testInfo.status === 'passed';
  if (hasPassed && !failsTest && !lastSeen && coverage === 'doubtful')
    warn(testInfo, verdict.why, `“${testInfo.title}” passes, but its check proves nothing. `);
  else
    for (const description of notesOn(hasPassed ? { claims: verdict.claims } : verdict))
      testInfo.annotations.push({ type: 'zootrope', description });
  report.addZoo({ verdict, failsTest, draw });
  return verdict;
}

function warn(testInfo: Playwright.TestInfo, description: string, lead = ''): void {
  writeErr(`zootrope: ${lead}${description}\n`);
  testInfo.annotations.push({ type: 'zootrope', description });
}

function adviseOnPort(option: string, takesTurns: boolean): (error: unknown) => never {
  const advice = takesTurns
    ? `choose a free ${option}.port, and a different one for each zooServer`
    : `if workers share ${option}.port, set zooServer so that they take turns, or run with --workers 1`;
  return (error) => {
    if (error instanceof PortError && error.code === 'EADDRINUSE') throw new Error(`${error.message}; ${advice}`);
    throw error;
  };
}

function hasUnseenFailure(
  { verdict: { claims, faults }, coverage }: TestReview,
  lastSeen: TestVerdict | undefined,
): boolean {
  if (claims.some(({ verdict }, at) => verdict === 'broken' && lastSeen?.claims[at]?.verdict !== 'broken')) return true;
  return !lastSeen && (missedFaults(faults).length > 0 || coverage === 'missed');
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
