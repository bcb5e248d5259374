import type { FileResult, Skip } from './reports.ts';
import type { Status } from './schedule.ts';

export interface StepResult {
  name: string;
  status: Status;
  /** Since the start of the whole run. */
  startMs: number;
  durationMs: number;
  budgetSeconds?: number | undefined;
  files: readonly FileResult[];
}

const slowestFiles = 20;
const slowestOverBudget = 5;
const mostFailures = 10;
const mostNamesPerGroup = 3;

export function seconds(ms: number): string {
  return `${Math.round(ms / 1000)} s`;
}

/** A step that failed without a failed test, such as a build, counts as one failure: a red run never says `0 failed`. */
export function countsOf(results: readonly StepResult[]): string {
  const outcomes = results.flatMap(({ status, files }) => {
    const own = files.flatMap((file) => file.outcomes);
    return status === 'failed' && !own.includes('failed') ? [...own, status] : own;
  });
  const count = (outcome: string) => `${outcomes.filter((other) => other === outcome).length} ${outcome}`;
  return ['passed', 'failed', 'skipped'].map(count).join(', ');
}

/** Each reason to skip, with its advice, and under it the tests that it affects. */
function skippedIn(files: readonly FileResult[]): string[] {
  const reasons = new Set(files.flatMap(({ skips = [] }) => skips.map(({ reason }) => reason)));
  return [...reasons].flatMap((reason) => {
    const tests = files.flatMap(({ file, skips = [] }) =>
      namesOf(skips.filter((skip) => skip.reason === reason)).map((name) => `  ${file} > ${name}`),
    );
    return [`Skipped: ${reason}`, ...tests, ''];
  });
}

function longSkipsIn(files: readonly FileResult[]): string[] {
  const count = files.reduce((sum, { longSkips = 0 }) => sum + longSkips, 0);
  return count === 0
    ? []
    : [`Long tests skipped: ${count}. To run them and all other unit tests: npm test -- --ci`, ''];
}

/** A viewer may show only the end of a long log, so the summary repeats what failed. */
function failedIn(files: readonly FileResult[]): string[] {
  const lines = files
    .filter(({ outcomes }) => outcomes.includes('failed'))
    .flatMap(({ file, failures }) => failures?.map((failure) => `  ${file} > ${failure}`) ?? `  ${file}`);
  if (lines.length === 0) return [];
  const rest = lines.length > mostFailures ? [`  and ${lines.length - mostFailures} more`] : [];
  return ['Failed', ...lines.slice(0, mostFailures), ...rest, ''];
}

/** Many tests of one group share a line. The step's log names each of them. */
function namesOf(skips: readonly Skip[]): string[] {
  return [...new Set(skips.map(({ titles }) => titles[0]))].flatMap((group) => {
    const names = skips.filter(({ titles }) => titles[0] === group).map(({ titles }) => titles.join(' > '));
    return names.length > mostNamesPerGroup ? [`${group} (${names.length} tests)`] : names;
  });
}

const column = (ms: number): string => seconds(ms).padStart(8);

function slowestIn(files: readonly FileResult[], count: number): string[] {
  return files
    .toSorted((a, b) => b.durationMs - a.durationMs)
    .slice(0, count)
    .map(({ file, durationMs }) => `${column(durationMs)}  ${file}`);
}

function overBudgetIn(results: readonly StepResult[]): string[] {
  return results.flatMap(({ name, durationMs, budgetSeconds = Infinity, files }) => {
    if (Math.round(durationMs / 1000) <= budgetSeconds) return [];
    const warning = `Warning: ${name} took ${seconds(durationMs)}, and its budget is ${budgetSeconds} s.`;
    return [warning, ...slowestIn(files, slowestOverBudget), ''];
  });
}

function stepTable(results: readonly StepResult[], totalMs: number): string[] {
  const hasBudgets = results.some(({ budgetSeconds }) => budgetSeconds !== undefined);
  const rows = results.map((result) => {
    const { name, status, startMs, durationMs, budgetSeconds, files } = result;
    if (status === 'blocked') return `${name.padEnd(32)}  not run`;
    const budget = budgetSeconds === undefined ? '' : column(budgetSeconds * 1000);
    const outcome = files.length > 0 ? countsOf([result]) : status;
    return `${name.padEnd(16)}${column(startMs)}${column(durationMs)}${budget}  ${outcome}`;
  });
  const headings = ['start', 'time', ...(hasBudgets ? ['budget'] : [])].map((heading) => heading.padStart(8));
  return [`${'Step'.padEnd(16)}${headings.join('')}`, ...rows, `${'Total'.padEnd(24)}${column(totalMs)}`];
}

/** The slowest files, the skipped tests, the time of each step, the failed tests, and the counts of all tests on the last line. */
export function summaryOf(results: readonly StepResult[], totalMs: number): string {
  const allFiles = results.flatMap(({ files }) => files);
  const slowest = slowestIn(allFiles, slowestFiles);
  return [
    ...(slowest.length > 0 ? ['Slowest files', ...slowest, ''] : []),
    ...skippedIn(allFiles),
    ...longSkipsIn(allFiles),
    ...overBudgetIn(results),
    ...stepTable(results, totalMs),
    '',
    ...failedIn(allFiles),
    countsOf(results),
  ].join('\n');
}
