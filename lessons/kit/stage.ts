import { memoizeByKey } from '../../core/collections/memoize-by-key.ts';
import { wordsOf } from '../../core/pictures/timeline/lanes/words-of.ts';
import { viewOf } from '../../core/pictures/timeline/run-view.ts';
import type { Sequence } from '../../core/pictures/sequence/sequence.ts';
import type { Stage } from '../../core/pictures/stage/stage.ts';
import type { StoryScene } from '../../core/pictures/stage/read/cast.ts';
import type { DrawingBuilder } from '../../core/pictures/stage/read/drawing-builder.ts';
import type { Run } from '../../core/pictures/stage/read/run.ts';
import { sequenceOf } from '../../core/pictures/sequence/rows/sequence-of.ts';
import { stageOf, streamingStage } from '../../core/pictures/stage/read/stage-of.ts';
import { participantOf } from '../../core/trace/participant-of.ts';
import type { Trace } from '../../core/trace/record.ts';
import { defaultKnobs } from './knobs.ts';
import { isLesson, type Lesson } from './lesson.ts';
import { baseline, type Model, variantOf } from './model.ts';
import { whatHappened } from './outcome/outcome.ts';
import { actorsIn, choicesOf, scenarioOf } from './run.ts';
import { drawOnce } from './story/draw-once.ts';
import { settingText } from './story/setting-text.ts';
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
  const run = { ...stagedRun(lesson, trace, ghost), scene: storyScene(lesson) };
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

/** @param ghost lines of code are marked where they differ from this run's. */
export function stagedRun(lesson: Model, trace: Trace, ghost?: StoryRun): Run {
  const actors = actorsIn(lesson, trace);
  const run = viewOf(trace, wordsOf(actors));
  // A figure leaves out what happens at its very end.
  const figure = drawOnce(lesson, trace, run.endMs + 1);
  const whoIs = (id: string) => (isLesson(lesson) ? lesson.story.names[id] : undefined) ?? run.whoIs(id);
  const { harms, says } = whatHappened(lesson, trace);
  const { code } = lesson;
  return { ...run, code, whoIs, actors, figure, harms, verdict: says, ...comparisonOf(lesson, trace, ghost) };
}

/** A remedy, or another variant that is claimed to reach the lesson's goal. */
function isFix({ story }: Lesson, variant: string): boolean {
  return [...story.remedies, ...(story.claims[story.goalClaim.id] ?? [])].includes(variant);
}

/** Without a ghost, a fix is compared with the story's run under the same knobs, except for those that the fix itself turns. */
function comparisonOf(
  lesson: Model,
  { header }: Trace,
  ghost: StoryRun | undefined,
): Pick<Run, 'baseline' | 'settings'> {
  const { variant, knobs } = header;
  const isRemedy = variant !== baseline && isLesson(lesson) && isFix(lesson, variant);
  if (!ghost && !isRemedy) return {};
  const turned = Object.keys(variantOf(lesson, variant).knobs ?? {});
  const shared = Object.fromEntries(Object.entries(knobs).filter(([id]) => !turned.includes(id)));
  const original = choicesOf(lesson, variantOf(lesson, ghost?.variant ?? baseline), ghost?.knobs ?? shared);
  const changed =
    original.variant.id === variant
      ? []
      : remedyKnobs(lesson, variant).filter((id) => original.knobs[id] !== knobs[id]);
  return {
    baseline: scenarioOf(lesson, original, header).actors,
    settings: changed.map((id) => ({
      before: settingText(lesson, id, original.knobs[id]!),
      after: settingText(lesson, id, knobs[id]!),
    })),
  };
}

/** The amounts that a variant changes. Choices and the danger's knobs describe the fault, not the fix. */
function remedyKnobs(lesson: Model, variant: string): string[] {
  if (!isLesson(lesson)) return [];
  const turned = Object.keys(variantOf(lesson, variant).knobs ?? {});
  return turned.filter((id) => !(id in lesson.story.danger) && lesson.knobs[id]!.choices === undefined);
}
