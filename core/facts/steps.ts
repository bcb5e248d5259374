import { participantOf } from '../trace/participant-of.ts';
import type { RecordOf, Trace, TraceRecord } from '../trace/record.ts';

/** @returns whether the trace covers the run to its end: nobody stopped it, and its recorder was not killed. */
export function isComplete({ records }: Trace): boolean {
  const last = records.at(-1);
  return last?.kind === 'end' && last.why !== 'stopped';
}

/** @returns the steps of the machine at `actor`. */
export function stepsOf({ records }: Trace, actor: string): RecordOf<'step'>[] {
  return records.filter((record): record is RecordOf<'step'> => record.kind === 'step' && record.actor === actor);
}

/** @returns the steps at which some actor's machine `machine` (the part after the slash) entered a state. */
export function stepsInto(trace: Trace, machine: string, state: string): RecordOf<'step'>[] {
  return trace.records.filter((record): record is RecordOf<'step'> => entered(record, machine, state));
}

/** @returns whether a machine with this name or address entered the state, or a substate, at this record. */
export function entered(record: TraceRecord, machine: string, state: string): boolean {
  return (
    record.kind === 'step' &&
    (record.actor === machine || record.actor.endsWith(`/${machine}`)) &&
    isWithin(record.to, state) &&
    !isWithin(record.from ?? '', state)
  );
}

function isWithin(path: string, state: string): boolean {
  return path === state || path.startsWith(`${state}.`);
}

/** @returns the participant killed at this record. A dead process believes nothing, though its machines are never told. */
export function killed(record: TraceRecord): string | undefined {
  if (record.kind !== 'fault' || record.change !== 'begins' || record.fault.type !== 'kill') return undefined;
  return String(record.fault['process']);
}

/** The first event of a machine whose process was killed and started again: what it had in memory is gone. */
export const restarted = 'restart-of-process';

/** @returns the record at which this participant was killed, unless it was restarted. */
export function deathOf({ records }: Trace, who: string): TraceRecord | undefined {
  const died = records.findLast((record) => killed(record) === who);
  const isBack = (record: TraceRecord) =>
    record.kind === 'step' && record.event.type === restarted && participantOf(record.actor) === who;
  return died && !records.some((record) => record.seq > died.seq && isBack(record)) ? died : undefined;
}

/** Several checks read the same long trace. @returns `read`, cached per trace and recomputed when the trace has grown. */
export function oncePerTrace<T>(read: (trace: Trace) => T): (trace: Trace) => T {
  const known = new WeakMap<Trace, { length: number; found: T }>();
  return (trace) => {
    const { length } = trace.records;
    const last = known.get(trace);
    if (last?.length === length) return last.found;
    const found = read(trace);
    known.set(trace, { length, found });
    return found;
  };
}

/** @returns a znode's changes in order. Every server records each one; only the first server's record is kept. */
export function znodeChanges(trace: Trace, path: string): RecordOf<'znode'>[] {
  const changes = new Map<number, RecordOf<'znode'>>();
  for (const record of trace.records)
    if (record.kind === 'znode' && record.path === path && !changes.has(record.zxid)) changes.set(record.zxid, record);
  return [...changes.values()].sort((a, b) => a.zxid - b.zxid);
}

/** @returns the path that this actor's machine asks for with requests of this id. */
export function askedPath({ records }: Trace, machine: string, id: string): string | undefined {
  for (const record of records) {
    if (record.kind !== 'step' || !record.actor.endsWith(`/${machine}`)) continue;
    const asked = record.effects.find((effect) => effect.type === 'submit' && effect['id'] === id);
    if (asked) return (asked['request'] as { path: string }).path;
  }
  return undefined;
}

/**
 * Whether checks may need this record. They look at what actors do and at changes to znodes and sessions. Messages in
 * flight and session heartbeats decide no claim but make up most of a long trace; without them it fits in memory.
 */
export function isEvidence(record: TraceRecord): boolean {
  const { kind } = record;
  if (kind === 'step') return !record.actor.endsWith('/session') || record.from !== record.to;
  if (kind === 'session') return record.change !== 'touched';
  return kind !== 'send' && kind !== 'arrive';
}
