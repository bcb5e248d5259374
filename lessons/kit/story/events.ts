import type { Fault } from '../../../core/simulator/scenario/faults.ts';
import type { Knobs, Trace, TraceRecord } from '../../../core/trace/record.ts';
import { affectedBy } from '../../../core/analysis/facts/faults.ts';
import { expiriesOf, sessionRecordsOf } from '../../../core/analysis/facts/sessions.ts';
import { writesOf } from '../../../core/analysis/facts/writes.ts';
import { entered } from '../../../core/analysis/facts/steps.ts';
import type { Check } from '../../../core/analysis/check/verdict.ts';

/** Something that a story can wait for: `ana-freezes`, `late-write`. */
export type Event = Match | Lookup;

/** Happens at the first record that matches. Called for every record, so it doesn't get the trace: reading that would be quadratic. */
export type Match = (record: TraceRecord) => boolean;

/** An event that depends on more than one record. Called once for a trace. */
interface Lookup {
  find: (trace: Trace) => TraceRecord | undefined;
}

/** Events available in every lesson: `ana-freezes`, `bo-takes-the-lock`. */
export const commonEvents: Readonly<Record<string, (name: string) => Event>> = {
  freezes: (name) => fault('pause', name, 'begins'),
  'wakes-up': (name) => fault('pause', name, 'ends'),
  'is-cut-off': (name) => fault('partition', name, 'begins'),
  'is-killed': (name) => fault('kill', name, 'begins'),
  'is-back': (name) => fault('kill', name, 'ends'),
  'takes-the-lock': (name) => enters(`${name}/lock`, 'held'),
  'lets-go': (name) => enters(`${name}/lock`, 'releasing'),
  'is-waiting': (name) => emits(`${name}/lock`, 'queued'),
  'gives-up': (name) => emits(`${name}/lock`, 'failed'),
  'is-disconnected': (name) => enters(`${name}/session`, 'suspended'),
  'is-told': (name) => enters(`${name}/session`, 'expired'),
  // ZooKeeper ends the session, which its client may learn much later.
  'is-expired': (name) => ({ find: (trace) => expiriesOf(trace).find(({ who }) => who === name)?.record }),
  // ZooKeeper counts the silence from here. A session that replaces an expired one doesn't count.
  'is-last-heard': (name) => ({
    find(trace) {
      const records = sessionRecordsOf(trace, name);
      const expirySeq = records.find(({ change }) => change === 'expired')?.seq ?? Infinity;
      return records.findLast(({ change, seq }) => change === 'touched' && seq < expirySeq);
    },
  }),
};

/**
 * @param name one of the lesson's own events, or a common one.
 * @returns the record at which it first happens, if it does. @throws {RangeError} when there is no such event.
 */
export function recordOf(name: string, own: Readonly<Record<string, Event>>, trace: Trace): TraceRecord | undefined {
  const event = eventOf(name, own);
  return typeof event === 'function' ? trace.records.find(event) : event.find(trace);
}

/** @returns where an event happens again after a moment. A lookup happens only once. */
export function recordAfter(
  name: string,
  own: Readonly<Record<string, Event>>,
  trace: Trace,
  { atMs, seq = -1 }: { atMs: number; seq?: number },
): TraceRecord | undefined {
  const event = eventOf(name, own);
  if (typeof event !== 'function') return undefined;
  return trace.records.find((record) => record.atMs >= atMs && record.seq > seq && event(record));
}

function eventOf(name: string, own: Readonly<Record<string, Event>>): Event {
  if (Object.hasOwn(own, name)) return own[name]!;
  const what = Object.keys(commonEvents).find((suffix) => name.endsWith(`-${suffix}`));
  if (what !== undefined) return commonEvents[what]!(name.slice(0, -what.length - 1));
  const known = [...Object.keys(own), ...Object.keys(commonEvents).map((suffix) => `NAME-${suffix}`)];
  throw new RangeError(`no event "${name}"; there are: ${known.join(', ')}`);
}

function fault(type: Fault['type'], name: string, change: 'begins' | 'ends'): Match {
  return (record) =>
    record.kind === 'fault' &&
    record.change === change &&
    record.fault.type === type &&
    affectedBy(record).includes(name);
}

/** A machine, given by its address, enters a state or one of its substates. */
export function enters(actor: string, state: string): Match {
  return (record) => record.actor === actor && entered(record, actor, state);
}

export function hears(actor: string, event: string): Match {
  return (record) => record.kind === 'step' && record.actor === actor && record.event.type === event;
}

export function emits(actor: string, effect: string): Match {
  return (record) =>
    record.kind === 'step' && record.actor === actor && record.effects.some(({ type }) => type === effect);
}

export function last(matches: Match): Lookup {
  return { find: ({ records }) => records.findLast(matches) };
}

/** The first record that matches, where that depends on the run's knobs. */
export function withKnobs(matches: (record: TraceRecord, knobs: Knobs) => boolean): Lookup {
  return { find: ({ records, header }) => records.find((record) => matches(record, header.knobs)) };
}

/** The first record that a check gives as evidence. */
export function citedBy(check: Check): Lookup {
  return {
    find(trace) {
      const cited = check(trace).records?.[0];
      return trace.records.find(({ seq }) => seq === cited);
    },
  };
}

/** The resource accepts a write from `who` after one from `other`, who took the lock later. */
export function writtenLate(who: string, other: string): Lookup {
  return { find: (trace) => writesOf(trace).find((write) => write.who === who && write.lateAfter === other)?.step };
}

/** The resource refuses a write from `who`: its fencing token is too old. */
export function refused(who: string): Lookup {
  return { find: (trace) => writesOf(trace).find((write) => write.who === who && !write.isAccepted)?.step };
}
