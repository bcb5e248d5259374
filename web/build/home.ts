/** The home page's parts. It runs no lesson, so that the dev server can show it at once. */
import { stageLooks } from '../../core/pictures/stage/paint/looks.ts';
import { withUnbrokenTimes } from '../../core/text/count.ts';
import { fallacies } from '../../lessons/extras/fallacies.ts';
import { type Chapter, chapters, type PathStep, pathSteps, rulesPageOf, stepsIn } from '../../lessons/extras/path.ts';
import { route } from '../../lessons/extras/route.ts';
import { stillOf } from '../../lessons/kit/source/open/still.ts';
import { type Markup, markup, type PageParts, responsiveSvg, trusted } from '../html.ts';
import { routeCourse, stepLink } from '../pages/course/course.ts';
import { HeroRun } from '../pages/home/hero-play.ts';
import { type PageCard, storyCard } from './cards.ts';
import { rulesSummary } from './rules-pages.ts';
import { shapesSvg } from '../stage/shapes-svg.ts';

/** In a window of 1280 × 800, and on a phone. */
const heroRooms = { wide: { width: 720, height: 400 }, small: { width: 328, height: 220 } };

/** @param root the repository. @param pages shown after the path. */
export function homeParts(root: string, pages: readonly PageCard[]): PageParts {
  return {
    ...heroParts(),
    looks: markup`<style>${trusted(stageLooks)}</style>`,
    routeStart: stepLink(routeCourse.steps[0]!, routeCourse),
    routePage: `./course.html#${route.id}`,
    routeLength: route.length,
    stepCount: pathSteps.length,
    chapterLinks: chapters.map(({ id, name }) => markup`<a class="quiet link" href="#${id}">${name}</a>`),
    chapters: chapters.map((chapter) => chapterHtml(root, chapter)),
    fallacies: fallacies.map(
      ({ id, believed, fault }) =>
        markup`<li><a href="./fallacies.html#${id}"><q>${believed}</q> <span>${fault}</span></a></li>`,
    ),
    pages: pages.map(pageHtml),
  };
}

/** The running system before any script has loaded. */
function heroParts(): PageParts {
  const run = new HeroRun();
  run.restart();
  const { play, reply } = run;
  const { description } = stillOf(play, heroRooms.wide);
  const hero = responsiveSvg(heroRooms, description, (room) => shapesSvg(stillOf(play, room).shapes));
  return { hero, reply: trusted(reply) };
}

function chapterHtml(root: string, chapter: Chapter): Markup {
  const { id, name, summary } = chapter;
  const steps = stepsIn(chapter);
  const rules = rulesPageOf(chapter);
  return markup`<section class="chapter" id="${id}">
    <div class="about"><h3>${name}</h3><p>${summary}</p></div>
    <ol start="${steps[0]!.number}">${steps.map((step) => stepHtml(root, step))}</ol>
    <a class="rules" href="./${rules.id}.html"><b class="link">${rules.title}</b> <span class="muted">${rulesSummary}</span></a>
  </section>`;
}

/** The page's script fills in the thumbnail and the reader's progress. */
function stepHtml(root: string, step: PathStep): Markup {
  const { id, title, question, minutes, beats } = storyCard(root, step);
  const mark = route.stops.includes(id) && markup`<b class="star">Essential</b> · `;
  const kind = step.story === step.chapter.primer && markup`<b>Primer</b> · `;
  return markup`<li><a class="card" href="./${id}.html" data-step="${id}">
    ${posterHtml(id)}
    <i>${step.number}</i> <h4>${title}</h4> <p>${withUnbrokenTimes(question)}</p> <small>${mark}${kind}${minutes} min</small>
    <span class="seen" data-lesson="${id}" data-beats="${beats.join(' ')}"></span>
  </a></li>`;
}

function pageHtml({ name, file, title, question }: PageCard): Markup {
  return markup`<li><a href="./${file}">${posterHtml(name)}<h3>${title}</h3> <p>${question}</p></a></li>`;
}

const posterHtml = (name: string): Markup =>
  markup`<span class="poster" data-thumbnail="${name}" aria-hidden="true"></span>`;
