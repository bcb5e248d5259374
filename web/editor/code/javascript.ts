/** The part of the code editor that needs CodeMirror. Only CodeEditor.svelte imports it, and lazily. */
import { autocompletion, type CompletionContext } from '@codemirror/autocomplete';
import { toggleComment } from '@codemirror/commands';
import { localCompletionSource, typescriptLanguage } from '@codemirror/lang-javascript';
import { bracketMatching, HighlightStyle, indentOnInput, syntaxHighlighting } from '@codemirror/language';
import type { Extension } from '@codemirror/state';
import { keymap } from '@codemirror/view';
import { tags } from '@lezer/highlight';
import { completeFrom } from './complete.ts';
import { lineNotes } from './line-notes.ts';
import type { ApiWord } from './vocabulary.ts';

export { revealLine, showNotes } from './line-notes.ts';

const colours = HighlightStyle.define([
  { tag: tags.comment, class: 'cm-comment' },
  { tag: [tags.string, tags.regexp], class: 'cm-string' },
  { tag: tags.keyword, class: 'cm-keyword' },
]);

/** Enough for any keystroke, and few enough that a huge paste doesn't freeze the page. */
const stepsAtOnce = 5000;

/**
 * Designs can be written in TypeScript.
 *
 * After an edit, CodeMirror stops the parser at the first step that ends more than 20 ms later, and code that isn't parsed gets
 * no indentation. A busy machine can take that long without doing any work, so this parser takes many steps as one.
 */
const language = typescriptLanguage.configure({
  wrap: (parse) => ({
    advance() {
      for (let step = 0; step < stepsAtOnce; step++) {
        const tree = parse.advance();
        if (tree) return tree;
      }
      return null;
    },
    stopAt: (position) => parse.stopAt(position),
    get parsedPos() {
      return parse.parsedPos;
    },
    get stoppedAt() {
      return parse.stoppedAt;
    },
  }),
});

/** @param globals what the code can use without declaring it. */
export function javascript(globals: readonly ApiWord[]): Extension {
  const complete = (context: CompletionContext) => completeFrom(globals, context);
  return [
    language,
    syntaxHighlighting(colours),
    indentOnInput(),
    bracketMatching(),
    // With a fuzzy match, Enter after `else` would put in `release`.
    autocompletion({ override: [complete, localCompletionSource], filterStrict: true }),
    keymap.of([{ key: 'Mod-/', run: toggleComment }]),
    lineNotes,
  ];
}
