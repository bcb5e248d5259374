import { roundToMicros, type Fault } from '../../simulator/scenario/faults.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { TraceRecord } from '../../trace/record.ts';
import { memoize } from '../../collections/memoize.ts';
import { instantsOf } from './moments.ts';

/**
 * Identifies runs that need to be made only once. A freeze that begins while its process is idle gives the same run as one that
 * begins just before the process next acts and ends at the same time; if it never acts again, the same run as no freeze at all. Such
 * runs differ only in the records of the freeze itself, and in how long they wait for it to end.
 *
 * @param calm the scenario without the fault that varies. It has the same actors as the others, and ends no earlier.
 * @returns a key for a scenario under a seed. Equal keys mean the same run.
 */
export function runKeys(
  calm: Scenario,
  run: (scenario: Scenario, seed: number) => readonly TraceRecord[],
): (scenario: Scenario, seed: number) => string {
  const calmSetting = settingOf(calm);
  const calmInstants = memoize((process: string, seed: number) => instantsOf(process, run(calm, seed)));

  function keyOf(scenario: Scenario, seed: number): string {
    const freeze = scenario.faults.at(-1);
    const isOnlyChange =
      freeze?.type === 'pause' &&
      isPlainActor(freeze.process, calm) &&
      settingOf({ ...scenario, faults: scenario.faults.slice(0, -1) }) === calmSetting;
    if (!isOnlyChange) return settingOf(scenario);
    const fromMs = roundToMicros(freeze.fromMs);
    const nextMs = calmInstants(freeze.process, seed).find((atMs) => atMs >= fromMs);
    if (nextMs === undefined) return calmSetting;
    // At the freeze's own instant, a cue comes before it and a timer after it.
    if (nextMs === fromMs) return settingOf(scenario);
    return JSON.stringify({ ...freeze, fromMs: nextMs, toMs: roundToMicros(freeze.toMs ?? Infinity) });
  }

  return (scenario, seed) => `${seed} ${roundToMicros(scenario.endMs)} ${keyOf(scenario, seed)}`;
}

function settingOf({ actors: _, endMs: __, ...setting }: Scenario): string {
  return JSON.stringify(setting);
}

/** Not a server, whose acts aren't all recorded, nor a process that is notified of faults or has another fault. */
function isPlainActor(process: string, { actors, faults }: Scenario): boolean {
  const own = Object.entries(actors).filter(([address]) => participantOf(address) === process);
  const hitsIt = (fault: Fault) => 'process' in fault && fault.process === process;
  return own.length > 0 && !own.some(([, { hearsFaults }]) => hearsFaults) && !faults.some(hitsIt);
}
