import type { Figure } from '../../core/frame/figure/figure.ts';
import { svgContent } from '../../core/frame/figure/svg.ts';
import { findLesson, linkTo } from '../../lessons/kit/choose.ts';
import { chosenBy } from '../../lessons/extras/excerpt.ts';
import { fallacies, type Fallacy } from '../../lessons/extras/fallacies.ts';
import { lessons } from '../../lessons/index.ts';
import { fillIn } from '../../lessons/kit/story/numbers.ts';
import { excerptOf, runOf } from './runs.ts';
import { type Markup, markup, trusted } from '../html.ts';
import { cached } from './generator/cache.ts';
import { type Targets, targetsFor } from './target.ts';

const room = { width: 264, height: 120, isCard: true };

export const fallacySteps: Targets = targetsFor(fallacies, (fallacy) => ({
  [`fallacy/${fallacy.believed}`]: { kind: 'step', lesson: fallacy.lesson, make: () => shownBy(fallacy) },
}));

/** The eight fallacies, each with a small run that disproves it. */
export function fallaciesHtml(): Markup[] {
  return fallacies.map((fallacy) => {
    const { figure, words, href, opens } = shownBy(fallacy);
    return markup`<li>
      <button type="button" aria-pressed="false">
        <svg viewBox="0 0 ${room.width} ${room.height}" aria-hidden="true"><g>${trusted(svgContent(figure, room))}</g></svg>
        <span>${fallacy.believed}</span>
      </button>
      <p>${words} <a href="${href}">${opens}</a></p>
    </li>`;
  });
}

/** @returns a fallacy's figure and words, and its link: to its lesson, or to the two runs that it compares. */
export function shownBy(fallacy: Fallacy): { figure: Figure; words: string; href: string; opens: string } {
  const { rebuttal, beside } = fallacy;
  const [chosen, choices] = chosenBy(fallacy);
  const figure = excerptOf(fallacy);
  if (beside) {
    const below = excerptOf({ ...fallacy, variant: beside.variant });
    const lanes = [...figure.lanes, ...below.lanes.map((lane) => ({ ...lane, id: `${beside.variant}/${lane.id}` }))];
    const href = `./${linkTo(chosen, choices)}&beside=${beside.variant}&at=${Math.floor(figure.endMs)}`;
    return { figure: { ...figure, lanes }, words: rebuttal, href, opens: beside.opens };
  }
  const lesson = findLesson(lessons, chosen.id);
  const words = cached(['fallacy', fallacy], lesson.id, () => {
    const trace = runOf(lesson, choices.variant, choices.knobs);
    return fillIn(rebuttal, lesson, trace, () => trace);
  });
  return { figure, words, href: `./${lesson.id}.html`, opens: lesson.question };
}
