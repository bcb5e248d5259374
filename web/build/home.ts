import type { Figure } from '../../core/frame/figure/figure.ts';
import {
  element,
  elementsOf,
  escaped,
  markupOf,
  toldIn,
  type Element,
  svgContent,
} from '../../core/frame/figure/svg.ts';
import { findLesson } from '../../lessons/kit/choose.ts';
import { lessons } from '../../lessons/index.ts';
import { posterOf, writtenRun } from './runs.ts';
import { variantOf, type Model } from '../../lessons/kit/model.ts';
import { readFileSync } from 'node:fs';
import type { Room } from '../../core/frame/figure/plan.ts';
import { game } from '../../lessons/extras/gateway/incidents.ts';
import { sets } from '../../lessons/extras/playground/sets.ts';
import { beatsIn } from '../../lessons/kit/story/markdown.ts';
import { cached } from './generator/cache.ts';
import { simulateInto } from '../../core/sim/simulate.ts';
import { dayWith } from '../../lessons/extras/gateway/day.ts';
import { dayFigure } from '../../lessons/extras/gateway/poster.ts';
import { tallying } from '../../lessons/extras/gateway/tally.ts';
import { untilAnswer } from './cards.ts';

/** The figure's size in a window of 1280 × 800, and on a phone. */
const rooms = { wide: { width: 720, height: 326 }, narrow: { width: 328, height: 232 } };

/** The run that stands for the site. */
export function heroFigure(): Figure {
  return posterOf(findLesson(lessons, 'two-holders'));
}

/** @returns that run until just before anybody writes, with the question in place of the answer. */
export function heroHtml(): string {
  const figure = heroFigure();
  const firstWrite = figure.arrows[0]!;
  const nowMs = firstWrite.sentMs - 100;
  const ahead = [{ lanes: [firstWrite.to], label: 'Who writes?' }];
  const label = escaped(toldIn(figure, nowMs));
  return Object.entries(rooms)
    .map(([name, room]) => {
      const drawing = inLayers(elementsOf(figure, { ...room, nowMs, ahead }, (_, look) => ({ 'data-look': look })));
      return `<svg class="${name}" viewBox="0 0 ${room.width} ${room.height}" role="img" aria-label="${label}">${drawing}</svg>`;
    })
    .join('');
}

/** Groups what is animated together: an animation for each shape would keep a phone busy. */
function inLayers(elements: readonly Element[]): string {
  return ['frame', 'bars', 'labels']
    .map((layer) => element('g', { class: layer }, ...elements.filter((element) => layerOf(element) === layer)))
    .map(markupOf)
    .join('');
}

function layerOf({ tagName, properties }: Element): string {
  const isName = tagName === 'text' && properties['x'] === 0;
  if (isName || properties['data-look'] === 'hair' || properties['data-look'] === 'tick') return 'frame';
  return tagName === 'text' ? 'labels' : 'bars';
}

/** The ways in for a docs author, a teacher, and somebody with last night's files. */
export function doorsHtml(): string {
  const picture = (id: string, variant = 'as-written') => {
    const lesson = findLesson(lessons, id);
    return svgHtml(posterOf(lesson, variantOf(lesson, variant)));
  };
  const doors = [
    {
      href: './manual-embedding.html',
      name: 'For docs',
      says: 'Two lines of HTML put a live figure on your page.',
      poster: `<code>&lt;zootrope-figure lesson="lease"&gt;</code>${picture('lease')}`,
    },
    {
      href: './course.html',
      name: 'For teams',
      says: 'Pick a few lessons and send one link.',
      poster: ['session', 'did-it-happen', 'circuit-breaker', 'clocks'].map((id) => picture(id)).join(''),
    },
    {
      href: './incident.html',
      name: 'For incidents',
      says: 'Your ZooKeeper’s files know who held the lock last night.',
      poster: picture('two-holders', 'partitioned'),
    },
  ];
  return doors
    .map(
      ({ href, name, says, poster }) =>
        `<a href="${href}" data-card><span class="poster" aria-hidden="true">${poster}</span><h2>${name}</h2><p>${says}</p></a>`,
    )
    .join('');
}

