import { stepsOf } from '../../../analysis/facts/steps.ts';
import type { RunView } from '../../../pictures/timeline/run-view.ts';
import type { Setup } from '../build/setup.ts';
import type { TimedFault } from './next-fault.ts';
import { nameInSentence } from './wording.ts';

/**
 * Callers that start together race for a lock around their calls, so a fault that is meant for the holder may hit a waiter.
 *
 * @returns a sentence if one does.
 */
export function lostRace(
  injected: readonly TimedFault[],
  { trace, instant }: RunView,
  setup: Setup,
): string | undefined {
  const { sources, restMs, starts } = setup;
  if (!sources || restMs === undefined) return undefined;
  for (const { fault, fromMs } of injected) {
    // A call reaches the retry layer once its caller has the lock.
    const hasHadLock = (who: string) =>
      stepsOf(trace, `${who}/retry`).some(({ event, atMs }) => event.type === 'call' && atMs <= fromMs);
    const waiter = fault.targets.find((who) => starts[who]! < fromMs && !hasHadLock(who));
    if (waiter !== undefined)
      return `The fault at ${instant(fromMs)} hits a waiter: ${nameInSentence(waiter, setup)} doesn’t have the lock yet.`;
  }
  return undefined;
}
