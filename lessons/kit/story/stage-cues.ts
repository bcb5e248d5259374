/**
 * Beats that show the stage instead of the timeline:
 *
 *     show: stage
 *     until: cleo-reads               rests on the step that contains this event's record
 *     until: just before bo-leaves    rests on the step before that one
 *     run: corrected                  a fix, which starts where its steps part from those of the story's run
 *     open: cleo                      the card whose code is spelled out; by default, the one that the step is about
 */
import type { Stage } from '../../../core/frame/stage/stage.ts';
import { memoize } from '../../../core/search/memoize.ts';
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

export function createStageCues(lesson: Lesson, runOf: RunOf, report: ReportProblem, attempt: Attempt): StageCues {
  const wholeStage = memoize((variant: string) => stageFor(lesson, runOf(variant)));
  /** By variant: the steps on which its beats rest. */
  const rests = new Map<string, number[]>();

  function cueOf(beat: BeatText, variant: string): StageCue | undefined {
    checkSettings(beat, report);
    const [until, open] = [settingOf(beat, 'until'), settingOf(beat, 'open')];
    if (!isOnStage(beat) || !until) return undefined;
    const stage = wholeStage(variant);
    const cards = stage.boxes.filter(({ tier }) => tier === 'code').map(({ id }) => id);
    if (open && !cards.includes(open.text)) report(open.line, `"open" takes a card: ${cards.join(', ')}`);
    const step = attempt(until.line, 0, () => stepIn(until.text, stage, lesson, runOf(variant)));
    const earlier = rests.get(variant) ?? [];
    rests.set(variant, [...earlier, step]);
    const from = earlier.at(-1) ?? (variant === baseline ? 0 : lastSharedStep(stage, wholeStage(baseline)));
    return { from: Math.min(from, step), step, ...(open && { open: open.text }) };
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
  const [misplaced, place] = isOnStage(beat) ? [['axis', 'tree', 'box'], 'timeline'] : [['open'], 'stage'];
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

/** Compares steps, not records: a fix may change what its messages carry long before that makes a difference. */
function lastSharedStep({ steps }: Stage, original: Stage): number {
  const parting = steps.findIndex(({ text, atMs }, index) => {
    const other = original.steps[index];
    return text !== other?.text || atMs !== other.atMs;
  });
  return Math.max(0, parting - 1);
}
