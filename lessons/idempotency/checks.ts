import type { Trace } from '../../core/trace/record.ts';
import { isSuccess } from '../../core/facts/calls.ts';
import { type Step, stepsOf } from '../../core/facts/steps.ts';
import { type Check, holdsSoFar } from '../../core/check/verdict.ts';

/** The shop ships whenever one of its servers gets a confirmation from the bank. */
export function shipmentsIn(trace: Trace): Step[] {
  return stepsOf(trace, 'timeout').filter(({ effects }) => effects.some(isSuccess));
}

/** The shop ships at most once. Measures how often it does. */
export const shipsOnce: Check = (trace) => {
  const shipments = shipmentsIn(trace);
  const found = { measured: shipments.length, expected: 1, unit: 'shipped' };
  if (shipments.length <= 1) return holdsSoFar(trace, found);
  const records = shipments.slice(1).map(({ seq }) => seq);
  return { verdict: 'broken', why: `the order is shipped ${shipments.length} times`, records, ...found };
};
