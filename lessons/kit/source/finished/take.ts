/** A take is a beat's script applied to the run that the reader has picked. */
import type { Figure } from '../../../../core/frame/figure/figure.ts';
import { withLanes } from '../../../../core/frame/figure/with-lanes.ts';
import type { Stage } from '../../../../core/frame/stage/stage.ts';
import { memoize } from '../../../../core/search/memoize.ts';
import { withUnbrokenTimes } from '../../../../core/text/count.ts';
import type { Knobs, Trace } from '../../../../core/trace/record.ts';
import { timeIn } from '../../../../core/trace/time-in.ts';
import { type Lesson, textForKnobs } from '../../lesson.ts';
import { variantOf } from '../../model.ts';
import { whatHappened } from '../../outcome/outcome.ts';
import { choicesOf, draw, play } from '../../run.ts';
import { storyStage } from '../../stage.ts';
import type { RunGrade } from '../../story/fifty-runs.ts';
import { fillIn, firstRecordOf, untilIn } from '../../story/numbers.ts';
import { isCalledFor } from '../../story/replies.ts';
import type { BeatScript, ReaderPick, ScriptStop, StoryRun } from '../../story/story.ts';

/** Runs a variant under the lesson's seed. It should remember its runs. */
export type StorySimulator = (variant: string, knobs: Knobs) => Trace;

interface Moment {
  atMs: number;
  seq?: number;
  isJustBefore?: boolean;
}

export interface TakeWords extends StoryRun {
  from: Moment;
  until: Moment;
  /** Those that happen in this run, in its order. */
  stops: (Moment & Pick<ScriptStop, 'look' | 'html'>)[];
  reply?: string | undefined;
  grade: RunGrade;
  /** When the reader can end the fault. */
  held?: { fromMs: number; toMs: number } | undefined;
}

export interface Take extends TakeWords {
  stage: Stage;
  figure: Figure;
  ghost?: { stage: Stage; figure: Figure } | undefined;
  /** The run in the sentence language. */
  text?: string | undefined;
}

const simulatorOf = (lesson: Lesson): StorySimulator =>
  memoize((variant, knobs) => play(lesson, choicesOf(lesson, variantOf(lesson, variant), knobs)));

export function takeOf(lesson: Lesson, script: BeatScript, pick: ReaderPick, simulate = simulatorOf(lesson)): Take {
  const words = takeWords(lesson, script, pick, simulate);
  const drawn = (trace: Trace, axisMs: number | undefined, ghost?: Trace) => ({
    stage: storyStage(lesson, trace, { speed: script.speed, ghost }),
    figure: withLanes(draw(lesson, trace, axisMs), script.lanes),
  });
  const { ghost: other = words.variant } = script;
  const ghost = other === words.variant ? undefined : simulate(other, words.knobs);
  const own = drawn(simulate(words.variant, words.knobs), script.axisMs, ghost);
  return {
    ...words,
    ...own,
    ghost: ghost && drawn(ghost, own.figure.endMs),
    text: textForKnobs(lesson, words.knobs),
  };
}

/** A take without its drawings. */
export function takeWords(
  lesson: Lesson,
  script: BeatScript,
  pick: ReaderPick,
  simulate = simulatorOf(lesson),
): TakeWords {
  const { run, trace, option, fill, find, isMeant } = pickedRun(lesson, script, pick, simulate);
  const findIfAny = (text: string | undefined) => (text === undefined ? undefined : ifItHappens(() => find(text)));
  const from = findIfAny(script.from) ?? { atMs: script.fromMs };
  const hasControls = script.options.length > 0 || script.slider !== undefined;
  if (hasControls && !option && pick.value === undefined) {
    if (script.ghost === run.variant) {
      // Remedies are chosen in view of the damage.
      const fixedMs = takeWords(lesson, script, script.shown, simulate).until.atMs;
      const damage = { atMs: Math.max(fixedMs, whatHappened(lesson, trace).harms[0]?.atMs ?? 0) };
      return { ...run, from: damage, until: damage, stops: [], grade: 'harm' };
    }
    return { ...run, from, until: from, stops: [], grade: 'well' };
  }
  const stops = script.stops
    .filter(isMeant)
    .flatMap(({ at, look, html }) => ifItHappens(() => ({ ...find(at), look, html: fill(html) })) ?? [])
    .sort((a, b) => a.atMs - b.atMs);
  const reply = script.replies.find((each) => isMeant(each) && isCalledFor(each, lesson, trace));
  const isLate = reply?.isAmiss === true || lesson.story.inTime?.(trace).verdict === 'broken';
  const heldFrom = findIfAny(option?.hold?.from);
  return {
    ...run,
    from,
    until: (script.until === undefined ? stops.at(-1) : findIfAny(script.until)) ?? find('the end'),
    stops,
    reply: reply && ifItHappens(() => fill(reply.html)),
    grade: whatHappened(lesson, trace).isHarmed ? 'harm' : isLate ? 'late' : 'well',
    held: heldFrom && { fromMs: heldFrom.atMs, toMs: heldFrom.atMs + trace.header.knobs[option!.hold!.knob]! },
  };
}

/** The run of a pick. `fill` and `find` throw a RangeError for an event that it lacks. */
export function pickedRun(lesson: Lesson, script: BeatScript, pick: ReaderPick, simulate: StorySimulator) {
  const option = script.options.find(({ id }) => id === pick.option);
  const knobs = {
    ...script.knobs,
    ...option?.knobs,
    ...(pick.value !== undefined && { [script.slider!.knob]: pick.value }),
    ...nextSetting(lesson, option?.hold?.knob, pick.heldMs),
  };
  const run: StoryRun = { variant: (option ?? script).variant, knobs };
  const trace = simulate(run.variant, knobs);
  const runOf = (name: string) => simulate(name === 'ghost' ? (script.ghost ?? script.variant) : name, knobs);
  return {
    run,
    trace,
    option,
    fill: (text: string): string => withUnbrokenTimes(fillIn(text, lesson, trace, runOf)),
    find: (text: string): Moment => findMoment(text, lesson, trace, script.axisMs),
    isMeant: (item: Pick<ScriptStop, 'option'>): boolean => (item.option ?? pick.option) === pick.option,
  };
}

/** Rounds up to a value that the knob can have, so that a press doesn't change the past. */
function nextSetting({ knobs }: Lesson, knob: string | undefined, ms: number | undefined): Knobs {
  if (knob === undefined || ms === undefined) return {};
  const { min, max, step = 1 } = knobs[knob]!;
  return { [knob]: Math.max(min, Math.min(max, (Math.floor(ms / step) + 1) * step)) };
}

function findMoment(text: string, lesson: Lesson, trace: Trace, axisMs = Infinity): Moment {
  const fixedMs = text === 'the end' ? Math.min(axisMs, trace.records.at(-1)!.atMs) : timeIn(text);
  if (fixedMs !== undefined) return { atMs: fixedMs };
  const { event, offsetMs, isJustBefore } = untilIn(text);
  const { atMs, seq } = firstRecordOf(event, lesson, trace);
  return offsetMs === 0 ? { atMs, seq, isJustBefore } : { atMs: atMs + offsetMs };
}

/** A sentence about an event that the reader's run lacks is left out. The build checks that each fits some run. */
function ifItHappens<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}
