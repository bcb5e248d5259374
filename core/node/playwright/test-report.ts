/** Collects the results of a Playwright test's fixtures, and attaches them if the test fails. */
import { writeFile } from 'node:fs/promises';
import type { IncomingMessage } from 'node:http';
import { stripVTControlCharacters } from 'node:util';
import type { TestInfo } from 'playwright/test';
import type { SeenRun } from '../../authoring/language/own-code/seen-steps.ts';
import { withoutCredentials } from '../../text/credentials.ts';
import type { CallsResult } from '../calls/result.ts';
import type { ServiceHost } from '../calls/service-host.ts';
import type { TestVerdict } from '../serve/trial/outcome.ts';
import type { TestContext, TrialHistory, TrialReport } from '../serve/trial/test-context.ts';
import { hostNowMs } from '../recorder/host-clock.ts';
import { preciseDateMs } from '../wire/date-ms.ts';
import { withVisibleControls } from '../wire/terminal.ts';
import type { ServiceListener } from './forward-requests.ts';
import type { Arrival, TestStory } from './test-story.ts';

interface RunResult {
  /** Why it fails the test, if it does. */
  failure: string | undefined;
  /** The status of the last verdict that the test has read. */
  seen: TestVerdict['status'] | undefined;
}

interface ZooResult extends RunResult {
  verdict: TestVerdict;
  history: (startedAtMs: number) => Promise<TrialHistory>;
  draw: (context: TestContext) => Promise<TrialReport>;
}

interface ServiceResult extends RunResult {
  verdict: CallsResult;
}

interface Results {
  zoo?: ZooResult;
  service?: ServiceResult;
  /** The run behind the service's verdict. */
  played?: SeenRun;
  /** By the request's id. */
  arrivals: Map<string, Arrival>;
  /** The result that failed a test which had passed until then. */
  cause?: ZooResult | ServiceResult;
}

export interface TestReport extends ServiceHost {
  /** Lets an ensemble's checks see the requests to the service. */
  forwardRequests(to: ServiceListener | undefined): void;
  /** Rejects if the result fails the test. */
  addZoo(result: ZooResult): Promise<void>;
  /** Rejects if the result fails the test. */
  addService(result: ServiceResult): Promise<void>;
  /** Call it after the last result. Does nothing unless the test has failed. */
  attach(): Promise<void>;
}

const howToExpectBroken =
  'If the test is meant to show this bug, replace its assertion on the verdict with test.fail().';

/** @param startedAtMs zero on the test's clock, in milliseconds since 1970. */
export function testReport(testInfo: TestInfo, startedAtMs: number = Date.now()): TestReport {
  const results: Results = { arrivals: new Map() };
  const arriving = new WeakMap<IncomingMessage, Arrival>();
  let listener: ServiceListener | undefined;
  async function add(type: string, result: ZooResult | ServiceResult): Promise<void> {
    if (result.failure === undefined) return;
    if (testInfo.status === 'passed') results.cause = result;
    const { verdict, failure, seen } = result;
    // The test may have failed by asserting on this very verdict.
    if (!results.cause && testInfo.errors.some(({ message }) => message?.includes(failure))) return;
    // A test that failed early leaves things untested, which is no further error.
    if (results.cause || verdict.status === 'broken') {
      const hasStory = result === results.service || results.arrivals.size > 0;
      const story = hasStory && (await storyOf(results, startedAtMs))?.text;
      const needsAdvice = seen === 'broken' && results.cause === result && testInfo.expectedStatus === 'passed';
      fail(failure, [story, needsAdvice && howToExpectBroken].filter(Boolean).join('\n\n'));
    }
    testInfo.annotations.push({ type, description: withVisibleControls(wrapped(failure)) });
  }
  return {
    startedAtMs,
    forwardRequests(to) {
      listener = to;
    },
    onRequest(request, response) {
      arriving.set(request, {
        atMs: preciseDateMs() - startedAtMs,
        hostMs: hostNowMs(),
        port: request.socket.remotePort,
      });
      return listener?.onRequest(request, response);
    },
    onAdmitted(request, id) {
      results.arrivals.set(id, { ...arriving.get(request)!, sender: listener?.senderOf(request) });
    },
    onPort: (isOpen) => listener?.onPort(isOpen),
    onJudged(played) {
      results.played = played;
    },
    addZoo(result) {
      results.zoo = result;
      return add('zootrope', result);
    },
    addService(result) {
      results.service = result;
      return add('zootrope-service', result);
    },
    async attach() {
      if (testInfo.status !== 'passed' && testInfo.status !== 'skipped')
        await attachAll(testInfo, results, startedAtMs);
    },
  };
}

