/** The order in which the site offers its stories: the lessons in the order of `index.ts`, in chapters that a primer opens. */
import breakers from '../how-breakers-work/primer.ts';
import locks from '../how-locks-work/primer.ts';
import retries from '../how-retries-work/primer.ts';
import sessions from '../how-sessions-work/primer.ts';
import { lessons } from '../index.ts';
import type { Lesson } from '../kit/lesson.ts';
import type { Primer } from '../kit/source/open/primer.ts';

export interface Chapter {
  /** Its anchor on the home page. */
  id: string;
  name: string;
  summary: string;
  primer?: Primer;
  /** The id of its first lesson. It ends where the next chapter begins. */
  from: string;
  design: DesignToBreak;
}

/** A design that passes as written, and has a bug that its chapter teaches. */
interface DesignToBreak {
  /** A file in `docs/examples/designs`, without `.js`. */
  example: string;
  /** The lesson or primer that explains its bug. */
  lesson: string;
  task: string;
}

export const chapters: readonly Chapter[] = [
  {
    id: 'sessions',
    name: 'Sessions',
    summary: 'What a server knows about you, and what you know about it.',
    primer: sessions,
    from: 'registration',
    design: {
      example: 'block-list',
      lesson: 'lost-watch',
      task: 'A gateway watches a list of blocked users, and retries when a read fails. How can it miss one for good?',
    },
  },
  {
    id: 'locks',
    name: 'Locks',
    summary: 'Taking turns when any worker can crash, hang or freeze.',
    primer: locks,
    from: 'build-a-lock',
    design: {
      example: 'fenced-writes',
      lesson: 'two-holders',
      task: 'Two workers add to a total under a lock, and the ledger checks each write’s token. How can an update still get lost?',
    },
  },
  {
    id: 'retries',
    name: 'Retries',
    summary: 'Trying again without flooding a service, or charging twice.',
    primer: retries,
    from: 'timing-not-load',
    design: {
      example: 'idempotency',
      lesson: 'idempotency',
      task: 'A payments API saves each receipt under the order’s key. How can a card still be charged twice?',
    },
  },
  {
    id: 'breakers',
    name: 'Breakers',
    summary: 'When to stop calling, and what to do instead.',
    primer: breakers,
    from: 'circuit-breaker',
    design: {
      example: 'trial-call',
      lesson: 'how-breakers-work',
      task: 'An open breaker should risk one call every 10 s on an overloaded service. How can more get through?',
    },
  },
  {
    id: 'agreement',
    name: 'Agreement and time',
    summary: 'Several machines, no shared clock, and one answer to give.',
    from: 'partial-failure',
    design: {
      example: 'lease',
      lesson: 'lease',
      task: 'A worker trusts its 30 s lease for 30 s, and all clocks are right. How can two workers trust theirs at once?',
    },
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

export const stepsIn = (chapter: Chapter): PathStep[] => pathSteps.filter((step) => step.chapter === chapter);

/** The page `ID.html`. */
type PathPage = Pick<Lesson, 'id' | 'title' | 'question'>;

/** @returns the page that closes a chapter. */
export function rulesPageOf({ id, name }: Chapter): PathPage {
  return { id: `rules-${id}`, title: `${name}: the rules`, question: 'Would your code pass this review?' };
}

/** @returns what follows a lesson or a primer: the next in its chapter, or else the chapter's rules. */
export function storyAfter(current: string): PathPage {
  const { number, chapter } = stepOf(current);
  const next = pathSteps[number];
  const { id, title, question } = next?.chapter === chapter ? next.story : rulesPageOf(chapter);
  return { id, title, question };
}
