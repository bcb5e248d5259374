import { simulateInParts } from '../../core/sim/simulate-in-parts.ts';
import type { Sink } from '../../core/trace/append.ts';
import type { Knobs, Trace, TraceRecord } from '../../core/trace/record.ts';
import type { Claim, Model } from './model.ts';
import { type Choices, headerOf, scenarioOf } from './run.ts';

/** A run with too many records to keep. */
export interface FullSize {
  /** What it is, in a sentence. */
  says: string;
  knobs: Knobs;
  claims: readonly Claim[];
  /** The effects that its claims need. */
  keeps: readonly string[];
  /** Its progress: one of those effects, how often it comes in the whole run, and what it counts. */
  work: { effect: string; count: number; unit: string };
}

const nothing = { type: '' };

/** @returns the edition of a lesson that has a run at full size, if any has. */
export function withFullSize(today: Model): (Model & { fullSize: FullSize }) | undefined {
  return [today, today.earlier].find(
    (lesson): lesson is Model & { fullSize: FullSize } => lesson?.fullSize !== undefined,
  );
}

/**
 * Yields the run so far after each part; the last is the whole run. It has only its end, and the steps with one of the effects in `keeps`.
 *
 * @param part the number of records between two yields.
 */
export function* playKeeping(
  lesson: Model,
  choices: Choices,
  keeps: FullSize['keeps'],
  part = 400_000,
): Generator<Trace> {
  const trace: Trace = { header: headerOf(lesson, choices, { world: 'sim' }), records: [] };
  const run = { seed: choices.seed, scenario: scenarioOf(lesson, choices) };
  const parts = simulateInParts(keeping(keeps, trace.records), run, part);
  while (!parts.next().done) yield trace;
  yield trace;
}

/** Counts all records, so that those it keeps have their numbers. */
function keeping(wanted: readonly string[], records: TraceRecord[]): Sink {
  let length = 0;
  return {
    get length() {
      return length;
    },
    push(record) {
      length++;
      if (record.kind === 'end') records.push(record);
      if (record.kind !== 'step') return;
      const { seq, atMs, actor, kind, from, to } = record;
      const effects = record.effects.filter(({ type }) => wanted.includes(type));
      if (effects.length > 0) records.push({ seq, atMs, actor, kind, cause: null, event: nothing, from, to, effects });
    },
  };
}
