import type { TextSpan } from '../../../../core/authoring/language/edit/types.ts';
import type { Diagnostic } from '../../../../core/authoring/language/parse/diagnostic.ts';
import { correctionOf } from '../diff.ts';

/** A diagnostic, placed at the words that it is about. */
export interface Mistake extends TextSpan {
  line: number;
  message: string;
  /** `right` replaces `wrong`, and `text` is the whole text afterwards. */
  correction?: { wrong: string; right: string; text: string };
}

/** A diagnostic about the whole text, such as a pasted configuration, has no place and is left out. */
export function mistakesIn(text: string, diagnostics: readonly Diagnostic[]): Mistake[] {
  const lines = text.split('\n');
  return diagnostics.flatMap(({ line, message, suggestion, replacesText }) => {
    const source = lines[line - 1];
    if (replacesText || source === undefined) return [];
    const start = lines.slice(0, line - 1).reduce((sum, each) => sum + each.length + 1, 0);
    const place = (column: number, words: string): Mistake => ({
      line,
      message: `${message}.`,
      from: start + column,
      to: start + column + words.length,
    });
    if (suggestion === undefined) {
      const { column, words } = quotedIn(source, message);
      return place(column, words);
    }
    const { before, wrong, right } = correctionOf(source, suggestion);
    const correction = { wrong, right, text: lines.with(line - 1, suggestion).join('\n') };
    return { ...place(before.length, wrong), correction };
  });
}

/** @returns the words of a line that its message quotes first, or else the whole sentence. */
function quotedIn(source: string, message: string): { column: number; words: string } {
  const quoted = /“(.+?)”/.exec(message)?.[1] ?? '';
  const pattern = new RegExp(`(?<!\\w)${quoted.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&')}(?!\\w)`, 'i');
  const found = quoted === '' ? null : pattern.exec(source);
  if (found) return { column: found.index, words: found[0] };
  return { column: source.length - source.trimStart().length, words: source.trim() };
}
