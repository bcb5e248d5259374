import { join } from 'node:path';
import { globSync } from 'tinyglobby';
import { projects } from '../../vitest.config.ts';
import type { Step } from './steps.ts';

const cwd = join(import.meta.dirname, '../..');

/** @returns the test files that a step runs when it is given none, sorted. */
export function filesOf({ command }: Step): string[] {
  const names: readonly string[] = command.match(/(?<=--project )\S+/g) ?? [];
  // Playwright's configuration can't be imported without finding a browser.
  if (names.includes('chromium'))
    return globSync('e2e/journeys/**/*.spec.ts', { cwd, ignore: '**/dev-server/**' }).sort();
  return projects
    .filter(({ test }) => names.includes(test!.name as string))
    .flatMap(({ test }) => globSync(test!.include!, { cwd, ignore: test!.exclude! }))
    .sort();
}