/** @returns undefined if the test has no service. */
async function storyOf({ zoo, played, arrivals }: Results, startedAtMs: number): Promise<TestStory | undefined> {
  if (!played) return undefined;
  // Loaded on demand: a test that passes reads no recording.
  const { testStory } = await import('./test-story.ts');
  // The ensemble's process may be gone, which the attachments report.
  const history = await zoo?.history(startedAtMs).catch(() => undefined);
  return testStory(played, arrivals, history ?? { holdings: [], notes: [] }, startedAtMs);
}

/** Each picture also shows the main events of the other. */
async function attachAll(testInfo: TestInfo, results: Results, startedAtMs: number): Promise<void> {
  const { zoo, service, cause } = results;
  const failureBeside = (result: object) => (result === cause ? undefined : failureOf(testInfo));
  const story = service && (await storyOf(results, startedAtMs));
  const drawn = await zoo
    ?.draw({ startedAtMs, failure: failureBeside(zoo), service: story?.service })
    .catch((error: unknown) => {
      // Its process may be gone. The verdicts and the service's pictures still help.
      testInfo.annotations.push({
        type: 'zootrope',
        description: `No figure of ZooKeeper: ${(error as Error).message}`,
      });
      return undefined;
    });
  const runs: { prefix: string; result: ZooResult | ServiceResult; pictures: TrialReport }[] = [];
  if (zoo) runs.push({ prefix: 'zootrope', result: zoo, pictures: drawn ?? {} });
  if (service && story) {
    const { callsPage, callsPicture } = await import('../calls/calls-pictures.ts');
    const [svg, html] = [callsPicture, callsPage].map((draw) => draw(story.played, story, failureBeside(service)));
    runs.push({ prefix: 'zootrope-service', result: service, pictures: { svg, html } });
  }
  runs.sort((a, b) => rankOf(a.result, cause) - rankOf(b.result, cause));
  for (const { prefix, result, pictures } of runs) await attachRun(testInfo, prefix, result.verdict, pictures);
}

/** The lowest rank best explains the failure. In a tie ZooKeeper comes first, since its picture has the requests too. */
function rankOf(result: ZooResult | ServiceResult, cause: Results['cause']): number {
  const { verdict } = result;
  const failsTest = result.failure !== undefined;
  const isBroken = verdict.status === 'broken';
  const isBystander = 'faults' in verdict && verdict.faults.length === 0;
  return [isBroken && failsTest, failsTest && cause !== undefined, isBroken, failsTest, !isBystander, true].indexOf(
    true,
  );
}

const longestFailure = 200;

/** @returns the first line of the test's first error, as a sentence. */
function failureOf({ status, errors: [error] }: TestInfo): string {
  if (status === 'timedOut') return 'The test timed out.';
  const message = stripVTControlCharacters(error?.message ?? error?.value ?? 'it was interrupted');
  const [line = ''] = withoutCredentials(message)
    .replaceAll('\n  ', ' ')
    .replace(/^Error: /, '')
    .split(/\n| \/\/ /);
  return `The test failed: ${line.length > longestFailure ? `${line.slice(0, longestFailure)}…` : line.replace(/[^.?!]$/, '$&.')}`;
}

export function fail(why: string, story: string): never {
  const error = new Error(withVisibleControls(`${wrapped(why)}\n\n${story}`.trimEnd()));
  // With a stack, the report would quote this file above the picture.
  error.stack = String(error);
  throw error;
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
  // As files, so that reporters for the terminal print their paths.
  const save = async (file: string, content: string | Uint8Array): Promise<string> => {
    await writeFile(testInfo.outputPath(file), content);
    return testInfo.outputPath(file);
  };
  if (svg !== undefined) {
    const name = `${prefix}-figure`;
    const vector = { path: await save(`${name}.svg`, svg), contentType: 'image/svg+xml' };
    const png = await (await import('./figure-png.ts')).figurePng(svg);
    await testInfo.attach(name, png ? { path: await save(`${name}.png`, png), contentType: 'image/png' } : vector);
  }
  if (html !== undefined)
    await testInfo.attach(`${prefix}-run`, { path: await save(`${prefix}-run.html`, html), contentType: 'text/html' });
}
