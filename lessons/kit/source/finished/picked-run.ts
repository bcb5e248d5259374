/** The run that a reader has picked, and how a story's moments, conditions and numbers are read from it. */
import type { Decision } from '../../../../core/simulator/scenario/decision.ts';
import { memoize } from '../../../../core/collections/memoize.ts';
import { withUnbrokenTimes } from '../../../../core/text/count.ts';
import type { Knobs, Trace } from '../../../../core/trace/record.ts';
import { timeIn } from '../../../../core/trace/time-in.ts';
import type { Lesson } from '../../lesson.ts';
import { variantOf } from '../../model.ts';
import { whatHappened } from '../../outcome/outcome.ts';
import { choicesOf, playForViews } from '../../run.ts';
import { recordAfter } from '../../story/events.ts';
import { faultMoment, fillIn, firstRecordOf, untilIn } from '../../story/numbers.ts';
import { isCalledFor } from '../../story/replies.ts';
import type { BeatScript, FaultTiming, ReaderPick, StoryOption, StoryRun } from '../../story/story.ts';
import { isUnfixed, timingOf } from './pick.ts';

/** Runs a variant under the lesson's seed. It should remember its runs. */
export type StorySimulator = (variant: string, knobs: Knobs, decisions?: readonly Decision[]) => Trace;

export interface RunMoment {
  atMs: number;
  seq?: number;
  isJustBefore?: boolean;
}

/** `fill` and `find` throw a RangeError for an event that the run lacks. */
export interface PickedRun {
  run: StoryRun & { decisions: readonly Decision[] };
  trace: Trace;
  timing: FaultTiming | undefined;
  fill: (text: string) => string;
  /** An event's first occurrence, or its next one `after` a moment, if there is one. */
  find: (moment: string, after?: RunMoment) => RunMoment;
  /** Whether an item of the script applies to this run. */
  fits: (item: { option?: string | undefined; when?: string | undefined }) => boolean;
}

export function simulatorOf(lesson: Lesson): StorySimulator {
  return memoize((variant: string, knobs: Knobs, decisions: readonly Decision[] = []) =>
    playForViews(lesson, { ...choicesOf(lesson, variantOf(lesson, variant), knobs), decisions }),
  );
}

function optionOf(script: BeatScript, pick: ReaderPick): StoryOption | undefined {
  return script.options.find(({ id }) => id === (pick.option ?? script.variant));
}

export function runOfPick(lesson: Lesson, script: BeatScript, pick: ReaderPick): PickedRun['run'] {
  const option = optionOf(script, pick);
  const timing = timingOf(script, pick);
  const fault = timing && lesson.story.timedFaults[script.fault!.id]!.apply(timing);
  const knobs = {
    ...script.knobs,
    ...option?.knobs,
    ...(pick.value !== undefined && { [(script.values ?? script.drag)!.knob!]: pick.value }),
    ...fault?.knobs,
  };
  return { variant: (option ?? script).variant, knobs, decisions: fault?.decisions ?? [] };
}

export function pickedRun(lesson: Lesson, script: BeatScript, pick: ReaderPick, simulate: StorySimulator): PickedRun {
  const option = optionOf(script, pick);
  const timing = timingOf(script, pick);
  const run = runOfPick(lesson, script, pick);
  const runOf = (name: string): Trace =>
    simulate(name === 'ghost' ? (script.ghost ?? script.variant) : name, run.knobs, run.decisions);
  const trace = runOf(run.variant);

  function holds(condition: string): boolean {
    if (script.options.some(({ id }) => id === condition)) return condition === option?.id;
    if (condition.includes(' and ')) return condition.split(' and ').map(holds).every(Boolean);
    if (condition.startsWith('not ')) return !holds(condition.slice('not '.length));
    if (condition === 'unfixed') return isUnfixed(script, pick);
    if (condition === 'harm') return whatHappened(lesson, trace).isHarmed;
    const { conditions, events, claims } = lesson.story;
    if (Object.hasOwn(conditions, condition)) return conditions[condition]!(trace, timing, runOf);
    const isVariant = lesson.variants.some(({ id }) => id === condition && !(id in events || id in claims));
    return isVariant ? condition === run.variant : isCalledFor({ when: condition }, lesson, trace);
  }

  function find(text: string, after?: RunMoment): RunMoment {
    const endMs = Math.min(script.axisMs ?? Infinity, trace.records.at(-1)!.atMs);
    const fixedMs = text === 'the end' ? endMs : timeIn(text);
    if (fixedMs !== undefined) return { atMs: fixedMs };
    const { event, offsetMs, isJustBefore } = untilIn(text);
    const faultMs = faultMoment(event, timing);
    if (faultMs !== undefined) return { atMs: faultMs + offsetMs, isJustBefore };
    const since = after && offsetMs !== 0 ? { atMs: after.atMs - offsetMs } : after;
    const next = since && recordAfter(event, lesson.story.events, trace, since);
    const { atMs, seq } = next ?? firstRecordOf(event, lesson, trace);
    return offsetMs === 0 ? { atMs, seq, isJustBefore } : { atMs: atMs + offsetMs };
  }

  return {
    run,
    trace,
    timing,
    find,
    fill: (text) => withUnbrokenTimes(fillIn(text, lesson, trace, runOf, timing)),
    fits: (item) => (item.option ?? option?.id) === option?.id && holds(item.when ?? 'else'),
  };
}

/** A sentence about an event that the reader's run lacks is left out. The build checks that each fits some run. */
export function ifItHappens<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}
