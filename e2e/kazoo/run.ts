/**
 * kazoo's own tests against `zootrope serve`:
 *
 *   npm run test:kazoo [-- HOST:PORT[,HOST:PORT]]
 *
 * Given an address, against whatever serves there. What is needed is found or installed; when it cannot be had, that is
 * said, and under CI it is a failure.
 */
import { parseArgs } from 'node:util';
import { announce } from '../servers/finding.ts';
import { startServe } from '../servers/start-serve.ts';
import { reasonToSkip } from '../suite/needs.ts';
import { findKazoo, type Kazoo } from './find-kazoo.ts';
import { hangingTest, runTests, testTargets, type Outcome } from './run-tests.ts';

/** How many pass against Apache ZooKeeper 3.8.0, by kazoo's version: fewer means that some were not run. */
const passAgainstApache: Record<string, number> = { '2.8.0': 459 };

async function main(args: string[]): Promise<number> {
  const [hosts] = parseArgs({ args, allowPositionals: true }).positionals;
  const kazoo = findKazoo();
  if (!kazoo.found) {
    announce(`kazoo’s own tests are skipped: ${reasonToSkip(kazoo)!}`);
    return 0;
  }
  const server = hosts === undefined ? await startServe() : { hosts, stop: () => Promise.resolve() };
  try {
    const outcomes = await runAll(kazoo.found, server.hosts);
    await repeatRacingTests(kazoo.found, server.hosts, outcomes);
    return report(kazoo.found, server.hosts, outcomes);
  } finally {
    await server.stop();
  }
}

async function runAll(kazoo: Kazoo, hosts: string): Promise<Outcome[]> {
  const all: Outcome[] = [];
  for (const file of testTargets(kazoo)) {
    const began = performance.now();
    const outcomes = await runTests(kazoo, file, hosts);
    const durationMs = performance.now() - began;
    all.push(...outcomes);
    console.log(`${file.padEnd(28)} ${counts(outcomes)}  ${(durationMs / 1000).toFixed(1)} s`);
  }
  return all;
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
async function repeatRacingTests(kazoo: Kazoo, hosts: string, outcomes: Outcome[]): Promise<void> {
  for (const failed of outcomes.filter(isFailure)) {
    if (!racingTests.some((name) => failed.test.includes(name))) continue;
    announce(`${failed.test} has a race of its own and is run once more: ${failed.why}`);
    const [second] = await runTests(kazoo, failed.test, hosts);
    Object.assign(failed, second);
  }
}

function report(kazoo: Kazoo, hosts: string, outcomes: Outcome[]): number {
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
