import { glossary } from './glossary.ts';
import { knownName } from './problems.ts';

/** `[call](#calls)` gives a word the colour and mark that it has in the picture. */
export const legendMarks = ['calls', 'holds', 'waits', 'harm', 'refused', 'doubtful'];

/** @returns the text. @throws {RangeError} for a link to an unknown mark or glossary term. */
export function checkLinks(markdown: string): string {
  for (const [, term, id = ''] of markdown.matchAll(/\]\(#(term:)?(\D[^)]*)\)/g)) {
    if (term) knownName('glossary term', id, Object.keys(glossary));
    else knownName('mark', id, legendMarks);
  }
  return markdown;
}
