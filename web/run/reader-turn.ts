import type { Knobs, Trace } from '../../core/trace/record.ts';
import { type Lesson, isLesson, textForKnobs } from '../../lessons/kit/lesson.ts';
import type { Model, Variant } from '../../lessons/kit/model.ts';
import { replyToTry, isCalledFor } from '../../lessons/kit/story/turn.ts';
import { choicesOf, draw, play } from '../../lessons/kit/run.ts';
import type { RunReply, RunJob } from './job.ts';
import { isWanted } from '../../lessons/kit/story/story.ts';

type Task<Kind> = RunJob['task'] & { kind: Kind };

/** The run of a story as its reader has changed it. */
export function tried(lesson: Model, variant: Variant, changed: Knobs, task: Task<'try'>): RunReply {
  const told = storyLesson(lesson);
  const run = (knobs: Knobs): Trace => play(told, choicesOf(told, variant, knobs));
  const trace = run(changed);
  return {
    kind: 'tried',
    figure: draw(told, trace, task.endMs),
    ...replyToTry(told, task.answers, trace, () => run({ ...changed, ...task.oneLess })),
    isHarmed: told.story.goal(trace).verdict === 'broken',
    knobs: changed,
    text: textForKnobs(told, changed),
  };
}

/** Turns a knob up, step by step, until the run is the one that a reader is asked to find: the first for which there is a “just”. */
export function findByTurning(
  lesson: Model,
  variant: Variant,
  changed: Knobs,
  { grip, ...task }: Task<'find'>,
): RunReply {
  const told = storyLesson(lesson);
  const { knob, minMs, maxMs, stepMs } = grip;
  const wanted = task.answers.find(isWanted)!;
  const at = (value: number): Knobs => ({ ...changed, [knob]: value });
  const isFound = (value: number) => isCalledFor(wanted, told, play(told, choicesOf(told, variant, at(value))));
  let value = minMs;
  while (value < maxMs && !isFound(value)) value += stepMs;
  return tried(lesson, variant, at(value), { ...task, kind: 'try', oneLess: { [knob]: value - stepMs } });
}

/** @throws {RangeError} when the lesson is not told as a story. */
export function storyLesson(lesson: Model): Lesson {
  if (isLesson(lesson)) return lesson;
  throw new RangeError(`"${lesson.id}" is not told as a story`);
}
