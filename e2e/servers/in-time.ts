import { setTimeout as delay } from 'node:timers/promises';
import type { TestContext } from 'vitest';
import { announce, isCi } from './finding.ts';

/** How long it is tried whether a process gets a processor, and which part of that time it has to get: beside a few others it does. */
const [triedMs, share] = [200, 1 / 3];
const mostRuns = 5;
/** How long a repeat waits for a burst of load to pass, such as other tests starting their servers. */
const patienceMs = 30_000;

/**
 * Makes a real run, checks what depends on the machine's speed, and repeats a run that was late. On a busy machine it returns the late
 * run instead: the caller can still check what must always hold, and the test is reported as skipped unless that fails.
 *
 * CI never skips, or its own load could switch these checks off unnoticed.
 *
 * @param check throws when the run was late.
 * @param isReal a simulated run is never late: it has to be right at once.
 * @param context needed to skip a concurrent test.
 */
export async function inTime<T>(
  run: () => Promise<T>,
  check: (result: T) => void,
  isReal = true,
  context?: TestContext,
): Promise<T> {
  for (let runs = 1; ; runs++) {
    const result = await run();
    try {
      check(result);
      return result;
    } catch (error) {
      if (!isReal) throw error;
      const why = String(error).split('\n')[0];
      const test = !isCi() && isBusy() && (context ?? (await currentTest()));
      if (test) {
        const note = `skipped, because this machine is too busy to be in time: ${why}`;
        announce(note);
        test.task.meta.skipReason =
          'this machine was too busy for a timing check\nTo enable: run the tests when it is idle';
        test.onTestFinished(({ task }) => test.skip(task.result?.state === 'pass', note));
        return result;
      }
      if (runs === mostRuns) throw error;
      announce(`run ${runs} of at most ${mostRuns} was late and is repeated: ${why}`);
      await untilCalm();
    }
  }
}

async function currentTest(): Promise<TestContext | undefined> {
  // Loaded late, because scripts import this file too.
  const test = (await import('vitest')).TestRunner.getCurrentTest();
  return test?.concurrent ? undefined : test?.context;
}

async function untilCalm(): Promise<void> {
  const deadline = performance.now() + patienceMs;
  while (isBusy() && performance.now() < deadline) await delay(2000);
}

/** @returns whether a process that has something to do mostly waits for a processor. */
function isBusy(): boolean {
  const [began, before] = [performance.now(), process.cpuUsage()];
  while (performance.now() - began < triedMs);
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000 < share * (performance.now() - began);
}
