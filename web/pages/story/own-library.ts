import type { Snippet } from '../../../lessons/kit/story/story.ts';
import { writeStored, readStored } from '../../storage/kept.ts';

const languages: Readonly<Record<string, string>> = {
  kazoo: 'Python',
  Curator: 'Java',
  'zootrope/client': 'TypeScript',
};

const languageOf = (library: string): string => languages[library] ?? library;

/** Remembers the language, so that a reader who chose Curator gets Java in the lessons on calls. */
export function keepLibrary(library: string): void {
  // A service, such as Redis, says nothing about the reader's language.
  if (Object.values(languages).includes(languageOf(library))) writeStored('language', languageOf(library));
}

/** @returns the snippet in the language that the reader chose last, or else the first. */
export function ownSnippet(snippets: readonly Snippet[]): Snippet {
  return snippets.find(({ library }) => languageOf(library) === readStored('language')) ?? snippets[0]!;
}
