/**
 * kazoo's own tests against `zootrope serve`:
 *
 *   npm run test:kazoo [-- [HOST:PORT[,HOST:PORT]] [--report FILE]]
 *
 * Given an address, against whatever serves there. What is needed is found or installed; when it cannot be had, that is
 * said, and under CI it is a failure. --report writes each file's time and outcomes as JSON.
 */
import { writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { announce } from '../servers/finding.ts';
import { startServe } from '../servers/start-serve.ts';
import { reasonToSkip } from '../suite/needs.ts';
import type { FileResult } from '../suite/reports.ts';
import { findKazoo, type Kazoo } from './find-kazoo.ts';
import { hangingTest, runTests, testTargets, type Outcome } from './run-tests.ts';

/** How many pass against Apache ZooKeeper 3.8.0, by kazoo's version: fewer means that some were not run. */
const passAgainstApache: Record<string, number> = { '2.8.0': 459 };

interface FileRun {
  file: string;
  durationMs: number;
  outcomes: Outcome[];
}

async function main(args: string[]): Promise<number> {
  const { values, positionals } = parseArgs({ args, options: { report: { type: 'string' } }, allowPositionals: true });
  const [hosts] = positionals;
  const kazoo = findKazoo();
  const save = (results: FileResult[]) => {
    if (values.report !== undefined) writeFileSync(values.report, JSON.stringify(results));
  };
  if (!kazoo.found) {
    const skips = [{ titles: ['kazoo’s own test suite'], reason: reasonToSkip(kazoo)! }];
    save([{ file: 'kazoo/tests', durationMs: 0, outcomes: ['skipped'], skips }]);
    return 0;
  }
  const server = hosts === undefined ? await startServe() : { hosts, stop: () => Promise.resolve() };
  try {
    const runs = await runAll(kazoo.found, server.hosts);
    await repeatRacingTests(kazoo.found, server.hosts, runs);
    save(runs.map(resultOf));
    return report(kazoo.found, server.hosts, runs);
  } finally {
    await server.stop();
  }
}

async function runAll(kazoo: Kazoo, hosts: string): Promise<FileRun[]> {
  const runs: FileRun[] = [];
  for (const file of testTargets(kazoo)) {
    const began = performance.now();
    const outcomes = await runTests(kazoo, file, hosts);
    const durationMs = performance.now() - began;
    runs.push({ file, durationMs, outcomes });
    console.log(`${file.padEnd(28)} ${counts(outcomes)}  ${(durationMs / 1000).toFixed(1)} s`);
  }
  return runs;
}

/** kazoo's tests that contain a race of their own, which a busy machine can lose against any server. */
const racingTests = [
  // They give a thread a fixed time to get an entry.
  'LockingQueue',
  // It queues a write and then a disconnect. If the test's thread is preempted between the two, the write succeeds.
  'test_connection_dropped',
  hangingTest,
];

/** Repeats each failed racing test once. Its second outcome replaces the first. */
async function repeatRacingTests(kazoo: Kazoo, hosts: string, runs: FileRun[]): Promise<void> {
  for (const failed of runs.flatMap(({ outcomes }) => outcomes).filter(isFailure)) {
    if (!racingTests.some((name) => failed.test.includes(name))) continue;
    announce(`${failed.test} has a race of its own and is run once more: ${failed.why}`);
    const [second] = await runTests(kazoo, failed.test, hosts);
    Object.assign(failed, second);
  }
}

function resultOf({ file, durationMs, outcomes }: FileRun): FileResult {
  return { file: `kazoo/tests/${file}`, durationMs, outcomes: outcomes.map(({ outcome }) => outcome) };
}

function report(kazoo: Kazoo, hosts: string, runs: FileRun[]): number {
  const outcomes = runs.flatMap((run) => run.outcomes);
  const failed = outcomes.filter(isFailure);
  for (const { test, why } of failed) console.log(`FAILED ${test}\n  ${why.replaceAll('\n', '\n  ')}`);
  const passed = outcomes.length - failed.length - outcomes.filter(({ outcome }) => outcome === 'skipped').length;
  const expected = passAgainstApache[kazoo.version] ?? 1;
  const shortfall = passed < expected ? `; ${expected} pass against Apache ZooKeeper` : '';
  console.log(`kazoo ${kazoo.version} against ${hosts}: ${counts(outcomes)}${shortfall}`);
  return failed.length > 0 || passed < expected ? 1 : 0;
}

const isFailure = ({ outcome }: Outcome) => outcome === 'failed';

function counts(outcomes: Outcome[]): string {
  const count = (which: Outcome['outcome']) => outcomes.filter(({ outcome }) => outcome === which).length;
  return `${count('passed')} passed, ${count('skipped')} skipped, ${count('failed')} failed`;
}

process.exitCode = await main(process.argv.slice(2));
