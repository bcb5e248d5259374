/** Keeps CI within its budget. See e2e/README.md. */
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { ciTests } from './ci-tests.ts';
import { readFileSeconds, stepSeconds, withResults } from './file-seconds.ts';
import { schedule } from './schedule.ts';
import { changedBudgetSeconds } from './select-tests.ts';
import { filesOf } from './step-files.ts';
import { stepsOf } from './steps.ts';

const steps = stepsOf('ci');
const recorded = readFileSeconds();

test.each(steps.filter(({ workers }) => workers))('the files of $name fit its budget', (step) => {
  const seconds = (ciTests[step.name] ?? filesOf(step)).map((file) => recorded[file] ?? 0);
  const advice = 'take a file off the list in ci-tests.ts, or make a slow unit test a long one';
  expect(stepSeconds(seconds, step.workers!), advice).toBeLessThanOrEqual(step.budgetSeconds!);
});

describe.each(Object.entries(ciTests))('the list of %s', (name, listed) => {
  const all = filesOf(steps.find((step) => step.name === name)!);

  test('has only files of that step, each once', () => {
    expect(listed.toSorted()).toEqual(all.filter((file) => listed.includes(file)));
  });

  test('has a recorded time for each', () => {
    const advice = `run: npm test -- --ci --record ${name}`;
    expect(
      listed.filter((file) => !(file in recorded)),
      advice,
    ).toEqual([]);
  });

  test('has a file from every area', () => {
    const areaOf = (file: string) => /^(core\/[^/]+|lessons|web|e2e)\//.exec(file)![1];
    expect(new Set(listed.map(areaOf))).toEqual(new Set(all.map(areaOf)));
  });
});

test('the package, the last release’s programs, and the verdicts of every release are listed', () => {
  const kept = ['programs.live.long', 'verdicts.long'].map((name) => `e2e/kept/${name}.test.ts`);
  expect(Object.values(ciTests).flat()).toEqual(expect.arrayContaining([...kept, 'e2e/built/package.long.test.ts']));
});

test('every step has a budget, and on two processors they add up to 30 minutes with the tests of a change', async () => {
  expect(steps.filter(({ budgetSeconds }) => !budgetSeconds)).toEqual([]);
  vi.useFakeTimers({ now: 0 });
  onTestFinished(() => void vi.useRealTimers());
  // The sites of the documentation tools come on top, and only when their plugins change.
  const usual = steps.filter(({ name }) => name !== 'docs-tools');
  const ending = schedule(usual, {
    processors: 2,
    signal: new AbortController().signal,
    run: ({ budgetSeconds }) => new Promise((resolve) => setTimeout(resolve, budgetSeconds! * 1000, 'passed')),
  });
  await vi.runAllTimersAsync();
  await ending;
  expect(Date.now() / 1000 + changedBudgetSeconds).toBeLessThanOrEqual(30 * 60);
});

test('recording on a fast machine makes no room, shows a file that has grown, and ignores one that failed', () => {
  const result = (file: string, seconds: number, outcome: 'passed' | 'failed' = 'passed') => {
    return { file, durationMs: seconds * 1000, outcomes: [outcome] };
  };
  const before = { a: 10, b: 20, c: 30, grown: 10, failed: 50, unrun: 7 };
  const results = [result('a', 5), result('b', 10), result('c (chromium)', 15), result('grown', 20), result('new', 4)];
  expect(withResults(before, [...results, result('failed', 1, 'failed')])).toEqual({ ...before, grown: 40, new: 8 });
});
