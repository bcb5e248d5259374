/** Apart from `run-job.ts`, because embedded figures use it and must not load every lesson. */
import type { Knobs, Trace } from '../../core/trace/record.ts';
import { type Lesson, textForKnobs } from '../../lessons/kit/lesson.ts';
import type { Variant } from '../../lessons/kit/model.ts';
import { replyToTry, isCalledFor } from '../../lessons/kit/story/turn.ts';
import { choicesOf, draw, play } from '../../lessons/kit/run.ts';
import type { RunReplies, RunJob } from './job.ts';
import { isWanted } from '../../lessons/kit/story/story.ts';

type Task<Kind> = RunJob['task'] & { kind: Kind };

/** Runs a story with the reader's changes. */
export function tried(lesson: Lesson, variant: Variant, changed: Knobs, task: Task<'try'>): RunReplies['try'] {
  const run = (knobs: Knobs): Trace => play(lesson, choicesOf(lesson, variant, knobs));
  const trace = run(changed);
  return {
    kind: 'tried',
    figure: draw(lesson, trace, task.endMs),
    ...replyToTry(lesson, task.answers, trace, () => run({ ...changed, ...task.oneLess })),
    isHarmed: lesson.story.goal(trace).verdict === 'broken',
    knobs: changed,
    text: textForKnobs(lesson, changed),
  };
}

/** Raises a knob step by step until the run matches the story's first `just` answer, which the reader was asked to find. */
export function findByTurning(lesson: Lesson, variant: Variant, changed: Knobs, { grip, ...task }: Task<'find'>) {
  const { knob, minMs, maxMs, stepMs } = grip;
  const wanted = task.answers.find(isWanted)!;
  const at = (value: number): Knobs => ({ ...changed, [knob]: value });
  const isFound = (value: number) => isCalledFor(wanted, lesson, play(lesson, choicesOf(lesson, variant, at(value))));
  let value = minMs;
  while (value < maxMs && !isFound(value)) value += stepMs;
  return tried(lesson, variant, at(value), { ...task, kind: 'try', oneLess: { [knob]: value - stepMs } });
}
