let segmenter: Intl.Segmenter | undefined;

/** @returns the characters that a reader sees: a joined emoji is one, as is a letter with its accents. */
export function graphemesOf(text: string): string[] {
  // Loading the segmenter's tables is slow, and Firefox has them only from version 125.
  if (/^\p{ASCII}*$/u.test(text) || !Object.hasOwn(Intl, 'Segmenter')) return Array.from(text);
  segmenter ??= new Intl.Segmenter('en');
  return Array.from(segmenter.segment(text), ({ segment }) => segment);
}
