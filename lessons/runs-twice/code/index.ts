import type { ScheduledJobInput } from '../../../core/machines/lock/scheduled-job.ts';
import { inputOf } from '../../../core/pictures/stage/read/actors.ts';
import type { ChooseCode } from '../../../core/pictures/stage/read/code/listing.ts';
import { listing, type Printed } from '../../kit/code/listing.ts';
import { repeatedItem } from '../../kit/code/lock-facts.ts';
import { asWritten, keyed, leading, lingering, noteFirst, noteLast, skipping } from './printed.ts';

type Job = Printed<'bill' | 'linger'>;

export const code: ChooseCode = (program) => {
  const input = inputOf(program.own, 'scheduledJob');
  if (!input) return undefined;
  const job = jobOf(input);
  return listing('scheduledJob', input.gate === 'tries' ? withSkipping(job) : job, {
    bill: { flaw: () => repeatedItem(program) },
    linger: { literals: [input.lingerMs ?? 0] },
  });
};

function jobOf({ gate, note, keyPrefix, lingerMs }: ScheduledJobInput): Job {
  if (gate === 'leads') return leading;
  if (note) return note.when === 'before' ? noteFirst : noteLast;
  if (keyPrefix !== undefined) return keyed;
  return lingerMs ? lingering : asWritten;
}

/** A knob makes any of the jobs skip. It then takes its lock as skipping.js does, between its first line and its `try`. */
function withSkipping({ lines }: Job): Job {
  const tryIn = (all: Job['lines']) => all.findIndex(({ text }) => text.trim() === 'try {');
  return { lines: [lines[0]!, ...skipping.lines.slice(1, tryIn(skipping.lines)), ...lines.slice(tryIn(lines))] };
}
