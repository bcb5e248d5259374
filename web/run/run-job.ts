import { isComplete } from '../../core/analysis/facts/steps.ts';
import type { Timeline } from '../../core/pictures/timeline/timeline.ts';
import { timelineOf } from '../../core/pictures/timeline/timeline-of.ts';
import type { Words } from '../../core/pictures/words/state-words.ts';
import type { Actors } from '../../core/kernel/actor.ts';
import { debuggedRun } from '../../core/pictures/debugger/debugged-run.ts';
import { readTrace, writeTrace } from '../../core/trace/ndjson.ts';
import type { Trace } from '../../core/trace/record.ts';
import { editionOf, unknownTarget } from '../../lessons/kit/choose.ts';
import { faultTargets, withFullSize, type Model, type Variant } from '../../lessons/kit/model.ts';
import {
  actorsIn,
  choicesOf,
  draw,
  play,
  playKeeping,
  scenarioOf,
  verdicts,
  type Choices,
} from '../../lessons/kit/run.ts';
import { stagedRun } from '../../lessons/kit/stage.ts';
import { whatHappened } from '../../lessons/kit/outcome/outcome.ts';
import { wordsOf } from '../../core/pictures/timeline/lanes/words-of.ts';
import { isLesson } from '../../lessons/kit/lesson.ts';
import type { RunReply, RunJob, RunResult } from './job.ts';

/** Runs a job and yields its replies. @throws when the lesson doesn't exist or can't be run that way. */
export function* runJob(job: RunJob, known: readonly Model[]): Generator<RunReply> {
  const { task } = job;
  const { lesson, variant } = find(job, known);
  const chosen = choicesIn(job, variant);
  const run = (seed: number) => play(lesson, { ...chosen, seed });
  if (task.kind === 'run') {
    const choices = { ...chosen, seed: task.seed };
    const scenario = scenarioOf(lesson, choices);
    yield { kind: 'run', run: runOf(lesson, variant, play(lesson, choices, scenario), scenario.actors) };
  } else if (task.kind === 'read') {
    const trace = readTrace(task.ndjson);
    yield { kind: 'run', run: runOf(lesson, variant, trace, actorsIn(lesson, trace)) };
  } else if (task.kind === 'check') {
    for (const seed of task.seeds)
      yield { kind: 'checked', seed, findings: verdicts(variant, run(seed)).map(withoutRecords) };
  } else if (task.kind === 'spot') {
    const trace = play(lesson, choicesOf(lesson, variant, job.knobs));
    yield { kind: 'spot', figure: draw(lesson, trace, task.endMs), isHarmed: whatHappened(lesson, trace).isHarmed };
  } else if (task.kind === 'draw') {
    yield { kind: 'drawn', figure: draw(lesson, run(task.seed)) };
  } else if (task.kind === 'full-size') {
    yield* atFullSize(lesson);
  } else {
    yield { kind: 'saved', ndjson: writeTrace(run(task.seed)) };
  }
}

function* atFullSize(current: Model): Generator<RunReply> {
  const lesson = withFullSize(current);
  if (!lesson) throw new RangeError(`"${current.id}" has no run at full size`);
  const { knobs, keeps, claims } = lesson.fullSize;
  for (const trace of playKeeping(lesson, choicesOf(lesson, lesson.variants[0]!, knobs), keeps)) {
    const { kind, atMs = 0 } = trace.records.at(-1) ?? {};
    // There are too many actors to describe.
    const figure = timelineOf(trace, {
      ...lesson.figure,
      words: {},
      harms: [],
      endMs: Math.max(atMs, lesson.figure.endMs ?? 0),
    });
    yield { kind: 'part', figure, findings: kind === 'end' ? verdicts({ claims }, trace).map(withoutRecords) : [] };
  }
}

/** Drops decisions about processes that aren't in the run: the page doesn't know which ones these knobs leave out. */
function choicesIn({ knobs, decisions }: RunJob, variant: Variant): Omit<Choices, 'seed'> {
  const cast = decisions.length > 0 ? faultTargets(variant, knobs) : [];
  return { variant, knobs, decisions: decisions.filter((decision) => unknownTarget(cast, decision) === undefined) };
}

function find(job: RunJob, known: readonly Model[]): { lesson: Model; variant: Variant } {
  const current: Model | undefined = known.find(({ id }) => id === job.lesson);
  const lesson = current && editionOf(current, job.variant, Object.keys(job.knobs));
  const variant = lesson?.variants.find(({ id }) => id === job.variant);
  if (!lesson || !variant) throw new Error(`there is no lesson ${job.lesson}/${job.variant}`);
  return { lesson, variant };
}

/** @param trace simulated or recorded. */
export function runOf(lesson: Model, variant: Variant, trace: Trace, actors: Actors): RunResult {
  return {
    ...debuggedRun(stagedRun(lesson, trace), wholeFigure(lesson, trace, wordsOf(actors))),
    findings: verdicts(variant, trace),
    outcome: whatHappened(lesson, trace),
    isWell: isLesson(lesson) && lesson.story.goal(trace).verdict === 'holds',
  };
}

/** Extends to the last event, because a reader's change can have effects after the story ends. */
function wholeFigure(lesson: Model, trace: Trace, words: Words): Timeline {
  // A state that begins at the very end of the axis would not be drawn.
  const endMs = (trace.records.at(-1)?.atMs ?? 0) + 1;
  const whole = draw(lesson, trace, endMs, words);
  const [storyMs, lastEventMs] = [lesson.figure.endMs ?? endMs, whole.told.at(-1)?.atMs ?? 0];
  // A write after the story's end needs room to show what it wrote.
  const isLate = whole.arrows.some(({ sentMs }) => sentMs > storyMs && sentMs > 0.9 * lastEventMs);
  const lastMs = isLate && isComplete(trace) ? Math.round(1.1 * lastEventMs) : Math.max(storyMs, lastEventMs);
  return lastMs === endMs ? whole : draw(lesson, trace, lastMs, words);
}

/** A check of many seeds shows only the verdicts. */
function withoutRecords({ records: _, ...finding }: ReturnType<typeof verdicts>[number]) {
  return finding;
}
