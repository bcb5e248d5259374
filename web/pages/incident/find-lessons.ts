import type { SearchEntry } from '../../build/search-entry.ts';

/** The lessons that match a log, as the search finds them. Passed to the page, since prerendering has no search index. */
export async function findLessons(log: string): Promise<SearchEntry[]> {
  const [{ entries }, { matchLessons }] = await Promise.all([
    import('zootrope:search'),
    import('../../../lessons/extras/match-lessons.ts'),
  ]);
  const lessons = entries.filter(({ kind }) => kind === 'lesson');
  return matchLessons(log, lessons);
}
