/**
 * Builds, then runs the tests in two lanes: those that wait for real servers run beside those that compute.
 *
 *   npm test                    unit tests, short tests on ZooKeeper, the main browser journeys
 *   npm run test:all            also the long tests, kazoo's own suite, all journeys, Firefox and WebKit
 *   npm test -- --ci            also types, lint, format and publint
 *   npm test -- STEP…           only these steps, and what they need
 *   npm test -- unit            for example: needs no server, browser or site
 *   npm test -- --list          prints the steps and their commands instead; combines with the above
 *
 * Each step's whole output is in test-results/steps/STEP.log. The exit code is 1 if a step failed.
 */
import { parseArgs } from 'node:util';
import { runSuite } from './run-suite.ts';
import { stepsNamed, stepsOf } from './steps.ts';

const flag = { type: 'boolean' } as const;
const { values, positionals } = parseArgs({ options: { all: flag, ci: flag, list: flag }, allowPositionals: true });
const suite = values.ci ? 'ci' : values.all ? 'all' : 'quick';
// Read by sampled.ts and needs.ts.
process.env['ZOOTROPE_SUITE'] = suite;
const steps = positionals.length > 0 ? stepsNamed(positionals) : stepsOf(suite);

if (values.list) {
  for (const { name, command } of steps) console.log(`${name.padEnd(14)} ${command}`);
} else {
  const interrupted = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => interrupted.abort());
  console.log(`Steps: ${steps.map(({ name }) => name).join(', ')}`);
  const passed = await runSuite(steps, {
    folder: 'test-results/steps',
    out: process.stdout,
    signal: interrupted.signal,
  });
  process.exitCode = interrupted.signal.aborted ? 130 : passed ? 0 : 1;
}
