import type { RunView } from '../../../pictures/timeline/run-view.ts';
import type { Setup } from '../build/setup.ts';
import { holdersOf } from './event-times.ts';
import type { TimedFault } from './next-fault.ts';
import { heldThing, nameInSentence } from './wording.ts';

/**
 * Callers that start together race for a lock around their calls, so a fault that is meant for the holder may hit a waiter.
 *
 * @returns a sentence if one does.
 */
export function lostRace(injected: readonly TimedFault[], run: RunView, setup: Setup): string | undefined {
  const { sources, holds, starts, actors } = setup;
  if (!sources || !holds) return undefined;
  const holdings = holdersOf(run, setup);
  for (const { fault, fromMs } of injected) {
    const hasHadLock = (who: string) => holdings.some((held) => held.participant === who && held.fromMs <= fromMs);
    const waiter = fault.targets.find((who) => `${who}/lock` in actors && starts[who]! < fromMs && !hasHadLock(who));
    if (waiter !== undefined)
      return `The fault at ${run.instant(fromMs)} hits a waiter: ${nameInSentence(waiter, setup)} doesn’t have ${heldThing(setup)} yet.`;
  }
  return undefined;
}
