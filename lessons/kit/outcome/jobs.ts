/** How often a scheduled job has billed each customer. */

import { customers, nobodyLeftOut, nobodyTwice } from '../../runs-twice/checks.ts';
import { no, share, timeOf, topic, type OutcomeReader } from './note.ts';

export const billedTwice: OutcomeReader = (trace) => {
  const note = topic('twice', 'Billed twice');
  const found = nobodyTwice(trace);
  if (found.measured === undefined) return [no(trace, note, 'Every customer gets one bill.')];
  const heading = `${share(found.measured, customers, 'customers', ['gets', 'get'])} two bills.`;
  return [note('harm', `${found.measured} of ${customers}`, heading, timeOf(trace, found))];
};

export const leftOut: OutcomeReader = (trace) => {
  const note = topic('left-out', 'Never billed');
  const { measured } = nobodyLeftOut(trace);
  if (measured === undefined) return [no(trace, note)];
  const heading = `${share(measured, customers, 'customers', ['gets', 'get'])} no bill.`;
  return [note('harm', `${measured} of ${customers}`, heading)];
};
