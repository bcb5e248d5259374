import type { Figure } from '../../core/frame/figure/figure.ts';
import type { Knobs, Trace } from '../../core/trace/record.ts';
import { lessons } from '../../lessons/index.ts';
import type { Model, Variant } from '../../lessons/kit/model.ts';
import { choicesOf, play, draw } from '../../lessons/kit/run.ts';
import { drawOnce } from '../../lessons/kit/story/draw-once.ts';
import { cached } from './generator/cache.ts';
import { type Targets, targetsFor } from './target.ts';
import { chosenBy, withLanes, type Excerpt } from '../../lessons/extras/excerpt.ts';
import { exampleTexts } from '../../lessons/extras/example-texts.ts';
import { run } from '../../core/language/index.ts';

/** Only one lesson's traces are kept: all of them would take gigabytes. */
let recent = { lesson: '', runs: new Map<string, Trace>() };

/** @returns a run as readers meet it, made once: pages, texts and pictures show the same ones. @param changed other than its own knobs. */
export function runOf(lesson: Model, variant: Variant, changed: Knobs = {}): Trace {
  if (recent.lesson !== lesson.id) recent = { lesson: lesson.id, runs: new Map() };
  const choices = choicesOf(lesson, variant, changed);
  const key = JSON.stringify([variant.id, choices.knobs]);
  const trace = recent.runs.get(key) ?? play(lesson, choices);
  recent.runs.set(key, trace);
  return trace;
}

/** @returns a variant of a lesson as a figure, all of it: the first one is what stands for the lesson. */
export function posterOf(lesson: Model, variant: Variant | undefined = lesson.variants[0]): Figure {
  if (!variant) throw new Error(`"${lesson.id}" has nothing to draw`);
  return cached(['poster', lesson.id, variant.id], lesson.id, () => drawOnce(lesson, runOf(lesson, variant)));
}

export const posterStep = ({ id }: Model): string => `poster/${id}`;

export function posterTargets(): Targets {
  return targetsFor(lessons, (lesson) => ({
    [posterStep(lesson)]: { kind: 'step', lesson: lesson.id, make: () => posterOf(lesson) },
  }));
}

/** @returns the part of a run's figure that an excerpt names. */
export function excerptOf(excerpt: Excerpt): Figure {
  return cached(['excerpt', excerpt], excerpt.lesson, () => {
    const [lesson, choices] = chosenBy(excerpt);
    const trace = choices.decisions.length > 0 ? play(lesson, choices) : runOf(lesson, choices.variant, choices.knobs);
    return withLanes(draw(lesson, trace, excerpt.toMs), excerpt.lanes);
  });
}

/** @returns the figure of an example on `write.html`. @param name as on its button. */
export function writtenRun(name: string): Figure {
  const text = exampleTexts.find((beginning) => beginning.name === name)?.text ?? '';
  const figure = cached(['text', text], undefined, () => run(text).figure);
  if (!figure) throw new Error(`there is no run of the text "${name}"`);
  return figure;
}
