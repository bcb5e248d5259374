/**
 * Beats that show the stage instead of the timeline:
 *
 *     show: stage
 *     until: cleo-reads               rests on the step that contains this event's record
 *     until: just before bo-leaves    rests on the step before that one
 *     run: corrected                  a fix, which starts where its steps part from those that earlier beats have shown
 *     from: bo-leaves                 starts with the step of this event instead
 *     open: cleo                      the card whose code is spelled out; by default, the one that the step is about
 *     chart: folded                   leaves the statechart out until the reader asks for it
 */
import { oncePerTrace } from '../../../core/facts/steps.ts';
import type { Stage } from '../../../core/frame/stage/stage.ts';
import type { Trace } from '../../../core/trace/record.ts';
import type { Lesson } from '../lesson.ts';
import { baseline } from '../model.ts';
import { stageFor } from '../stage.ts';
import { compactStage } from './compact-stage.ts';
import { type Attempt, type BeatText, isOnStage, type ReportProblem, settingOf } from './markdown.ts';
import { firstRecordOf, type RunOf, untilIn } from './numbers.ts';
import type { StageCue } from './story.ts';

export interface StageCues {
  /** Call it in the order of the beats. @returns undefined for a beat that shows the timeline. */
  cueOf: (beat: BeatText, variant: string) => StageCue | undefined;
  /** By variant: the stages that the cues so far need, without the steps that no beat reaches. */
  stages: () => Record<string, Stage>;
}

const stagesOf = oncePerTrace(() => new Map<Lesson, Stage>());

/** A story is compiled twice, to HTML and to Markdown, and a long run's stage takes seconds. */
function stageOnce(lesson: Lesson, trace: Trace): Stage {
  const stages = stagesOf(trace);
  if (!stages.has(lesson)) stages.set(lesson, stageFor(lesson, trace));
  return stages.get(lesson)!;
}

export function createStageCues(lesson: Lesson, runOf: RunOf, report: ReportProblem, attempt: Attempt): StageCues {
  const wholeStage = (variant: string) => stageOnce(lesson, runOf(variant));
  /** By variant: the steps on which its beats rest. */
  const rests = new Map<string, number[]>();

  function cueOf(beat: BeatText, variant: string): StageCue | undefined {
    checkSettings(beat, report);
    const [start, until, open, chart] = ['from', 'until', 'open', 'chart'].map((key) => settingOf(beat, key));
    if (!isOnStage(beat) || !until) return undefined;
    const stage = wholeStage(variant);
    const cards = stage.boxes.filter(({ tier }) => tier === 'code').map(({ id }) => id);
    if (open && !cards.includes(open.text)) report(open.line, `"open" takes a card: ${cards.join(', ')}`);
    if (chart && chart.text !== 'folded') report(chart.line, '"chart" takes "folded"');
    const stepOf = ({ line, text }: typeof until) =>
      attempt(line, 0, () => stepIn(text, stage, lesson, runOf(variant)));
    const step = stepOf(until);
    const earlier = rests.get(variant) ?? [];
    const from = Math.min(step, start ? Math.max(0, stepOf(start) - 1) : (earlier.at(-1) ?? lastSeenStep(stage)));
    rests.set(variant, [...earlier, step]);
    return {
      from,
      replayFrom: causeOf(stage, Math.min(from + 1, step)),
      step,
      ...(open && { open: open.text }),
      ...(chart && { foldsChart: true }),
    };
  }

  /** The story's run counts as seen to its end, since the timeline shows it. */
  function lastSeenStep(stage: Stage): number {
    const seen = [...rests].map(([other, steps]) =>
      Math.min(lastSharedStep(stage, wholeStage(other)), other === baseline ? Infinity : Math.max(...steps)),
    );
    return Math.max(0, ...seen);
  }

  function stages(): Record<string, Stage> {
    const trimmed = [...rests].map(([variant, steps]): [string, Stage] => {
      const stage = wholeStage(variant);
      return [variant, compactStage({ ...stage, steps: stage.steps.slice(0, Math.max(...steps) + 1) })];
    });
    return Object.fromEntries(trimmed);
  }

  return { cueOf, stages };
}

function checkSettings(beat: BeatText, report: ReportProblem): void {
  const show = settingOf(beat, 'show');
  if (show && !['stage', 'timeline'].includes(show.text)) report(show.line, '"show" takes "stage" or "timeline"');
  const [misplaced, place] = isOnStage(beat)
    ? [['axis', 'tree', 'box', 'code', 'recording'], 'timeline']
    : [['from', 'open', 'chart'], 'stage'];
  for (const { key, line } of beat.settings)
    if (misplaced.includes(key)) report(line, `"${key}:" is only for a beat that shows the ${place}`);
}

/** @returns the index of the step that an `until:` names. @throws {RangeError} when there is none. */
function stepIn(text: string, { steps }: Stage, lesson: Lesson, trace: Trace): number {
  if (text === 'the end') return steps.length - 1;
  const { event, offsetMs, isJustBefore } = untilIn(text);
  if (offsetMs !== 0) throw new RangeError('the stage rests on a step: "until: EVENT" or "until: just before EVENT"');
  const { seq } = firstRecordOf(event, lesson, trace);
  const index = steps.findIndex((step) => step.seq >= seq) - Number(isJustBefore);
  if (index < 0) throw new RangeError(`the stage of ${lesson.id}/${trace.header.variant} has no step for "${text}"`);
  return index;
}

/** @returns the latest fault up to a step, or that step if there is none. */
function causeOf({ steps }: Stage, first: number): number {
  const fault = steps.findLastIndex(({ isFault }, index) => isFault && index <= first);
  return fault < 0 ? first : fault;
}

/** Compares steps, not records: a fix may change what its messages carry long before that makes a difference. */
function lastSharedStep({ steps }: Stage, original: Stage): number {
  const parting = steps.findIndex(({ text, atMs }, index) => {
    const other = original.steps[index];
    return text !== other?.text || atMs !== other.atMs;
  });
  return Math.max(0, parting - 1);
}
