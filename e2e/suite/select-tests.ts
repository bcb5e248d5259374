/** Which of the slow test files CI runs: a fixed list, and as many tests of what has changed as fit in their budget. */
import { posix } from 'node:path';
import { stepSeconds, type FileSeconds } from './file-seconds.ts';

/** For all steps together. Without it, moving a folder would select everything. */
export const changedBudgetSeconds = 300;

/** Assumed for a file that has no record yet. */
const unrecordedSeconds = 60;

export interface StepTests {
  name: string;
  workers: number;
  all: readonly string[];
  listed: readonly string[];
}

export interface Selection {
  /** By step: the files to run beyond the listed ones, and the time that they add. */
  added: Map<string, { files: string[]; seconds: number }>;
  /** Tests of what has changed that didn't fit. */
  leftOut: string[];
}

/** Takes the changed tests first, and then those of changed sources; within each group, the quickest first. */
export function selectTests(steps: readonly StepTests[], changed: readonly string[], recorded: FileSeconds): Selection {
  const secondsOf = (file: string): number => recorded[file] ?? unrecordedSeconds;
  const sources = changed.filter((file) => !/\.(test|spec)\.ts$/.test(file));
  const others = steps
    .flatMap((step) => step.all.filter((file) => !step.listed.includes(file)).map((file) => ({ step, file })))
    .sort((a, b) => secondsOf(a.file) - secondsOf(b.file));
  const candidates = new Set([
    ...others.filter(({ file }) => changed.includes(file)),
    ...others.filter(({ file }) => sources.some((source) => isTestOf(file, source))),
  ]);
  const added: Selection['added'] = new Map(steps.map(({ name }) => [name, { files: [], seconds: 0 }]));
  const leftOut: string[] = [];
  let spareSeconds = changedBudgetSeconds;
  for (const { step, file } of candidates) {
    const own = added.get(step.name)!;
    const before = [...step.listed, ...own.files].map(secondsOf);
    const seconds = stepSeconds([...before, secondsOf(file)], step.workers) - stepSeconds(before, step.workers);
    if (seconds > spareSeconds) {
      leftOut.push(file);
      continue;
    }
    own.files.push(file);
    own.seconds += seconds;
    spareSeconds -= seconds;
  }
  return { added, leftOut };
}

/** A test stands beside its subject. Those in `e2e` don't, so `web/pages/map/…` selects the one with `map` in its path. */
function isTestOf(test: string, source: string): boolean {
  const folder = posix.dirname(source);
  if (posix.dirname(test) === folder.replace(/\/fixtures(\/.*)?$/, '')) return true;
  const [area, ...words] = test.split(/[/.-]/);
  return area === 'e2e' && !source.startsWith('docs/') && folder.split('/').some((name) => words.includes(name));
}
