import { harmAt, neverHappens } from '../../core/analysis/check/harm.ts';
import { deathOf } from '../../core/analysis/facts/faults.ts';
import { isComplete, stepsWith } from '../../core/analysis/facts/steps.ts';
import { type Check, holdsSoFar } from '../../core/analysis/check/verdict.ts';
import { type Bill, billReader } from '../../core/analysis/facts/bills.ts';
import type { Trace } from '../../core/trace/record.ts';
import { no, share, topic } from '../kit/outcome/note.ts';
import type { OutcomeReader } from '../kit/outcome/outcome.ts';

export const customers = 4;

/** The bills that reach a customer. */
export function billsIn(trace: Trace): Bill[] {
  return billingRequestsIn(trace).filter(({ isDropped }) => !isDropped);
}

export function billingRequestsIn(trace: Trace): Bill[] {
  return stepsWith(trace, 'did').flatMap(billReader());
}

export const nobodyTwice: Check = (trace) => {
  const seconds = billsIn(trace).filter(({ isSecond }) => isSecond);
  const [first] = seconds;
  if (!first) return holdsSoFar(trace);
  const why = `${first.who} bills a customer who already has a bill`;
  return { verdict: 'broken', why, records: [first.seq], measured: seconds.length, unit: 'customers' };
};

export const nobodyLeftOut: Check = (trace) => {
  const measured = customers - billsIn(trace).filter(({ isSecond }) => !isSecond).length;
  if (measured === 0) return { verdict: 'holds' };
  if (!isComplete(trace)) return { verdict: 'unknown' };
  return { verdict: 'broken', why: 'a customer never gets a bill', measured, unit: 'customers' };
};

export const billedTwice: OutcomeReader = (trace) => {
  const note = topic('twice', 'Billed twice');
  const found = nobodyTwice(trace);
  if (found.measured === undefined) return [no(trace, note, 'Every customer gets one bill.')];
  const heading = `${share(found.measured, customers, 'customers', ['gets', 'get'])} two bills.`;
  const seconds = billsIn(trace).filter(({ isSecond }) => isSecond);
  const harms = seconds.map((bill) =>
    harmAt({ ...bill, actor: 'customers' }, 'broken-rule', 'the customer already has a bill.', { culprit: bill.who }),
  );
  return [note.harm(harms, `${found.measured} of ${customers}`, heading)];
};

export const leftOut: OutcomeReader = (trace) => {
  const note = topic('left-out', 'Never billed');
  const { measured } = nobodyLeftOut(trace);
  if (measured === undefined) return [no(trace, note)];
  const heading = `${share(measured, customers, 'customers', ['gets', 'get'])} no bill.`;
  return [note.harm([neverHappens(trace, 'customers', heading)], `${measured} of ${customers}`)];
};

/** Without keys, a crash is harmless only if it misses the job. */
export function whyLucky(trace: Trace): string | undefined {
  const bills = billingRequestsIn(trace);
  if (!deathOf(trace, 'ana') || bills.some(({ key }) => key !== undefined)) return undefined;
  return `Ana crashes ${bills.some(({ who }) => who === 'ana') ? 'after her last' : 'before her first'} bill`;
}
