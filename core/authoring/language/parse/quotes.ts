/** The author's own words, which the grammar leaves alone: names in quotes, and notes. */
import { printable } from '../../../text/printable.ts';

/** A path in quotes is still a path. */
export const quotedName = /(?<![^\s,:])(?!.\/)(?:["“”„][^"“”\n]+["“”]|`[^`\n]+`|['‘][^'‘’\n]+['’])/u.source;

/** A note runs to the end of its line. */
const noteText = /(?<=\bnote at [\w.][\w.,:+ -]{0,40}?:)(?!(?<=\d:)\d).*/u.source;

const [notes, namesAndNotes] = [new RegExp(noteText, 'giu'), new RegExp(`${noteText}|${quotedName}`, 'giu')];

export const isNote = (sentence: string): boolean => /^note at\b/i.test(sentence);

/** @param edit sees one plain word in place of each note and quoted name. */
export function editGrammar(text: string, edit: (text: string) => string, quotesAreNames = true): string {
  const own: string[] = [];
  const edited = edit(text.replace(quotesAreNames ? namesAndNotes : notes, (words) => `zq${own.push(words) - 1}qz`));
  return edited.replace(/zq(\d+)qz/g, (word, at: string) => own[Number(at)] ?? word);
}

/** Replaces words of the grammar, but none in a name or a note. */
export const reworded = (text: string, find: RegExp, replacement: string): string =>
  editGrammar(text, (grammar) => grammar.replace(find, replacement));

/** Without control characters, including those that would reverse the text that follows. */
export function plainWords(words: string): string {
  return printable(words)
    .replace(/\p{Bidi_Control}/gu, '')
    .replace(/\s+/g, ' ')
    .trim();
}

/** Joiners change how a name looks, but not whom it names. */
export const withoutJoiners = (text: string): string => text.replace(/\p{Join_Control}/gu, '');

/** Words that mean something else where a name may stand. */
const grammarWords =
  /^(?:the|an?|its|their|and|then|expects?|when|before|after|at|on|never|always|again|still|no|end|are|late|refused|(?:no|some|every)body|everyone)$/;

/** @returns what a trace calls a quoted name: `billing_a` for `Billing A`. A single word has the same id without quotes. */
export function idOfName(name: string): string {
  const id = withoutJoiners(name)
    .toLowerCase()
    .replace(/^the /, '')
    .replaceAll(' ', '_')
    .replaceAll('’', "'")
    .replace(/[^\p{L}\p{M}\d_.-]/gu, (sign) => `_${sign.codePointAt(0)!.toString(16)}_`);
  return /^\p{L}/u.test(id) && !grammarWords.test(id) ? id : `name_${id}`;
}
