/** Replaces the characters from `from` to `to`. */
export interface TextEdit {
  from: number;
  to: number;
  put: string;
}

/** @returns the shortest change of whole lines that turns one text into the other. */
export function changeBetween(before: string, after: string): TextEdit | undefined {
  if (before === after) return undefined;
  const [old, now] = [before.split('\n'), after.split('\n')];
  const shorter = Math.min(old.length, now.length);
  let above = 0;
  while (above < shorter && old[above] === now[above]) above++;
  let below = 0;
  while (below < shorter - above && old.at(-1 - below) === now.at(-1 - below)) below++;
  // Only added or removed lines: their line break is shared with a neighbour, which is replaced along with them.
  if (above + below === shorter) {
    if (above > 0) above--;
    else below--;
  }
  const lengthOf = (lines: readonly string[]) => lines.join('\n').length;
  const start = above === 0 ? 0 : lengthOf(old.slice(0, above)) + 1;
  const to = lengthOf(old.slice(0, old.length - below));
  // Firefox drops the line break before the last line when that is replaced, unless it’s replaced as well.
  const from = to === before.length ? Math.max(0, before.slice(0, start).search(/[^\n]\n+$/)) : start;
  return { from, to, put: before.slice(from, start) + now.slice(above, now.length - below).join('\n') };
}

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
