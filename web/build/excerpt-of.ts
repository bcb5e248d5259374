import type { Figure } from '../../core/frame/figure/figure.ts';
import { chosenBy, withLanes, type Excerpt } from '../../lessons/extras/excerpt.ts';
import { draw, play } from '../../lessons/kit/run.ts';
import { cached } from './generator/cache.ts';
import { runOf } from './run-of.ts';

/** @returns the part of a run's figure that an excerpt names. */
export function excerptOf(excerpt: Excerpt): Figure {
  return cached(['excerpt', excerpt], excerpt.lesson, () => {
    const [lesson, choices] = chosenBy(excerpt);
    const trace = choices.decisions.length > 0 ? play(lesson, choices) : runOf(lesson, choices.variant, choices.knobs);
    return withLanes(draw(lesson, trace, excerpt.toMs), excerpt.lanes);
  });
}
