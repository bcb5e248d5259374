import type { Figure } from '../../core/frame/figure/figure.ts';
import type { Room } from '../../core/frame/figure/plan.ts';
import { stageLooks } from '../../core/frame/stage/looks.ts';
import { elections } from '../../lessons/extras/playground/elections.ts';
import { lessons } from '../../lessons/index.ts';
import type { Lesson } from '../../lessons/kit/lesson.ts';
import { primers } from '../../lessons/primers.ts';
import { type HtmlContent, type Markup, markup, type PageParts, trusted } from '../html.ts';
import { beatsOf, cardSvg, type PageCard } from './cards.ts';
import { heroParts, primerCard } from './home-stages.ts';
import { lessonPoster, posterOf } from './runs.ts';
import { untilAnswer } from './until-answer.ts';

/** @param root the repository. @param pages shown after the lessons. */
export function homeParts(root: string, pages: readonly PageCard[]): PageParts {
  return {
    ...heroParts(),
    looks: markup`<style>${trusted(stageLooks)}</style>`,
    primers: primers.map((primer) => primerCard(root, primer)),
    gallery: gallery(root, pages),
    doors: doors(),
  };
}

/** A row of cards for each path of lessons, and one for the other pages. */
function gallery(root: string, pages: readonly PageCard[]): Markup[] {
  const row = (name: string, cards: Markup[]) => markup`<section><h2>${name}</h2><ol>${cards}</ol></section>`;
  const cardsOf = (path: string) =>
    lessons.filter((lesson) => lesson.path === path).map((lesson) => lessonCard(root, lesson));
  const others = [
    ...pages.map(({ file, question, figure }) => card(file, question.replace(/\w$/, '$&.'), cardSvg(figure))),
    card('explore.html#/playground', 'The playground: machines that no lesson covers.', cardSvg(posterOf(elections))),
  ];
  const paths = [...new Set(lessons.map(({ path }) => path))];
  return [...paths.map((path) => row(path, cardsOf(path))), row('After the lessons', others)];
}

function lessonCard(root: string, lesson: Lesson): Markup {
  const { id, topic, question } = lesson;
  const figure = posterOf(lesson);
  const progress = markup` data-lesson="${id}" data-beats="${beatsOf(root, id).join(' ')}"`;
  return card(`${id}.html`, markup`<b>${topic}</b> ${question}`, cardSvg(figure, teaserOf(figure)), progress);
}

/** @param progress the attributes from which the page's script shows how far the reader got. */
function card(file: string, heading: HtmlContent, poster: Markup, progress?: Markup): Markup {
  return markup`<li><a href="./${file}" data-card>
    <span class="poster">${poster}</span><span class="seen"${progress}></span><h3>${heading}</h3>
  </a></li>`;
}

/** A lesson's card stops short of the answer, unless that would leave it nearly empty. */
function teaserOf(figure: Figure): Pick<Room, 'nowMs' | 'asks'> | undefined {
  const { startMs = 0, endMs } = figure;
  const until = untilAnswer(figure);
  return until.nowMs - startMs >= 0.7 * (endMs - startMs) ? until : undefined;
}

/** The entry points for docs authors, teachers and people with an incident. */
function doors(): Markup[] {
  const picture = (id: string, variant = 'as-written') => cardSvg(lessonPoster(id, variant));
  const door = (href: string, name: string, summary: string, ...poster: HtmlContent[]) =>
    markup`<a href="${href}" data-card><span class="poster" aria-hidden="true">${poster}</span><h2>${name}</h2><p>${summary}</p></a>`;
  const tag = markup`<code>&lt;zootrope-figure lesson="lease"&gt;</code>`;
  const course = ['session', 'did-it-happen', 'circuit-breaker', 'clocks'].map((id) => picture(id));
  const incident = picture('two-holders', 'partitioned');
  return [
    door(
      './manual-embedding.html',
      'For docs',
      'Two lines of HTML put a live figure on your page.',
      tag,
      picture('lease'),
    ),
    door('./course.html', 'For teams', 'Three ready courses, each with a plan for a workshop.', course),
    door('./incident.html', 'For incidents', 'Your ZooKeeper’s files know who held the lock last night.', incident),
  ];
}
