import { chargesOf, isPending } from '../facts/charges.ts';
import type { Trace } from '../../trace/record.ts';
import { isSuccess } from '../facts/calls.ts';
import { isComplete, stepsOf, stepsWith, effectsIn } from '../facts/steps.ts';
import { type Harm, harmAt } from './harm.ts';
import { type Check, didNotHappen, holdsSoFar } from './verdict.ts';

/**
 * Each order is charged exactly once. Measures the total number of charges.
 *
 * @param bank the address of the service that charges.
 * @param ordersIn counts the orders; one by default.
 */
export function chargedOnce(bank: string, ordersIn: (trace: Trace) => number = () => 1): Check {
  return (trace) => {
    const [charges, expected] = [stepsWith(trace, 'charged', bank), ordersIn(trace)];
    const found = { measured: charges.length, expected, unit: 'charges' };
    const records = extraCharges(trace).map(({ seq }) => seq);
    if (records.length > 0 && charges.length <= expected)
      return { verdict: 'broken', why: 'an order is charged twice', records, ...found };
    if (charges.length === expected) return holdsSoFar(trace, found);
    if (charges.length < expected && !isComplete(trace)) return { verdict: 'unknown', ...found };
    const count = ['is no charge', 'is one charge'][charges.length] ?? `are ${charges.length} charges`;
    const why = `there ${count}${expected > 1 ? ` for ${expected} orders` : ''}`;
    return { verdict: 'broken', why, records, ...found };
  };
}

export function extraCharges(trace: Trace): Harm[] {
  const repeats = chargesOf(trace).filter(({ isRepeat }) => isRepeat);
  return repeats.map(({ step }) => harmAt(step, 'extra-charge', 'the same order is charged again.'));
}

/** There is more than one charge. Measures the total number. */
export function chargedAgain(bank: string): Check {
  return (trace) => {
    const charges = stepsWith(trace, 'charged', bank);
    const found = { measured: charges.length, unit: 'charges' };
    if (charges.length < 2) return didNotHappen(trace, 'nobody is charged again', found);
    return { verdict: 'holds', records: charges.slice(1).map(({ seq }) => seq), ...found };
  };
}

/**
 * The customer is told that it worked only if there is a charge, and that it failed only if there is none. “Pending” is
 * true either way. Measures the charges made by then.
 */
export function toldOfCharge(payer: string, bank: string): Check {
  return (trace) => {
    const { answer, hasWorked, charges, found } = answerOf(trace, payer, bank);
    if (!answer || !isComplete(trace)) return { verdict: 'unknown', why: `${payer} is told nothing` };
    if (isPending(answer.event) || hasWorked === charges.length > 0) return { verdict: 'holds', ...found };
    const why = hasWorked ? 'a payment that never happened “worked”' : 'a payment that happened “failed”';
    return { verdict: 'broken', why, records: [answer.seq], ...found };
  };
}

/** The customer is told that it failed, and in the end there is a charge, or none. Measures the charges made by then. */
export function toldItFailed(payer: string, bank: string, is: 'charged' | 'not charged'): Check {
  return (trace) => {
    const { answer, hasWorked, charges, found } = answerOf(trace, payer, bank);
    const happens = answer && !hasWorked && charges.length > 0 === (is === 'charged');
    // A charge may still come.
    if (!happens || (is === 'not charged' && !isComplete(trace)))
      return didNotHappen(trace, `${payer} is not told that it failed and ${is}`, found);
    return { verdict: 'holds', records: [answer.seq], ...found };
  };
}

function answerOf(trace: Trace, payer: string, bank: string) {
  const answer = stepsOf(trace, payer).find(({ event }) => event.type === 'settled');
  const charges = stepsWith(trace, 'charged', bank);
  const hasWorked = isSuccess(answer?.event);
  const soFar = charges.filter(({ seq }) => seq < (answer?.seq ?? Infinity));
  return { answer, hasWorked, charges, found: { measured: soFar.length, unit: 'charges' } };
}

/**
 * Each of these requests is answered as if it had been paid for, and there is one charge. Measures the total number of
 * charges.
 */
export function oneChargeFor(requests: readonly string[], bank: string): Check {
  return (trace) => {
    const charges = stepsWith(trace, 'charged', bank);
    const settled = effectsIn(stepsOf(trace), 'settled').map(({ effect }) => effect);
    const served = new Set(settled.filter(isSuccess).map(({ call }) => String(call)));
    const found = { measured: charges.length, unit: 'charges' };
    const happens = charges.length === 1 && requests.every((request) => served.has(request));
    if (!happens || !isComplete(trace)) return didNotHappen(trace, 'not everyone is served for one charge', found);
    return { verdict: 'holds', ...found };
  };
}
