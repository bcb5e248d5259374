/** Whether the user's work was done, and whether a run was spared only by luck. Either keeps a run from being green. */
import { foundInTheEnd } from '../../../core/analysis/check/found-in-the-end.ts';
import { type Check, didNotHappen } from '../../../core/analysis/check/verdict.ts';
import { deathOf } from '../../../core/analysis/facts/faults.ts';
import { openPlaces } from '../../../core/analysis/facts/lock-queue.ts';
import { isComplete, stepsInto } from '../../../core/analysis/facts/steps.ts';
import type { Trace } from '../../../core/trace/record.ts';
import { topic, who } from './note.ts';
import type { OutcomeReader } from './outcome.ts';

/** @param missing what the run lacks otherwise: `the report is never written`. */
export function doneIf(isDone: (trace: Trace) => boolean, missing: string): Check {
  return (trace) => (isDone(trace) ? { verdict: 'holds' } : didNotHappen(trace, missing));
}

/** Somebody gets the lock, and nobody is left waiting for it. */
export const waitersServed: Check = (trace) => {
  const waiting = openPlaces(trace).find(({ acquired }) => !acquired);
  if (waiting) return didNotHappen(trace, `${who(waiting.who)} is still waiting for the lock`);
  return doneIf(() => stepsInto(trace, 'lock', 'held').length > 0, 'nobody gets the lock')(trace);
};

/** In the end, the znode that clients find leads to a live service. */
export const anaIsReachable: Check = (trace) => {
  const found = foundInTheEnd(trace);
  if (found.verdict !== 'holds' || !deathOf(trace, 'ana')) return found;
  return didNotHappen(trace, 'Ana is dead, and clients are still sent to her');
};

/** @param whyLucky is asked only about a whole run that meets its goal. It returns undefined if that took no luck. */
export function luck(whyLucky: (trace: Trace) => string | undefined): OutcomeReader {
  return (trace, { goal }) => {
    const why = goal.verdict === 'holds' && isComplete(trace) ? whyLucky(trace) : undefined;
    return why === undefined ? [] : [topic('luck', 'Safe only by luck')('open', 'yes', `Lucky: ${why}.`)];
  };
}
