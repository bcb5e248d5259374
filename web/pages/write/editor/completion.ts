/** Completes sentences from the language's own phrases, filled in with the names and locks of the text. */
import {
  acceptCompletion,
  autocompletion,
  closeCompletion,
  type CompletionContext,
  type CompletionResult,
  currentCompletions,
  moveCompletionSelection,
  selectedCompletionIndex,
  setSelectedCompletion,
  startCompletion,
} from '@codemirror/autocomplete';
import { type Extension, Prec } from '@codemirror/state';
import { EditorView, keymap, logException, type ViewUpdate } from '@codemirror/view';
import type { TextChoice } from '../../../../core/authoring/language/edit/index.ts';
import { askEditor } from '../controls/editor.ts';

/** @param mayOffer whether the list may open without the reader asking for it. */
export function completion(onchoose: (choice: TextChoice) => void, mayOffer: () => boolean): Extension {
  const hasChosen = (view: EditorView): boolean => selectedCompletionIndex(view.state) !== null;
  return [
    autocompletion({
      override: [(context) => (context.explicit || mayOffer() ? completionsFor(context, onchoose) : null)],
      // Enter starts a new line, unless the writer has moved into the list.
      selectOnOpen: false,
      defaultKeymap: false,
      interactionDelay: 0,
    }),
    Prec.high(
      keymap.of([
        { key: 'Ctrl-Space', run: startCompletion },
        { key: 'Escape', run: closeCompletion },
        { key: 'ArrowDown', run: moveCompletionSelection(true) },
        { key: 'ArrowUp', run: (view) => hasChosen(view) && moveCompletionSelection(false)(view) },
        { key: 'Enter', run: acceptCompletion },
        { key: 'Tab', run: (view) => acceptFirst(view, onchoose) },
      ]),
    ),
    EditorView.updateListener.of((update) => followEdits(update, mayOffer)),
  ];
}

async function completionsFor(
  { state, pos, explicit }: CompletionContext,
  onchoose: (choice: TextChoice) => void,
): Promise<CompletionResult | null> {
  const found = await askEditor(explicit ? 'completionsAt' : 'completionsWhileTyping', state.doc.toString(), pos);
  if (found.length === 0) return null;
  return {
    from: pos - Math.max(...found.map(({ written }) => written.length)),
    filter: false,
    options: found.map((choice) => ({
      label: choice.label,
      // A choice is a whole text, so it would take back any edit that was made since.
      apply: (view) => (view.state.doc.eq(state.doc) ? onchoose(choice) : void closeCompletion(view)),
    })),
    getMatch: ({ label }) => [0, found.find((choice) => choice.label === label)!.written.length],
  };
}

function acceptFirst(view: EditorView, onchoose: (choice: TextChoice) => void): boolean {
  if (!view.contentDOM.hasAttribute('aria-controls')) return false;
  const { state } = view;
  if (currentCompletions(state).length === 0) {
    // The list on the screen is from before the last keystroke, and a fast typist doesn't wait for the next one.
    askEditor('completionsWhileTyping', state.doc.toString(), state.selection.main.head).then(
      ([first]) => first && view.state.doc.eq(state.doc) && onchoose(first),
      (error: unknown) => logException(state, error),
    );
    return true;
  }
  if (selectedCompletionIndex(view.state) === null) view.dispatch({ effects: setSelectedCompletion(0) });
  return acceptCompletion(view);
}

/** Offers sentences for a new line, and tells screen readers about a list, in which nothing is selected yet. */
function followEdits({ view, state, startState, transactions }: ViewUpdate, mayOffer: () => boolean): void {
  const { length } = currentCompletions(state);
  if (length > 0 && currentCompletions(startState).length === 0)
    view.dispatch({ effects: EditorView.announce.of(`Completions: ${length}`) });
  const isOnNewLine =
    state.doc.lines === startState.doc.lines + 1 && state.doc.lineAt(state.selection.main.head).length === 0;
  const isTyped = transactions.some((each) => each.isUserEvent('input') && !each.isUserEvent('input.paste'));
  if (isOnNewLine && isTyped && mayOffer()) startCompletion(view);
}
