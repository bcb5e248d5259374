/** Where a line of code may wrap, on a page and in a picture. */

/** A part of a line that stays in one row, unless it is longer than a whole row. The spaces between phrases belong to none. */
export interface CodePhrase {
  from: number;
  to: number;
  /** It is a comment that begins with this marker, which each of its rows repeats. */
  marker?: string;
}

/** @returns the columns by which a wrapped line's rows hang. They mustn't look like its block, which Python indents by four. */
export function hangOf(text: string): number {
  return /:\s*$/.test(text) ? 6 : 4;
}

export const stringPattern = /(?<quote>['"`])(?:\\.|(?!\k<quote>).)*\k<quote>/.source;
export const commentPattern = /(?<=^| )(?<marker>#|\/\/|--) .*/.source;
/** Short arguments stay with their call, and an opening bracket stays with the one before it. */
const joinedPattern = /\([^()]{0,16}\)|\[[^[\]]{0,16}\]/.source;
const breakPattern =
  /(?<end>(?<!(?:if|for|while) )[([](?![([{]|$)|(?:[,;:{]| (?:[-+:]?=|=>|&&|\|\||\?\?|and|or|function))(?= +[^ {]))/
    .source;
const part = new RegExp([commentPattern, stringPattern, joinedPattern, breakPattern].join('|'), 'g');

/** A phrase ends after an opening bracket, a comma or an operator, and before a comment. The first one includes the indent. */
export function phrasesOf(text: string): CodePhrase[] {
  const phrases: CodePhrase[] = [];
  let from = 0;
  function endAt(end: number, marker?: string): void {
    const to = text.slice(0, end).trimEnd().length;
    if (to <= from) return;
    phrases.push({ from, to, ...(marker && { marker }) });
    from = end + text.slice(end).search(/\S|$/);
  }
  for (const { 0: found, index, groups } of text.matchAll(part)) {
    const { marker, end } = groups!;
    if (marker) endAt(index);
    if (marker ?? end) endAt(index + found.length, marker);
  }
  endAt(text.length);
  return phrases;
}
