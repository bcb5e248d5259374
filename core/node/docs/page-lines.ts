/** Edits a page without splitting it, since it may have millions of lines. */

const piecesPerBatch = 4096;

/** As `replace`, which holds all matches in memory at once. */
export function replaceEach(text: string, pattern: RegExp, replacement: (match: string) => string): string {
  const pieces: string[] = [];
  let replaced = '';
  let copied = 0;
  for (const { 0: match, index } of text.matchAll(pattern)) {
    pieces.push(text.slice(copied, index), replacement(match));
    copied = index + match.length;
    if (pieces.length >= piecesPerBatch) replaced += pieces.splice(0).join('');
  }
  return replaced + pieces.join('') + text.slice(copied);
}

/** Puts `lines` in place of those from `from` up to but not including `to`, counted from 0. */
export interface LineEdit {
  from: number;
  to: number;
  lines: readonly string[];
}

/** New lines end like the page's first, and the others stay as they are. @param edits in the order of the page. */
export function editLines(page: string, edits: readonly LineEdit[]): string {
  const lineBreak = /\r\n?|\n/g;
  const [ending = '\n'] = new RegExp(lineBreak).exec(page) ?? [];
  const source = /[\r\n]$/.test(page) ? page : page + ending;
  let line = 0;
  function offsetOf(wanted: number): number {
    for (; line < wanted; line++) if (!lineBreak.test(source)) lineBreak.lastIndex = source.length;
    return lineBreak.lastIndex;
  }
  let edited = '';
  let copied = 0;
  for (const { from, to, lines } of edits) {
    edited += source.slice(copied, offsetOf(from)) + lines.map((text) => text + ending).join('');
    copied = offsetOf(to);
  }
  return edited + source.slice(copied);
}
