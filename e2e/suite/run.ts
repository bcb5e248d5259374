/**
 * Runs one of three suites, each of which includes the one before it:
 *
 *   npm test                    quick cases of every area, a real ZooKeeper, and a few journeys on the development server
 *   npm test -- --ci            also format, lint, types, all unit tests, the built site and package, and chosen long tests
 *   npm run test:all            also every long test, the sweeps in full, Firefox, WebKit and kazoo's own suite
 *
 *   npm test -- STEP…           only these steps, and what they need; with --ci or --all, as that suite runs them
 *   npm test -- unit            for example: needs no server, browser or site
 *   npm test -- --ci unit       the same, with every unit test file
 *   npm test -- --ci --record   also writes each file's time to e2e/suite/file-seconds.json
 *   npm test -- --list          prints the steps and their commands instead; combines with the above
 *
 * As root on Debian or Ubuntu, it installs the system packages that are missing, and names them first.
 * Each step's whole output is in test-results/steps/STEP.log. The exit code is 1 if a step failed.
 */
import { parseArgs } from 'node:util';
import { packagesFor } from '../servers/apt.ts';
import { runSuite } from './run-suite.ts';
import { smallestSuiteOf, stepsNamed, stepsOf, type Step } from './steps.ts';
import { systemPackages } from './system-packages.ts';

/** Names what the steps of `npm test` will install. The larger suites announce each further package as they come to it. */
async function announceInstalls(steps: readonly Step[]): Promise<void> {
  const finders = steps.filter(({ suite }) => suite === 'quick').flatMap(({ name }) => systemPackages[name] ?? []);
  const packages: string[] = [];
  for (const find of finders) packages.push(...(await packagesFor(find)));
  if (packages.length > 0) console.log(`About to install with apt-get: ${packages.join(', ')}`);
}

const flag = { type: 'boolean' } as const;
const { values, positionals } = parseArgs({
  options: { all: flag, ci: flag, list: flag, record: flag },
  allowPositionals: true,
});
const named = stepsNamed(positionals);
const suite = values.all ? 'all' : values.ci ? 'ci' : smallestSuiteOf(named);
// Read by sampled.ts and needs.ts.
process.env['ZOOTROPE_SUITE'] = suite;
if (values.record && suite !== 'ci') throw new Error('--record takes the times of CI, so it needs --ci');
const chosen = named.length > 0 ? named : stepsOf(suite);
// Imported late, because it loads Vitest.
const ci = suite === 'ci' ? await import('./ci-steps.ts') : undefined;
const { steps, notes } = ci?.withCiFiles(chosen) ?? {
  steps: chosen.map(({ budgetSeconds: _, ...step }) => step),
  notes: [],
};
for (const note of notes) console.log(note);

if (values.list) {
  for (const { name, command } of steps) console.log(`${name.padEnd(16)} ${command}`);
} else {
  console.log(`Steps: ${steps.map(({ name }) => name).join(', ')}`);
  await announceInstalls(steps);
  const interrupted = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => interrupted.abort());
  const passed = await runSuite(steps, {
    folder: 'test-results/steps',
    out: process.stdout,
    signal: interrupted.signal,
    onResult: values.record ? ci!.recordSeconds : undefined,
  });
  process.exitCode = interrupted.signal.aborted ? 130 : passed ? 0 : 1;
}
