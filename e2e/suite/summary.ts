import type { FileResult, Skip } from './reports.ts';
import type { Status } from './schedule.ts';

export interface StepResult {
  name: string;
  status: Status;
  /** Since the start of the whole run. */
  startMs: number;
  durationMs: number;
  files: readonly FileResult[];
}

const slowestFiles = 20;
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
    : [`Long tests skipped: ${count}. To run them and all other test files: npm test -- --ci`, ''];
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

/** The slowest files, the skipped tests, the time of each step, the failed tests, and the counts of all tests on the last line. */
export function summaryOf(results: readonly StepResult[], totalMs: number): string {
  const column = (ms: number) => seconds(ms).padStart(8);
  const allFiles = results.flatMap(({ files }) => files);
  const slowest = allFiles
    .toSorted((a, b) => b.durationMs - a.durationMs)
    .slice(0, slowestFiles)
    .map(({ file, durationMs }) => `${column(durationMs)}  ${file}`);
  const steps = results.map((result) => {
    const { name, status, startMs, durationMs, files } = result;
    if (status === 'blocked') return `${name.padEnd(30)}  not run`;
    return `${name.padEnd(14)}${column(startMs)}${column(durationMs)}  ${files.length > 0 ? countsOf([result]) : status}`;
  });
  return [
    ...(slowest.length > 0 ? ['Slowest files', ...slowest, ''] : []),
    ...skippedIn(allFiles),
    ...longSkipsIn(allFiles),
    `${'Step'.padEnd(14)}${'start'.padStart(8)}${'time'.padStart(8)}`,
    ...steps,
    `${'Total'.padEnd(22)}${column(totalMs)}`,
    '',
    ...failedIn(allFiles),
    countsOf(results),
  ].join('\n');
}
