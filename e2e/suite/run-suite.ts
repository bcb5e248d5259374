import { appendFileSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { runCommand } from './processes.ts';
import { showProgress, type Output, type Progress } from './progress.ts';
import { readReport } from './reports.ts';
import { schedule } from './schedule.ts';
import type { Step } from './steps.ts';
import { countsOf, seconds, summaryOf, type StepResult } from './summary.ts';

export interface Settings {
  /** Receives each step's whole output as NAME.log, and its report as NAME.json. */
  folder: string;
  out: Output;
  signal: AbortSignal;
  /** Is told of each step that has run. */
  onResult?: (result: StepResult) => void;
}

/** Vitest and Playwright print a line for each test that ends. */
const [passedTest, failedTest] = [/^\s*✓ /, /^\s*[×✘] /];
/** What `announce` writes, such as an install or a timing check that was skipped. */
const notice = /^zootrope tests: /;

/** Runs the steps. A failed check or build prints its output at once, and failed tests above the summary. @returns whether all passed. */
export async function runSuite(steps: readonly Step[], settings: Settings): Promise<boolean> {
  const { folder, out, signal } = settings;
  mkdirSync(folder, { recursive: true });
  const progress = showProgress(out);
  const beganMs = performance.now();
  const ended = new Map<string, StepResult>();

  async function run(step: Step, yields: boolean): Promise<'passed' | 'failed'> {
    const startMs = performance.now() - beganMs;
    const { status, files } = await runStep(step, yields, progress, settings);
    const { name, budgetSeconds } = step;
    const result = { name, status, files, startMs, durationMs: performance.now() - beganMs - startMs, budgetSeconds };
    ended.set(name, result);
    settings.onResult?.(result);
    const counts = files.length > 0 ? ` (${countsOf([result])})` : '';
    progress.print(`${step.name} ${status} in ${seconds(result.durationMs)}${counts}`);
    if (status === 'failed' && !step.report && !signal.aborted) progress.print(failureOf(step.name, folder));
    return status;
  }

  const statuses = await schedule(steps, { processors: availableParallelism(), run, signal }).finally(progress.stop);
  const results = [...statuses].map(
    ([name, status]) => ended.get(name) ?? { name, status, startMs: 0, durationMs: 0, files: [] },
  );
  const failedTests = steps.filter(({ name, report }) => report && statuses.get(name) === 'failed');
  if (!signal.aborted) for (const { name } of failedTests) out.write(failureOf(name, folder));
  out.write(`\n${summaryOf(results, performance.now() - beganMs)}\n`);
  return results.every(({ status }) => status === 'passed');
}

async function runStep(step: Step, yields: boolean, progress: Progress, { folder, signal }: Settings) {
  const [log, report] = [join(folder, `${step.name}.log`), join(folder, `${step.name}.json`)];
  const command = step.command.replace('$REPORT', report);
  rmSync(report, { force: true });
  writeFileSync(log, `$ ${command}\n`);
  const activity = { beganMs: performance.now(), tests: 0 };

  function onLine(colored: string): void {
    const line = stripVTControlCharacters(colored);
    appendFileSync(log, `${line}\n`);
    if (passedTest.test(line) || failedTest.test(line)) activity.tests++;
    if (failedTest.test(line) || notice.test(line)) progress.print(`${step.name}: ${line.replace(notice, '').trim()}`);
  }

  progress.running.set(step.name, activity);
  // In another step, a test that runs Playwright would inherit it and overwrite the step's report.
  const env: Record<string, string> = step.report === 'playwright' ? { PLAYWRIGHT_JSON_OUTPUT_FILE: report } : {};
  const isClean = await runCommand(command, { env, yields, signal, onLine });
  progress.running.delete(step.name);
  const files = step.report && existsSync(report) ? readReport(step.report, readFileSync(report, 'utf8')) : [];
  return { status: isClean ? 'passed' : 'failed', files } as const;
}

/** A step's whole output, except for the tests that passed. */
function failureOf(name: string, folder: string): string {
  const log = join(folder, `${name}.log`);
  const lines = readFileSync(log, 'utf8').split('\n');
  return `\n── ${name} failed (${log})\n${lines.filter((line) => !passedTest.test(line)).join('\n')}`;
}
