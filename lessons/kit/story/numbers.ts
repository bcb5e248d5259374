/**
 * Placeholders in a story's text, filled in from a run:
 *
 *     {bo-takes-the-lock}                     when it happened: 12 s
 *     {bo-takes-the-lock - ana-freezes}       the time between: 10 s
 *     {silenceMs}                             a knob: 20 s
 *     {two-believe}                           what a claim’s check measured: 9 s
 *     {corrected/bo-takes-the-lock}           the same in another run: a variant, or `ghost`
 *     {value of cleo-reads}                   the number that the event's message carries: 10
 *     {token of bo-writes}                    its fencing token, numbered as in the figures: 2
 *     {fault-length}, {fault-starts}          the beat's timed fault; also {fault-ends}
 *     {waitMs}                                one of the lesson's `numbers`
 *     {~ bo-takes-the-lock}                   rounded to whole seconds, but never to zero
 */
import { shownToken } from '../../../core/analysis/facts/fencing-numbers.ts';
import type { Trace, TraceRecord } from '../../../core/trace/record.ts';
import { timeIn } from '../../../core/trace/time-in.ts';
import { amountOf, roundedTo } from './amount-of.ts';
import { recordOf } from './events.ts';
import type { Lesson } from '../lesson.ts';
import type { FaultTiming } from './story.ts';
import { drawOnce } from './draw-once.ts';

export const placeholder = /\{(?! )(~?)\s*([^{}]+?)\s*\}/g;

/** @returns another run by its name. @throws {RangeError} when there is none. */
export type RunOf = (name: string) => Trace;

/** @throws {RangeError} with a one-line message, for a name that is not an event of the run, a knob or a claim. */
export function fillIn(text: string, lesson: Lesson, trace: Trace, runOf: RunOf, timing?: FaultTiming): string {
  return text.replace(placeholder, (_, rounded: string, names: string) => {
    const [value, less] = names.split(' - ').map((name) => {
      const [run, ...rest] = name.split('/').reverse();
      return quantity(run!, lesson, rest.length > 0 ? runOf(rest.reverse().join('/')) : trace, timing);
    });
    if (value!.text !== undefined && !less) return value!.text;
    const amount = value!.amount - (less?.amount ?? 0);
    return amountOf(rounded ? roundedTo(1000, amount) : amount, value!.unit);
  });
}

/** @param names what stands between a placeholder's braces. @returns its amount in this run, without rounding. */
export function amountIn(names: string, lesson: Lesson, trace: Trace, timing?: FaultTiming): number {
  const [value, less = 0] = names.split(' - ').map((name) => quantity(name, lesson, trace, timing).amount);
  return value! - less;
}

interface Quantity {
  amount: number;
  unit: string;
  /** It is quoted as it is, without rounding. */
  text?: string;
}

function quantity(name: string, lesson: Lesson, trace: Trace, timing: FaultTiming | undefined): Quantity {
  const faultMs = name === 'fault-length' ? timing?.forMs : faultMoment(name, timing);
  if (faultMs !== undefined) return { amount: faultMs, unit: 'ms' };
  if (Object.hasOwn(lesson.story.numbers, name)) {
    const value = lesson.story.numbers[name]!(trace, timing);
    return { amount: Number(value), ...(name.endsWith('Ms') ? { unit: 'ms' } : { unit: '', text: String(value) }) };
  }
  const [, field, event] = /^(value|token) of (.+)$/.exec(name) ?? [];
  if (field && event) return { amount: fieldOf(field, event, lesson, trace), unit: '' };
  const knob = Object.hasOwn(lesson.knobs, name) ? lesson.knobs[name] : undefined;
  if (knob) return { amount: trace.header.knobs[name]!, unit: knob.unit };
  const claim = claimOf(name, lesson);
  if (!claim) return { amount: momentOf(name, lesson, trace), unit: 'ms' };
  const { measured, unit = '' } = claim.check(trace.header.knobs)(trace);
  if (measured === undefined) throw new RangeError(`the claim "${name}" measures nothing`);
  return { amount: measured, unit };
}

/** @returns the time of `fault-starts` or `fault-ends`, in a run that has a timed fault. */
export function faultMoment(event: string, timing: FaultTiming | undefined): number | undefined {
  if (event === 'fault-starts') return timing?.fromMs;
  return timing && event === 'fault-ends' ? timing.fromMs + timing.forMs : undefined;
}

function fieldOf(field: string, event: string, lesson: Lesson, trace: Trace): number {
  const record = firstRecordOf(event, lesson, trace);
  const value = record.kind === 'step' ? Number(record.event[field] ?? NaN) : NaN;
  if (Number.isNaN(value)) throw new RangeError(`"${event}" carries no number`);
  return field === 'token' ? shownToken(trace, value)! : value;
}

export function claimOf(id: string, { variants }: Lesson) {
  return variants.flatMap(({ claims }) => claims).find((claim) => claim.id === id);
}

/** @returns when an event happens for the first time. @throws {RangeError} when there is no such event, or it never does. */
export function momentOf(event: string, lesson: Lesson, trace: Trace): number {
  return firstRecordOf(event, lesson, trace).atMs;
}

/** @throws {RangeError} when there is no such event, or it never happens. */
export function firstRecordOf(event: string, { story, id }: Lesson, trace: Trace): TraceRecord {
  const record = recordOf(event, story.events, trace);
  if (!record) throw new RangeError(`"${event}" never happens in ${id}/${trace.header.variant}`);
  return record;
}

/** `bo-takes-the-lock`, `1 s before bo-takes-the-lock`, `3 s after bo-takes-the-lock`, `just before bo-takes-the-lock`, `the end`. */
export function momentIn(text: string, lesson: Lesson, trace: Trace): number {
  if (text === 'the end') return drawOnce(lesson, trace).endMs;
  const { event, offsetMs } = untilIn(text);
  return timeIn(text) ?? momentOf(event, lesson, trace) + offsetMs;
}

/** `just before` is a step earlier on the stage, and the same instant on the timeline. */
export function untilIn(text: string): { event: string; offsetMs: number; isJustBefore: boolean } {
  const [, seconds = '0', side, event = text] = /^(?:([\d.]+) s|just(?= before)) (before|after) (.+)$/.exec(text) ?? [];
  const offsetMs = (side === 'before' ? -1000 : 1000) * Number(seconds);
  return { event, offsetMs, isJustBefore: text.startsWith('just before ') };
}
