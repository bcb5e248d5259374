/** The order in which the site offers its stories: the lessons in the order of `index.ts`, in chapters that a primer opens. */
import breakers from '../how-breakers-work/primer.ts';
import locks from '../how-locks-work/primer.ts';
import retries from '../how-retries-work/primer.ts';
import sessions from '../how-sessions-work/primer.ts';
import { lessons } from '../index.ts';
import type { Lesson } from '../kit/lesson.ts';
import type { Primer } from '../kit/source/open/primer.ts';
import { game } from './gateway/rules.ts';

export interface Chapter {
  /** Its anchor on the home page. */
  id: string;
  name: string;
  summary: string;
  primer?: Primer;
  /** The id of its first lesson. It ends where the next chapter begins. */
  from: string;
}

export const chapters: readonly Chapter[] = [
  {
    id: 'sessions',
    name: 'Sessions',
    summary: 'What a server knows about you, and what you know about it.',
    primer: sessions,
    from: 'session',
  },
  {
    id: 'locks',
    name: 'Locks',
    summary: 'Taking turns when any worker can crash, hang or freeze.',
    primer: locks,
    from: 'build-a-lock',
  },
  {
    id: 'retries',
    name: 'Retries',
    summary: 'Trying again without flooding a service, or charging twice.',
    primer: retries,
    from: 'timing-not-load',
  },
  {
    id: 'breakers',
    name: 'Breakers',
    summary: 'When to stop calling, and what to do instead.',
    primer: breakers,
    from: 'circuit-breaker',
  },
  {
    id: 'agreement',
    name: 'Agreement and time',
    summary: 'Several machines, no shared clock, and one answer to give.',
    from: 'partial-failure',
  },
];

export interface PathStep {
  /** From 1. */
  number: number;
  chapter: Chapter;
  story: Lesson | Primer;
}

export const pathSteps: readonly PathStep[] = chapters
  .flatMap((chapter, at) => storiesOf(chapter, chapters[at + 1]).map((story) => ({ chapter, story })))
  .map((step, at) => ({ ...step, number: at + 1 }));

function storiesOf({ primer, from }: Chapter, next: Chapter | undefined): (Lesson | Primer)[] {
  const indexOf = (first: string): number => lessons.findIndex(({ id }) => id === first);
  const own = lessons.slice(indexOf(from), next && indexOf(next.from));
  return primer ? [primer, ...own] : own;
}

/** @throws {RangeError} for an id that isn't a lesson's or a primer's. */
export function stepOf(id: string): PathStep {
  const step = pathSteps.find(({ story }) => story.id === id);
  if (!step) throw new RangeError(`"${id}" is not on the path`);
  return step;
}

/** @returns what follows a lesson or a primer. The game follows the last lesson. */
export function storyAfter(current: string): Pick<Lesson, 'id' | 'title' | 'question'> {
  const { id, title, question } = pathSteps[stepOf(current).number]?.story ?? game;
  return { id, title, question };
}
