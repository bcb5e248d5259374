import { callsOf } from '../../core/check/calls-of.ts';
import { isComplete } from '../../core/check/steps.ts';
import type { Check } from '../../core/check/verdict.ts';
import { counted } from '../../core/text/count.ts';
import { textOf } from '../../core/frame/reading/fields.ts';
import type { RecordOf, Trace } from '../../core/trace/record.ts';

export const shop = 'shop/poller';
/** The task that is added while the workers are idle. */
export const newTask = 'task-new';

function announcing({ records }: Trace, effect: string, task?: string): RecordOf<'step'>[] {
  return records.filter(
    (record): record is RecordOf<'step'> =>
      record.kind === 'step' &&
      record.effects.some((event) => event.type === effect && (task === undefined || event['task'] === task)),
  );
}

/** Every read of the shop is answered in time. Measures those that aren't. */
export const shopIsServed: Check = (trace) => {
  const failed = callsOf(trace, shop).flatMap(({ settled }) =>
    settled && textOf(settled.event['outcome'], 'type') !== 'succeeded' ? [settled.seq] : [],
  );
  const found = { measured: failed.length, expected: 0, unit: 'pages' };
  if (failed.length === 0) return { verdict: isComplete(trace) ? 'holds' : 'unknown', ...found };
  return {
    verdict: 'broken',
    why: `the shop can’t serve ${counted(failed.length, 'pages')}`,
    records: failed.slice(0, 1),
    ...found,
  };
};

/** Fewer claims fail than there are workers. Measures those that fail. */
export const fewClaimsFail: Check = (trace) => {
  const missed = announcing(trace, 'missed');
  const workers = trace.header.knobs['poolSize']!;
  const found = { measured: missed.length, unit: 'failed claims' };
  const tooMany = missed[workers - 1];
  if (!tooMany) return { verdict: isComplete(trace) ? 'holds' : 'unknown', ...found };
  const why = `${counted(workers, 'workers')} make ${counted(missed.length, 'failed claims')}`;
  return { verdict: 'broken', why, records: [tooMany.seq], ...found };
};

/** The new task, if there is one, is claimed within this time. Measures how long it waits. */
export function newTaskTaken(withinMs: number): Check {
  return (trace) => {
    const addedMs = trace.header.knobs['newTaskAtMs'];
    if (!addedMs) return { verdict: 'holds' };
    const [claimed] = announcing(trace, 'claimed', newTask);
    const end = claimed ?? trace.records.at(-1)!;
    const found = { measured: Math.round(end.atMs - addedMs), unit: 'ms' };
    if (found.measured <= withinMs) return { verdict: claimed ? 'holds' : 'unknown', ...found };
    return { verdict: 'broken', why: `the new task waits for ${found.measured} ms`, records: [end.seq], ...found };
  };
}
