import { setTimeout as delay } from 'node:timers/promises';
import { announce, isCi } from './finding.ts';

/** How long it is tried whether a process gets a processor, and which part of that time it has to get: beside a few others it does. */
const [triedMs, share] = [200, 1 / 3];
const mostRuns = 5;
/** How long a repeat waits for a burst of load to pass, such as other tests starting their servers. */
const patienceMs = 30_000;

/**
 * Makes a real run and checks what depends on how quick the machine was: that something took no longer than it may, or that what was to go
 * wrong did. A run that was late for once is made again. On a machine that is too busy to be in time at all this says nothing, and isn't
 * asked: what must hold in every run is for the caller to check, on the run that comes back.
 *
 * CI leaves nothing open, or its own load could switch these checks off unnoticed: there, one of the runs has to be in time.
 *
 * @param check throws when the run was late.
 * @param isReal a simulated run is never late: it has to be right at once.
 */
export async function inTime<T>(run: () => Promise<T>, check: (result: T) => void, isReal = true): Promise<T> {
  for (let runs = 1; ; runs++) {
    const result = await run();
    try {
      check(result);
      return result;
    } catch (error) {
      if (!isReal) throw error;
      const why = String(error).split('\n')[0];
      if (!isCi() && isBusy()) {
        announce(`this machine is too busy to be in time, so this is left open: ${why}`);
        return result;
      }
      if (runs === mostRuns) throw error;
      announce(`run ${runs} of at most ${mostRuns} was late and is repeated: ${why}`);
      await untilCalm();
    }
  }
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
