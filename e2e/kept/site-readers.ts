/**
 * Opens stored links and browser data in this process, with the modules that the site's pages read them with. A reader reports
 * the same facts as the probe that recorded its entry in a browser, except for those that only a page shows.
 */
import { kindOf, type Entry } from './entries.ts';
import type { Project } from './project.ts';
import { readDesignPage, readExerciseCode } from './read-drafts.ts';
import { readAnswer, readBeatLinks, readPick, readPlay, readProgress } from './read-lesson-data.ts';
import { readBranches, readRunLink, readStepLink } from './read-run-links.ts';
import type { Observation, Release } from './release.ts';

type Read = (project: Project) => Observation | Promise<Observation>;

/**
 * @param subject the entry's name, after the words of its kind.
 * @returns undefined if it takes a browser to open this one.
 */
export type Reader = (subject: string, release: Release) => Read | undefined;

const readers: Record<string, { reader: Reader; pageOnly?: string[] } | undefined> = {
  'link:': { reader: readRunLink },
  'link to step': { reader: readStepLink },
  'links to the beats of': { reader: readBeatLinks },
  'progress:': { reader: readProgress },
  'play:': { reader: readPlay },
  'answer to': { reader: readAnswer },
  'pick:': { reader: readPick, pageOnly: ['handles'] },
  'design page:': { reader: readDesignPage },
  'in the browser: zootrope:': { reader: readBranches, pageOnly: ['isShown'] },
  browser: { reader: readExerciseCode, pageOnly: ['has no alert'] },
};

/** @returns the entry with only the facts that its reader reports, or undefined if it has no reader. */
export function readingOf(entry: Entry): (Entry & { read: Read }) | undefined {
  const kind = kindOf(entry);
  const { reader, pageOnly = [] } = readers[kind] ?? {};
  const read = reader?.(entry.name.startsWith(kind) ? entry.name.slice(kind.length).trim() : entry.name, entry.release);
  const seen = Object.fromEntries(Object.entries(entry.seen).filter(([fact]) => !pageOnly.includes(fact)));
  return read && { ...entry, seen, read };
}
