import { harmAt, neverHappens } from '../../core/analysis/check/harm.ts';
import type { Trace } from '../../core/trace/record.ts';
import { errorIn } from '../../core/analysis/facts/calls.ts';
import { chargesOf, shipmentsIn } from '../../core/analysis/facts/charges.ts';
import { isComplete, stepsOn } from '../../core/analysis/facts/steps.ts';
import { type Check, holdsSoFar } from '../../core/analysis/check/verdict.ts';
import { counted } from '../../core/text/count.ts';
import { times, topic } from '../kit/outcome/note.ts';
import type { OutcomeReader } from '../kit/outcome/outcome.ts';
import { doneIf } from '../kit/outcome/work.ts';

/** A retry uses the key of the same order. */
export function ordersIn({ records }: Trace): number {
  const keys = records.map(
    (record) => record.kind === 'step' && record.event['from'] === 'phone' && record.event['key'],
  );
  return new Set(keys.filter(Boolean)).size;
}

/** The shop ships no more parcels than there are orders. Measures how many it does. */
export const shipsOnce: Check = (trace) => {
  const [shipments, expected] = [shipmentsIn(trace), ordersIn(trace)];
  const found = { measured: shipments.length, expected, unit: 'shipped' };
  if (shipments.length <= expected) return holdsSoFar(trace, found);
  const records = shipments.slice(expected).map(({ seq }) => seq);
  return { verdict: 'broken', why: `the order is shipped ${times(shipments.length)}`, records, ...found };
};

export const extraShipments: OutcomeReader = (trace) => {
  const found = shipsOnce(trace);
  if (found.verdict !== 'broken') return [];
  const answer = `${found.measured} for ${counted(ordersIn(trace), 'orders')}`;
  const heading = `The order is shipped ${times(found.measured!)}.`;
  const harms = shipmentsIn(trace)
    .slice(ordersIn(trace))
    .map((step) => harmAt(step, 'broken-rule', 'the order is shipped again.'));
  return [topic('shipments', 'Shipments').harm(harms, answer, heading)];
};

export const shipsEveryOrder: Check = doneIf(
  (trace) => shipmentsIn(trace).length >= ordersIn(trace),
  'Ana has paid, and her parcel waits for her next try',
);

/** A request finds an error stored under its key, so no retry will get past it. */
export function isErrorSaved(trace: Trace): boolean {
  return stepsOn(trace, 'consulted').some(({ effects }) => effects.map(errorIn).includes('keyError'));
}

export const lostParcel: OutcomeReader = (trace) => {
  const isLost = chargesOf(trace).length > 0 && shipmentsIn(trace).length === 0 && isErrorSaved(trace);
  if (!isLost || !isComplete(trace)) return [];
  const harm = neverHappens(trace, 'phone', 'Ana has paid, and never gets her parcel.');
  return [topic('shipments', 'Shipments').harm([harm], 'none')];
};
