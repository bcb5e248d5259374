/** A bank's charges, by order. The bank can't tell which are for one order, since a retry may have a new key or none. */

import { textOf } from '../trace/fields.ts';
import { callsTo, requestsIn } from './calls.ts';
import { callOfTry } from './overload.ts';
import { oncePerTrace, type Step, stepsWith, stepsOf } from './steps.ts';

export interface Charge {
  step: Step;
  /** The key that the customer sent, or else the customer's call. A reader's code names its orders. */
  order: string;
  /** The order has been charged before. */
  isRepeat: boolean;
}

export const chargesOf = oncePerTrace((trace): readonly Charge[] => {
  const charges = stepsWith(trace, 'charged');
  if (!charges[0]) return [];
  const firstKeys = new Map(
    callsTo(trace)
      .reverse()
      .map(({ event }) => [event['call'], textOf(event, 'key')]),
  );
  const paid = new Set<string>();
  const works = requestsIn(stepsOf(trace, charges[0].actor), 'work', 'worked');
  const requests = new Map(works.map(({ answer, sent }) => [answer, sent.event]));
  return charges.map((step) => {
    const request = requests.get(step);
    const call = callOfTry(textOf(request, 'call') ?? '');
    const order = (trace.header.program ? textOf(request, 'payload') : firstKeys.get(call)) ?? call;
    const isRepeat = paid.has(order);
    paid.add(order);
    return { step, order, isRepeat };
  });
});
