import { memoizeByKey } from '../../core/collections/memoize-by-key.ts';
import { wordsOf } from '../../core/cast/words.ts';
import { viewOf } from '../../core/frame/figure/run.ts';
import type { Sequence } from '../../core/frame/sequence/sequence.ts';
import type { Stage } from '../../core/frame/stage/stage.ts';
import type { Actors } from '../../core/kernel/actor.ts';
import type { StoryScene } from '../../core/stage/cast.ts';
import type { DrawingBuilder } from '../../core/stage/drawing-builder.ts';
import type { Run } from '../../core/stage/run.ts';
import { sequenceOf } from '../../core/stage/sequence/sequence-of.ts';
import { stageOf, streamingStage } from '../../core/stage/stage-of.ts';
import { participantOf } from '../../core/trace/participant-of.ts';
import type { Trace } from '../../core/trace/record.ts';
import { defaultKnobs } from './knobs.ts';
import { isLesson, type Lesson } from './lesson.ts';
import { baseline, type Model, variantOf } from './model.ts';
import { whatHappened } from './outcome/outcome.ts';
import { actorsIn, choicesOf, draw, scenarioOf } from './run.ts';
import type { StoryRun } from './story/story.ts';

/** @returns the stage for any run of a lesson. */
export function stageFor(lesson: Model, trace: Trace): Stage {
  return stageOf(stagedRun(lesson, trace));
}

export function sequenceFor(lesson: Model, trace: Trace): Sequence {
  return sequenceOf(stagedRun(lesson, trace));
}

export interface StoryStageOptions {
  /** With a speed, the stage plays in continuous time. */
  speed?: number | undefined;
  ghost?: StoryRun | undefined;
  /** Nothing after this time will be played. */
  untilMs?: number | undefined;
}

/**
 * @param builder of the lesson's drawing. Without it, the stage has plain boxes.
 * @returns a stage with the same boxes and parts as the lesson's other runs.
 */
export function storyStageWith(
  builder: DrawingBuilder | undefined,
  lesson: Lesson,
  trace: Trace,
  { speed, ghost, untilMs }: StoryStageOptions = {},
): Stage {
  // Lines are marked where they differ from the run that it is compared with.
  const compared = ghost && scenarioOf(lesson, choicesOf(lesson, variantOf(lesson, ghost.variant), ghost.knobs)).actors;
  const run = { ...stagedRun(lesson, trace, compared), scene: storyScene(lesson) };
  const stage = speed === undefined ? stageOf(run, builder) : streamingStage(run, speed, builder, untilMs);
  return { ...stage, isStory: true };
}

export function storyScene(lesson: Lesson): StoryScene {
  return { sessions: sessionsAtRisk(lesson), ...lesson.scene };
}

/** Everybody's, if the lesson's own run has a fault or a hang. An ensemble of several needs the room for its servers. */
const sessionsAtRisk = memoizeByKey((lesson: Lesson): readonly string[] => {
  const variant = variantOf(lesson, baseline);
  const { actors, ensemble, faults, script } = variant.scenario(defaultKnobs(lesson, variant), { servers: 1 });
  const isAtRisk = faults.length > 0 || script.some(({ event }) => event.type === 'hang');
  return isAtRisk && (ensemble?.servers ?? 1) === 1 ? Object.keys(actors).map(participantOf) : [];
}, new WeakMap());

export function stagedRun(lesson: Model, trace: Trace, compared = baselineActors(lesson, trace)): Run {
  const actors = actorsIn(lesson, trace);
  const run = viewOf(trace, wordsOf(actors));
  // A figure leaves out what happens at its very end.
  const figure = draw(lesson, trace, run.endMs + 1, run.words);
  const whoIs = (id: string) => (isLesson(lesson) ? lesson.story.names[id] : undefined) ?? run.whoIs(id);
  const { harms, says } = whatHappened(lesson, trace);
  const language = isLesson(lesson) ? lesson.language : undefined;
  return { ...run, language, whoIs, actors, figure, harms, verdict: says, baseline: compared };
}

/** A remedy, or another variant that is claimed to reach the lesson's goal. */
function isFix({ story }: Lesson, variant: string): boolean {
  return [...story.remedies, ...(story.claims[story.goalClaim.id] ?? [])].includes(variant);
}

/** A fix is compared with the story's run under the same knobs, except for those that the fix itself turns. */
function baselineActors(lesson: Model, { header: { variant, knobs, servers = 1 } }: Trace): Actors | undefined {
  if (variant === baseline || !isLesson(lesson) || !isFix(lesson, variant)) return undefined;
  const turned = variantOf(lesson, variant).knobs ?? {};
  const shared = Object.entries(knobs).filter(([id]) => !(id in turned));
  const original = variantOf(lesson, baseline);
  return original.scenario({ ...defaultKnobs(lesson, original), ...Object.fromEntries(shared) }, { servers }).actors;
}
