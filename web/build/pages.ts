import { looks } from '../../core/frame/figure/looks.ts';
import { game } from '../../lessons/extras/gateway/incidents.ts';
import { lessons } from '../../lessons/index.ts';
import { courseCards } from './cards.ts';
import { fallaciesHtml, fallacySteps } from './fallacies.ts';
import { doorsHtml, heroHtml, galleryHtml, idleDay, idleDayStep } from './home.ts';
import { headTags, type Head } from './previews/link-previews.ts';
import { posterStep } from './runs.ts';
import { type Placeholders, type Target, type Targets, targetsFor } from './target.ts';
import { dataIn } from './html.ts';

interface Page extends Omit<Head, 'name'> {
  /** What its HTML needs in the head before anything is painted. */
  style?: string;
  /** The content of its double-brace placeholders, made when the site is built: it needs no script and no run. */
  parts?: (root: string) => Placeholders;
  needs?: Target['needs'];
  /** The same page under other names, each with its heading: chats show what somebody shares by the head of the page alone. */
  shared?: Readonly<Record<string, string>>;
}

const posters = [idleDayStep, ...lessons.map(posterStep)];
/** Links to a lesson as such, `#/two-holders`, lead to its story. */
const stories = lessons.map(({ id }) => id).join(' ');

/** The pages that have a template to themselves, by the name of its file. */
const pages: Readonly<Record<string, Page>> = {
  index: {
    title: 'Zootrope: see why it broke',
    heading: 'See why it broke.',
    description:
      'Short lessons for engineers who use ZooKeeper locks, retries and circuit breakers. Every figure is a live run, and you can break it.',
    style: looks,
    parts: (root) => ({ hero: heroHtml(), gallery: galleryHtml(root), doors: doorsHtml(), stories }),
    needs: posters,
  },
  course: {
    picture: 'index',
    title: 'A course · Zootrope',
    heading: 'A course on distributed coordination',
    description:
      'Short lessons in which every figure is a run of the real state machines, in an order somebody chose for you.',
    style: looks,
    parts: (root) => ({ cards: dataIn(courseCards(root)) }),
    needs: posters,
  },
  fallacies: {
    picture: 'did-it-happen',
    title: 'The eight fallacies of distributed computing · Zootrope',
    heading: 'Eight things nobody doubts. Which of them bit you?',
    description: 'The eight fallacies of distributed computing, each with a run that shows what happens.',
    style: looks,
    parts: () => ({ fallacies: fallaciesHtml() }),
    needs: Object.keys(fallacySteps),
    shared: Object.fromEntries(
      ['One', 'Two', 'Three', 'Four', 'Five', 'Six', 'Seven', 'All eight'].map((count, at) => [
        `fallacies-${at + 1}`,
        `${count} of the eight fallacies bit me. And you?`,
      ]),
    ),
  },
  write: {
    title: 'Your own run · Zootrope',
    heading: 'Your own run, in a few sentences',
    description: 'Write who takes a lock, what goes wrong and what you expect. See it run, and whether you were right.',
    style: looks,
  },
  incident: {
    title: 'What happened to our lock? · Zootrope',
    heading: 'What happened to our lock last night?',
    description:
      'Drop the files of your ZooKeeper servers and clients, and see who held the lock, who lost it and who wrote too late. Nothing leaves your browser.',
    style: looks,
  },
  gateway: {
    title: 'Black Friday · Zootrope',
    heading: game.question,
    description:
      'A game of ten minutes in two and a half: decide who gets in while the model slows down, and serve as many as you can.',
  },
};

/** @param root the repository. */
export function pageTargets(root: string): Targets {
  return {
    [idleDayStep]: { kind: 'step', make: idleDay },
    ...fallacySteps,
    'explore.html': { kind: 'page', template: 'explore.html', make: () => ({ stories }) },
    ...targetsFor(Object.entries(pages), ([name, page]) => {
      const headings = Object.entries({ [name]: page.heading, ...page.shared });
      return targetsFor(headings, ([file, heading]) => ({
        [`${file}.html`]: pageTarget(root, name, { ...page, heading }),
      }));
    }),
  };
}

function pageTarget(root: string, name: string, page: Page): Target {
  const style = page.style === undefined ? '' : `<style>${page.style}</style>`;
  const make = (): Placeholders => ({ head: headTags({ name, ...page }) + style, ...page.parts?.(root) });
  return { kind: 'page', template: `${name}.html`, needs: page.needs, make };
}
