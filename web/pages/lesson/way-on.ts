import { escaped } from '../../../core/text/escaped.ts';
import type { nextInCourse } from '../course/current-course.ts';
import type { ColumnStory } from './column-story.ts';

/** Where a story leads. */
export interface WayOn {
  href: string;
  text: string;
  /** `Lesson 3 of 7`. */
  place?: string | undefined;
  /** Why to go there, as HTML without links. */
  question?: string | undefined;
  /** The id of the story that it leads to, if it leads to one. */
  story?: string | undefined;
}

/** @param inCourse where the reader's course goes on. */
export function wayOn(
  { next, column, titles = {} }: Pick<ColumnStory, 'next' | 'column' | 'titles'>,
  inCourse?: ReturnType<typeof nextInCourse>,
): WayOn {
  const link = inCourse ?? { href: `./${next.id}.html`, text: `Next: ${next.title}` };
  const page = /([\w-]+)\.html/.exec(link.href)?.[1] ?? '';
  const closing = column.blocks.find((block) => block.is === 'prose' && block.leadsTo === page);
  const own = closing && 'html' in closing ? closing.html.replace(/<\/?[ap]\b[^>]*>/g, '') : undefined;
  const question = own ?? (page === next.id ? escaped(next.question) : undefined);
  return { ...link, question, story: page in titles ? page : undefined };
}
