import type { Fault } from '../../../core/scenario/faults.ts';
import type { Knobs, RecordOf, Trace, TraceRecord } from '../../../core/trace/record.ts';
import { entered, stepsOf } from '../../../core/facts/steps.ts';
import type { Check } from '../../../core/check/verdict.ts';

/** Something that a story can wait for: `ana-freezes`, `late-write`. */
export type Event = Match | Lookup;

/** Happens at the first record that matches. Called for every record, so it doesn't get the trace: reading that would be quadratic. */
export type Match = (record: TraceRecord) => boolean;

/** An event that depends on more than one record. Called once for a trace. */
interface Lookup {
  find: (trace: Trace) => TraceRecord | undefined;
}

/** Events available in every lesson: `ana-freezes`, `bo-takes-the-lock`. */
const common: Readonly<Record<string, (name: string) => Event>> = {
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
  'is-expired': expires,
  'is-last-heard': isLastHeard,
};

/**
 * @param name one of the lesson's own events, or one that may happen in any.
 * @returns the record at which it first happens, if it does. @throws {RangeError} when there is no such event.
 */
export function recordOf(name: string, own: Readonly<Record<string, Event>>, trace: Trace): TraceRecord | undefined {
  const event = eventOf(name, own);
  return typeof event === 'function' ? trace.records.find(event) : event.find(trace);
}

function eventOf(name: string, own: Readonly<Record<string, Event>>): Event {
  if (Object.hasOwn(own, name)) return own[name]!;
  const what = Object.keys(common).find((suffix) => name.endsWith(`-${suffix}`));
  if (what !== undefined) return common[what]!(name.slice(0, -what.length - 1));
  const known = [...Object.keys(own), ...Object.keys(common).map((suffix) => `NAME-${suffix}`)];
  throw new RangeError(`no event "${name}"; there are: ${known.join(', ')}`);
}

/** ZooKeeper ends the session, which its client may only learn much later. */
function expires(name: string): Lookup {
  return { find: (trace) => sessionChanges(name, 'expired', trace)[0] };
}

/** The last time that ZooKeeper hears from a client: it counts the silence from here. */
function isLastHeard(name: string): Lookup {
  return { find: (trace) => sessionChanges(name, 'touched', trace).at(-1) };
}

function sessionChanges(name: string, change: RecordOf<'session'>['change'], trace: Trace): TraceRecord[] {
  const effects = stepsOf(trace, `${name}/session`).flatMap((step) => step.effects);
  const own = new Set(effects.filter(({ type }) => type === 'connected').map(({ sessionId }) => sessionId));
  return trace.records.filter(
    (record) => record.kind === 'session' && record.change === change && own.has(record.session),
  );
}

function fault(type: Fault['type'], name: string, change: 'begins' | 'ends'): Match {
  return (record) => {
    if (record.kind !== 'fault' || record.change !== change || record.fault.type !== type) return false;
    const { process, between = [process] } = record.fault as { process?: unknown; between?: unknown[] };
    return between.includes(name);
  };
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

/** The resource takes a write from `who` after one from `other`, who took the lock later. */
export function writtenLate(who: string, other: string): Lookup {
  return {
    find({ records }) {
      const earlier = records.find((record) => answered(record, other, 'written'));
      return earlier && records.find((record) => record.seq > earlier.seq && answered(record, who, 'written'));
    },
  };
}

/** The resource refuses a write from `who`: its fencing token is too old. */
export function refused(who: string): Match {
  return (record) => answered(record, who, 'refused');
}

function answered(record: TraceRecord, who: string, answer: 'written' | 'refused'): boolean {
  return (
    record.kind === 'step' &&
    record.actor === 'resource' &&
    record.event['from'] === `${who}/caller` &&
    record.effects.some(({ message }) => (message as { type?: string } | undefined)?.type === answer)
  );
}
