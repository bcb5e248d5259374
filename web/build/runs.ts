/** The runs and figures that several pages show. Each is simulated once and cached. */
import type { Timeline } from '../../core/pictures/timeline/timeline.ts';
import { withLanes } from '../../core/pictures/timeline/with-lanes.ts';
import { run } from '../../core/authoring/language/index.ts';
import type { Knobs, Trace } from '../../core/trace/record.ts';
import { exampleTexts } from '../../lessons/extras/example-texts.ts';
import { chosenBy, type Excerpt } from '../../lessons/extras/excerpt.ts';
import { openDay } from '../../lessons/extras/gateway/day.ts';
import { dayFigure } from '../../lessons/extras/gateway/day-figure.ts';
import { endMs } from '../../lessons/extras/gateway/rules.ts';
import { lessons } from '../../lessons/index.ts';
import { findLesson } from '../../lessons/kit/choose.ts';
import { type Model, type Variant, variantOf } from '../../lessons/kit/model.ts';
import { choicesOf, draw, playForViews } from '../../lessons/kit/run.ts';
import type { StorySimulator } from '../../lessons/kit/source/finished/picked-run.ts';
import { drawOnce } from '../../lessons/kit/story/draw-once.ts';
import { cached } from './generator/cache.ts';
import { type Targets, targetsFor } from './target.ts';

/** Only one lesson's traces are kept: all of them would take gigabytes. */
let recent = { lesson: '', runs: new Map<string, Trace>() };

/** @returns a variant's run with the lesson's seed. @param changed knobs that differ from the variant's. */
export function runOf(
  lesson: Model,
  variant: Variant,
  changed: Knobs = {},
  decisions: Parameters<StorySimulator>[2] = [],
): Trace {
  if (recent.lesson !== lesson.id) recent = { lesson: lesson.id, runs: new Map() };
  const choices = { ...choicesOf(lesson, variant, changed), decisions };
  const key = JSON.stringify([variant.id, choices.knobs, decisions]);
  const trace = recent.runs.get(key) ?? playForViews(lesson, choices);
  recent.runs.set(key, trace);
  return trace;
}

export function simulatorFor(lesson: Model): StorySimulator {
  return (variant, knobs, decisions) => runOf(lesson, variantOf(lesson, variant), knobs, decisions);
}

/** @returns the whole figure of a variant. The first variant represents the lesson. */
export function posterOf(lesson: Model, variant: Variant | undefined = lesson.variants[0]): Timeline {
  if (!variant) throw new Error(`"${lesson.id}" has nothing to draw`);
  return cached(['poster', lesson.id, variant.id], lesson.id, () => drawOnce(lesson, runOf(lesson, variant)));
}

/** `posterOf` by ids. */
export function lessonPoster(id: string, variant?: string): Timeline {
  const lesson = findLesson(lessons, id);
  return posterOf(lesson, variant === undefined ? undefined : variantOf(lesson, variant));
}

export const posterStep = ({ id }: Model): string => `poster/${id}`;

export const posterSteps: Targets = {
  ...targetsFor(lessons, (lesson) => ({
    [posterStep(lesson)]: { kind: 'step', group: lesson.id, make: () => posterOf(lesson) },
  })),
  'poster/gateway': { kind: 'step', make: idleDay },
};

/** @returns the part of a run's figure that an excerpt names. */
export function excerptOf(excerpt: Excerpt): Timeline {
  return cached(['excerpt', excerpt], excerpt.lesson, () => {
    const [lesson, choices] = chosenBy(excerpt);
    const trace = runOf(lesson, choices.variant, choices.knobs);
    return withLanes(draw(lesson, trace, excerpt.toMs), excerpt.lanes);
  });
}

/** @returns the figure of an example on `write.html`. @param name as on its button. */
export function writtenRun(name: string): Timeline {
  const text = exampleTexts.find((example) => example.name === name)?.text ?? '';
  const figure = cached(['text', text], undefined, () => run(text).figure);
  if (!figure) throw new Error(`there is no run of the scenario "${name}"`);
  return figure;
}

/** @returns the figure of the gateway game when the player does nothing. */
export function idleDay(): Timeline {
  return cached(['idle day'], undefined, () => {
    const day = openDay();
    day.advanceTo(endMs, []);
    const figure = dayFigure(day.view, []);
    return { ...figure, lanes: figure.lanes.slice(0, 2) };
  });
}
