/** Apart from `run-job.ts`, because embedded figures use it and must not load every lesson. */
import type { Figure } from '../../core/frame/figure/figure.ts';
import type { Knobs, Trace } from '../../core/trace/record.ts';
import { type Lesson, textForKnobs } from '../../lessons/kit/lesson.ts';
import type { Variant } from '../../lessons/kit/model.ts';
import { whatHappened } from '../../lessons/kit/outcome/outcome.ts';
import { replyToTry, isCalledFor } from '../../lessons/kit/story/turn.ts';
import { choicesOf, draw, play } from '../../lessons/kit/run.ts';
import type { RunReplies, RunJob } from './job.ts';
import type { RunGrade } from '../../lessons/kit/story/fifty-runs.ts';
import { measure } from '../../lessons/kit/story/numbers.ts';
import { wantedIn } from '../../lessons/kit/story/story.ts';

type Task<Kind> = RunJob['task'] & { kind: Kind };

/** Runs a story with the reader's changes. */
export function tried(lesson: Lesson, variant: Variant, changed: Knobs, task: Task<'try'>): RunReplies['try'] {
  const run = (knobs: Knobs): Trace => play(lesson, choicesOf(lesson, variant, knobs));
  const trace = run(changed);
  const figure = draw(lesson, trace, task.endMs);
  return {
    kind: 'tried',
    figure,
    ...replyToTry(lesson, task.answers, trace, () => run({ ...changed, ...task.oneLess })),
    grade: gradeOf(lesson, trace, task, () => figure),
    variant: variant.id,
    knobs: changed,
    measure: task.plot && measure(task.plot.quantity, lesson, trace),
    text: textForKnobs(lesson, changed),
  };
}

export function* curve(
  lesson: Lesson,
  variant: Variant,
  changed: Knobs,
  task: Task<'curve'>,
): Generator<RunReplies['curve']> {
  for (const value of task.values) {
    const trace = play(lesson, choicesOf(lesson, variant, { ...changed, [task.knob]: value }));
    const grade = gradeOf(lesson, trace, task, () => draw(lesson, trace, task.endMs));
    yield { kind: 'point', value, measure: measure(task.plot!.quantity, lesson, trace), grade };
  }
}

/** `late` is any run without harm that still isn't well: it took too long, its reply says so, or its figure has an amber band. */
function gradeOf(lesson: Lesson, trace: Trace, { answers }: Task<'try' | 'curve'>, figure: () => Figure): RunGrade {
  const { inTime } = lesson.story;
  if (whatHappened(lesson, trace).isHarmed) return 'harm';
  const isAmiss =
    inTime?.(trace).verdict === 'broken' ||
    answers.some((answer) => answer.isAmiss && isCalledFor(answer, lesson, trace)) ||
    (Boolean(lesson.figure.bands?.length) && figure().bands.some(({ tone = 'waits' }) => tone === 'waits'));
  return isAmiss ? 'late' : 'well';
}

/** Raises a knob step by step until the run matches the story's first `just` answer, which the reader was asked to find. */
export function findByTurning(lesson: Lesson, variant: Variant, changed: Knobs, { grip, ...task }: Task<'find'>) {
  const { knob, minMs, maxMs, stepMs } = grip;
  const wanted = wantedIn(task.answers, variant.id)!;
  const at = (value: number): Knobs => ({ ...changed, [knob]: value });
  const isFound = (value: number) => isCalledFor(wanted, lesson, play(lesson, choicesOf(lesson, variant, at(value))));
  let value = minMs;
  while (value < maxMs && !isFound(value)) value += stepMs;
  return tried(lesson, variant, at(value), { ...task, kind: 'try', oneLess: { [knob]: value - stepMs } });
}
