import type { RecordOf, Trace } from '../../core/trace/record.ts';
import { isComplete } from '../../core/facts/steps.ts';
import type { Check } from '../../core/check/verdict.ts';
import { textOf } from '../../core/trace/fields.ts';

/** The steps in which a server of the shop hears the bank say yes. That's when it ships. */
export function shipmentsIn({ records }: Trace): RecordOf<'step'>[] {
  return records
    .filter((record): record is RecordOf<'step'> => record.kind === 'step' && record.actor.endsWith('/timeout'))
    .filter(({ effects }) => effects.some((effect) => textOf(effect['outcome'], 'type') === 'succeeded'));
}

/** The shop ships at most once. Measures how often it does. */
export const shipsOnce: Check = (trace) => {
  const shipments = shipmentsIn(trace);
  const found = { measured: shipments.length, expected: 1, unit: 'shipped' };
  if (shipments.length <= 1) return { verdict: isComplete(trace) ? 'holds' : 'unknown', ...found };
  const records = shipments.slice(1).map(({ seq }) => seq);
  return { verdict: 'broken', why: `the order is shipped ${shipments.length} times`, records, ...found };
};
