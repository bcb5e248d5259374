import type { RecordOf, Trace, TraceRecord } from '../trace/record.ts';
import { participantOf } from '../trace/participant-of.ts';
import { killed } from './steps.ts';

/** A call, according to its caller's records. */
export interface CallMade {
  asked: RecordOf<'step'>;
  /** The step at which the caller got the answer or an error. */
  settled?: RecordOf<'step'>;
  /** The record at which the caller stopped waiting: the call settled, its process was killed, or the run ended. */
  over: TraceRecord;
}

/** @returns the calls that the machine at this address made, in order. A killed caller stops waiting and gets no answer. */
export function callsOf({ records }: Trace, maker: string): CallMade[] {
  const calls: CallMade[] = [];
  const open = new Map<unknown, CallMade>();
  const last = records.at(-1)!;
  for (const record of records) {
    if (killed(record) === participantOf(maker)) {
      for (const call of open.values()) call.over = record;
      open.clear();
    }
    if (record.kind !== 'step' || record.actor !== maker) continue;
    const { event, effects } = record;
    const answered = event.type === 'settled' ? open.get(event['call']) : undefined;
    if (answered) {
      Object.assign(answered, { settled: record, over: record });
      open.delete(event['call']);
    }
    for (const { type, call } of effects) {
      if (type !== 'call') continue;
      const made = { asked: record, over: last };
      calls.push(made);
      open.set(call, made);
    }
  }
  return calls;
}
