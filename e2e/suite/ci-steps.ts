/** What `npm test -- --ci` adds to the table of steps: it chooses their files, and can record their times. */
import { existsSync, writeFileSync } from 'node:fs';
import { changedFiles } from './changed-files.ts';
import { ciTests } from './ci-tests.ts';
import { readFileSeconds, secondsFile, withResults } from './file-seconds.ts';
import { selectSites } from './select-sites.ts';
import { selectTests, type StepTests } from './select-tests.ts';
import { filesOf } from './step-files.ts';
import { stepsOf, type Step } from './steps.ts';
import type { StepResult } from './summary.ts';

/** @returns the steps with their files, each with the budget of the added ones too, and lines that say what was chosen. */
export function withCiFiles(steps: readonly Step[]): { steps: Step[]; notes: string[] } {
  // From all steps, so that one that is named alone runs the same files.
  const tests = stepsOf('ci').flatMap((step): StepTests[] => {
    const { name, workers = 1 } = step;
    return name in ciTests ? [{ name, workers, all: filesOf(step), listed: ciTests[name]! }] : [];
  });
  const changed = changedFiles();
  const { added, leftOut } = selectTests(tests, changed ?? [], readFileSeconds());
  const own = tests.filter(({ name }) => steps.some((step) => step.name === name));
  const counts = own.map(({ name, all, listed }) => {
    return `${name} runs ${listed.length} listed files and ${added.get(name)!.files.length} for the change, of ${all.length}`;
  });
  const missed = leftOut.filter((file) => own.some(({ all }) => all.includes(file)));
  const notes = [
    ...(changed ? [] : ['There is no Git history to show what has changed, so only the listed files run.']),
    ...counts,
    ...(missed.length > 0 ? ['Tests of the change that don’t fit, and run only in `npm run test:all`:'] : []),
    ...missed.map((file) => `  ${file}`),
  ];
  function withFiles(step: Step): Step {
    const more = added.get(step.name);
    if (!more) return step;
    const files = [...ciTests[step.name]!, ...more.files].map((file) => JSON.stringify(file));
    return {
      ...step,
      command: `${step.command} ${files.join(' ')}`,
      budgetSeconds: step.budgetSeconds! + more.seconds,
    };
  }
  return withSites(steps.map(withFiles), notes, changed ?? []);
}

/** Gives the step `docs-tools` the sites that the change can break, or drops it if there are none. */
function withSites(steps: Step[], notes: string[], changed: readonly string[]): { steps: Step[]; notes: string[] } {
  const step = steps.find(({ name }) => name === 'docs-tools');
  if (!step) return { steps, notes };
  const all = filesOf(step);
  const files = selectSites(all, changed);
  const command = [step.command, ...files.map((file) => JSON.stringify(file))].join(' ');
  return {
    steps: steps.flatMap((each) => (each !== step ? each : files.length > 0 ? { ...step, command } : [])),
    notes: [...notes, `docs-tools runs ${files.length} files for the change, of ${all.length}`],
  };
}

/** Updates file-seconds.json with one step's files, and drops those that no longer exist. */
export function recordSeconds({ name, files }: StepResult): void {
  if (!stepsOf('ci').some((step) => step.name === name && step.workers !== undefined)) return;
  const recorded = withResults(readFileSeconds(), files);
  const entries = Object.entries(recorded).filter(([file]) => existsSync(file));
  entries.sort(([a], [b]) => (a < b ? -1 : 1));
  writeFileSync(secondsFile, `${JSON.stringify(Object.fromEntries(entries), null, 2)}\n`);
}
