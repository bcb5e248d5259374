/** The cards that link to lessons and other pages, on the home page and in a course. */
import { readFileSync } from 'node:fs';
import type { Figure } from '../../core/frame/figure/figure.ts';
import type { Room } from '../../core/frame/figure/plan.ts';
import { svgContent } from '../../core/frame/figure/svg.ts';
import { elections } from '../../lessons/extras/playground/elections.ts';
import { lessons } from '../../lessons/index.ts';
import type { CourseCard } from '../../lessons/kit/lesson-data.ts';
import { idsOfBeat } from '../../lessons/kit/story/beat-ids.ts';
import { beatNumbersIn } from '../../lessons/kit/story/markdown.ts';
import { primers } from '../../lessons/primers.ts';
import { type Markup, markup, trusted } from '../html.ts';
import { primerSvg } from './home-stages.ts';
import { readBeats } from './primers.ts';
import { lessonPoster, posterOf } from './runs.ts';

export interface PageCard {
  /** Relative to the site: `write.html`. */
  file: string;
  question: string;
  figure: Figure;
  minutes?: number;
}

/** Everything that can be picked for a course: the primers, the lessons, then the other pages. @param root the repository. */
export function courseCards(root: string, pages: readonly PageCard[]): CourseCard[] {
  const others: PageCard[] = [
    ...pages,
    { file: 'explore.html#/playground', question: 'The playground', figure: posterOf(elections) },
    { file: 'explore.html#/glossary', question: 'The glossary', figure: lessonPoster('two-holders', 'corrected') },
  ];
  return [
    ...primers.map((primer) => {
      const beats = readBeats(root, primer).map(idsOfBeat);
      const poster = primerSvg(root, primer).html;
      // A beat takes about a minute.
      return {
        id: primer.id,
        topic: 'Primer',
        question: primer.title,
        path: 'Primers',
        minutes: beats.length,
        beats,
        poster,
      };
    }),
    ...lessons.map((lesson) => {
      const { id, topic, question, path, minutes } = lesson;
      return { id, topic, question, path, minutes, beats: beatsOf(root, id), poster: cardSvg(posterOf(lesson)).html };
    }),
    ...others.map(({ file: id, question, figure, minutes = 0 }) => {
      return { id, question, path: 'Other pages', minutes, beats: [], poster: cardSvg(figure).html };
    }),
  ];
}

/** @returns each beat's number, with those of the beats that it has replaced. */
export function beatsOf(root: string, lesson: string): number[][] {
  const markdown = readFileSync(`${root}/lessons/${lesson}/story.md`, 'utf8');
  return beatNumbersIn(markdown);
}

const room = { width: 264, height: 104, isCard: true };

export function cardSvg(figure: Figure, until?: Pick<Room, 'nowMs' | 'asks'>): Markup {
  const drawing = trusted(svgContent(figure, { ...room, ...until }));
  return markup`<svg viewBox="0 0 ${room.width} ${room.height}" aria-hidden="true">${drawing}</svg>`;
}
