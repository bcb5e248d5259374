/** Something that search can find. */
export interface SearchEntry {
  /** A `guide` is a page of the manual, a `design` is in the gallery, a `term` in the glossary, and a `set` in the playground. */
  kind: 'lesson' | 'primer' | 'guide' | 'design' | 'page' | 'term' | 'set';
  title: string;
  /** Shown under a story's title. */
  question?: string;
  /** Where it is on the site. */
  place: string;
  href: string;
  /** The name of its picture. */
  thumbnail?: string;
  /** What people type to find it: symptoms, log lines, exceptions. */
  keywords: string;
  /** What it covers, collected from its headings, its code or the glossary. */
  subjects?: string;
  text: string;
  /** A query about an HTTP client always finds an entry marked `http`, and ranks `coordination` low. */
  area?: 'http' | 'coordination' | undefined;
  /** Products that it has the answer for. A query that names one always finds it. */
  names?: readonly string[];
}

/** A page of the manual, for the manual's search. */
export interface SearchedPage {
  href: string;
  /** The title of its part of the manual. */
  topic: string;
  keywords: string;
  /** The stems of what links to it say, and of what people ask it. */
  otherWords: string;
  /** A `project` page is about Zootrope itself. */
  kind: 'guide' | 'reference' | 'project';
  /** The first is the top of the page: its title, and no id. */
  sections: SearchedSection[];
}

/**
 * `lead` is its first sentence, and `stems` are those of the rest. In the reference, `names` are what its heading stands for besides
 * its own text, and `members`, on any page, are the options, flags and errors that it declares.
 */
export type SearchedSection = [
  id: string,
  heading: string,
  lead: string,
  stems: string,
  members?: string[],
  names?: string[],
];
