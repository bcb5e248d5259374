/** A picture can't scroll, so it wraps a long line, and shows a part of a tall listing. */
import { sum } from '../../../../collections/sum.ts';
import { hangOf, phrasesOf } from '../../phrases.ts';
import type { CodeLine } from '../../stage.ts';

/** @param isCode otherwise the line is in words, and breaks at any space. @returns its rows. */
export function wrapped(line: CodeLine, columns: number, isCode = true): CodeLine[] {
  const { text, changed } = line;
  if (text.length <= columns) return [line];
  const phrases = isCode ? phrasesOf(text) : [];
  // A reader's own lines begin with their numbers.
  const indent = Math.min(/^ *(\d+ +)?/.exec(text)![0].length, Math.floor(columns / 2));
  const rows: CodeLine[] = [];
  for (let from = 0, lead = ''; from < text.length;) {
    const [start, limit] = [Math.max(from, indent), from + columns - lead.length];
    // The last choice is within a word, but not within a character.
    const ends = [
      text.length,
      phrases.findLast(({ to }) => to <= limit)?.to ?? 0,
      text.lastIndexOf(' ', limit),
      limit - Number(text.codePointAt(limit - 1)! > 0xffff),
    ];
    const to = ends.find((end) => start < end && end <= limit)!;
    const [first = 0, last = 0] = changed?.map((at) => lead.length + Math.max(from, Math.min(at, to)) - from) ?? [];
    rows.push({ text: lead + text.slice(from, to), ...(first < last && { changed: [first, last] }) });
    from = to + text.slice(to).search(/\S|$/);
    const comment = phrases.find((phrase) => phrase.marker && phrase.from < from);
    const isHanging = !comment || comment.from > indent;
    lead = ' '.repeat(indent + (isHanging ? hangOf(text) : 0)) + (comment ? `${comment.marker} ` : '');
  }
  return rows;
}

/** @param lines the rows of each. @returns the range of whole lines around one of them that fits into `count` rows. */
export function linesAround(lines: readonly CodeLine[][], line: number, count: number): [from: number, to: number] {
  const fits = (from: number, to: number) =>
    from >= 0 && to <= lines.length && sum(lines.slice(from, to).map(({ length }) => length)) <= count;
  let from = Math.min(line, lines.length - 1);
  let to = from + 1;
  while (fits(from - 1, to) || fits(from, to + 1)) {
    if (fits(from - 1, to)) from--;
    if (fits(from, to + 1)) to++;
  }
  return [from, to];
}
