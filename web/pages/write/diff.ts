/** The wrong words of a line, and their replacement. */
export interface Correction {
  before: string;
  wrong: string;
  right: string;
}

/** @returns the shortest stretch of whole words in which two lines differ. */
export function correctionOf(line: string, suggestion: string): Correction {
  const [old, now] = [line.split(/(?<= )/), suggestion.split(/(?<= )/)];
  const isSame = (a?: string, b?: string) => a !== undefined && a.trim() === b?.trim();
  let from = 0;
  while (from < old.length - 1 && isSame(old[from], now[from])) from++;
  let after = 0;
  const most = Math.min(old.length, now.length) - from - 1;
  while (after < most && isSame(old.at(-1 - after), now.at(-1 - after))) after++;
  const differing = (words: string[]) => words.slice(from, words.length - after).join('');
  return { before: old.slice(0, from).join(''), wrong: differing(old).trimEnd(), right: differing(now).trim() };
}
