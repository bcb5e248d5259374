/**
 * The steps of a trace, from which the other files of this folder read their facts.
 *
 * A fact is plain data without any wording. Checks, lanes, outcomes and verdicts all use the same facts, so they can't
 * disagree about what happened.
 */

import { groupBy } from '../../collections/group-by.ts';
import { machineOf, participantOf } from '../../trace/participant-of.ts';
import type { RecordOf, Trace, TraceRecord, Typed } from '../../trace/record.ts';

export type Step = RecordOf<'step'>;

/** Half-open. `toMs` is Infinity if the interval hasn't ended by the end of the trace. */
export interface Interval {
  fromMs: number;
  toMs: number;
}

/** Caches `read` for each trace, and reads again when the trace has grown. Callers share the result and must not modify it. */
export function oncePerTrace<T>(read: (trace: Trace) => T): (trace: Trace) => T {
  const cache = new WeakMap<Trace, { records: Trace['records']; length: number; value: T }>();
  return (trace) => {
    const { records } = trace;
    const cached = cache.get(trace);
    if (cached?.records === records && cached.length === records.length) return cached.value;
    const value = read(trace);
    cache.set(trace, { records, length: records.length, value });
    return value;
  };
}

/** @returns whether the trace covers the whole run: it wasn't stopped, and its recorder wasn't killed. */
export function isComplete({ records }: Trace): boolean {
  const last = records.at(-1);
  return last?.kind === 'end' && last.why !== 'stopped';
}

export function endMsOf({ records }: Trace): number {
  return records.at(-1)?.atMs ?? 0;
}

const kindIndex = oncePerTrace(({ records }) => groupBy(records, ({ kind }) => kind));

export function recordsOfKind<Kind extends TraceRecord['kind']>(trace: Trace, kind: Kind): readonly RecordOf<Kind>[] {
  return (kindIndex(trace).get(kind) ?? []) as RecordOf<Kind>[];
}

const eventIndex = oncePerTrace((trace) => groupBy(stepsOf(trace), ({ event }) => event.type));

/** @returns the steps at which any actor received an event of this type. */
export function stepsOn(trace: Trace, event: string): readonly Step[] {
  return eventIndex(trace).get(event) ?? [];
}

/** The steps by address (`ana/lock`) and by machine (`lock`). */
const stepIndex = oncePerTrace((trace) => {
  const byName = new Map<string, Step[]>();
  const listOf = (name: string) => byName.get(name) ?? byName.set(name, []).get(name)!;
  const listsByActor = new Map<string, Step[][]>();
  for (const record of recordsOfKind(trace, 'step')) {
    const { actor } = record;
    let lists = listsByActor.get(actor);
    if (!lists) listsByActor.set(actor, (lists = [...new Set([actor, machineOf(actor)])].map(listOf)));
    for (const list of lists) list.push(record);
  }
  return byName;
});

/** @param name an address (`ana/lock`), or a machine of any participant (`lock`). All steps by default. */
export function stepsOf(trace: Trace, name?: string): readonly Step[] {
  return name === undefined ? recordsOfKind(trace, 'step') : (stepIndex(trace).get(name) ?? []);
}

/** @returns the steps at which an actor entered a state or one of its substates. @param name as in `stepsOf`. */
export function stepsInto(trace: Trace, name: string, state: string): Step[] {
  return stepsOf(trace, name).filter((step) => entered(step, name, state));
}

/** @returns the steps that emit an effect of this type. @param name as in `stepsOf`. */
export function stepsWith(trace: Trace, effect: string, name?: string): Step[] {
  return stepsOf(trace, name).filter(({ effects }) => effects.some(({ type }) => type === effect));
}

/** @returns whether an actor with this address or machine name entered the state, or a substate, at this record. */
export function entered(record: TraceRecord, name: string, state: string): boolean {
  return (
    record.kind === 'step' &&
    isInState(record.to, state) &&
    !isInState(record.from ?? '', state) &&
    (record.actor === name || machineOf(record.actor) === name)
  );
}

/** @param path a step's `from` or `to`. Of parallel regions, only the first counts. */
export function isInState(path: string, state: string): boolean {
  return path.startsWith(state) && (path.length === state.length || path[state.length] === '.');
}

/** `open.resting` → `open`. */
export function topStateOf(path: string): string {
  const dot = path.indexOf('.');
  return dot === -1 ? path : path.slice(0, dot);
}

export interface TimedEffect {
  atMs: number;
  who: string;
  effect: Typed;
}

/** @param types of effects, such as `charged`. */
export function effectsIn(steps: readonly Step[], ...types: string[]): TimedEffect[] {
  const found: TimedEffect[] = [];
  for (const { atMs, actor, effects } of steps)
    for (const effect of effects)
      if (types.includes(effect.type)) found.push({ atMs, who: participantOf(actor), effect });
  return found;
}

/** @returns when the message that caused a step was sent. Needs a trace with all its records. */
export function sentMs({ records }: Trace, { atMs, cause }: Step): number {
  return records[records[cause ?? -1]?.cause ?? -1]?.atMs ?? atMs;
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