interface Card {
  href: string;
  question: string;
  figure: Figure;
  /** Whose progress it shows, and out of how many beats. */
  story?: { id: string; beats: number[][] };
}

/** All lessons by path, each as a card with the picture of its run. @param root the repository. */
export function galleryHtml(root: string): string {
  const rows = [...new Set(lessons.map(({ path }) => path))].map((path) => {
    const cards = lessons.filter((lesson) => lesson.path === path).map((lesson) => cardOf(root, lesson));
    return rowHtml(path, cards);
  });
  return [...rows, rowHtml('Room to play', others())].join('');
}

function cardOf(root: string, lesson: Model): Card {
  const { id, question } = lesson;
  return { href: `./${id}.html`, question, figure: posterOf(lesson), story: { id, beats: beatsOf(root, id) } };
}

/** @returns each beat's number, with those of the beats that it has replaced. */
export function beatsOf(root: string, lesson: string): number[][] {
  const markdown = readFileSync(`${root}/lessons/${lesson}/story.md`, 'utf8');
  return beatsIn(markdown, () => undefined).map(({ number, was }) => [number, ...was]);
}

/** What isn't a lesson, and shows what the lessons' machines can do. */
function others(): Card[] {
  const [locks, secure] = [sets.find(({ id }) => id === 'playground/locks')!, findLesson(lessons, 'two-holders')];
  return [
    { href: './gateway.html', question: game.question, figure: idleDay() },
    {
      href: './fallacies.html',
      question: 'Eight things nobody doubts. Which of them bit you?',
      figure: posterOf(secure, variantOf(secure, 'intruder')),
    },
    { href: './write.html', question: 'Your own run, in a few sentences.', figure: writtenRun('A semaphore') },
    {
      href: './explore.html#/playground',
      question: 'The playground: machines that no lesson covers.',
      figure: posterOf(locks),
    },
  ];
}

function rowHtml(name: string, cards: readonly Card[]): string {
  return `<section><h2>${name}</h2><ol>${cards.map(cardHtml).join('')}</ol></section>`;
}

function cardHtml({ href, question, figure, story }: Card): string {
  const seen = story ? ` data-lesson="${story.id}" data-beats="${story.beats.join(' ')}"` : '';
  return [
    `<li><a href="${href}" data-card><span class="poster">${svgHtml(figure, story && teaserOf(figure))}</span>`,
    `<span class="seen"${seen}></span><h3>${escaped(question)}</h3></a></li>`,
  ].join('');
}

/** A lesson's card stops short of the answer, unless that would leave it nearly empty. */
function teaserOf(figure: Figure): Pick<Room, 'nowMs' | 'ahead'> | undefined {
  const { startMs = 0, endMs } = figure;
  const until = untilAnswer(figure);
  return until.nowMs - startMs >= 0.7 * (endMs - startMs) ? until : undefined;
}

const room = { width: 264, height: 104, isCard: true };

/** @returns a run's picture for a card. */
export function svgHtml(figure: Figure, until?: Pick<Room, 'nowMs' | 'ahead'>): string {
  const drawing = svgContent(figure, { ...room, ...until });
  return `<svg viewBox="0 0 ${room.width} ${room.height}" aria-hidden="true">${drawing}</svg>`;
}

export const idleDayStep = 'idle-day';

/** @returns Black Friday when nobody does anything: who came and what became of them, and how long they waited. */
export function idleDay(): Figure {
  return cached(['idle day'], undefined, () => {
    const counting = tallying();
    simulateInto(counting.sink, dayWith([]));
    const figure = dayFigure(counting.tally, []);
    return { ...figure, lanes: figure.lanes.slice(0, 2) };
  });
}
