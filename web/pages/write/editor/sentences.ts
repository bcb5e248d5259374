/** What CodeMirror needs to edit sentences. Field.svelte imports it lazily. */
import { redo } from '@codemirror/commands';
import { setDiagnostics } from '@codemirror/lint';
import type { Extension } from '@codemirror/state';
import { EditorView, keymap, placeholder, type ViewUpdate } from '@codemirror/view';
import type { TextChoice } from '../../../../core/authoring/language/edit/index.ts';
import { completion } from './completion.ts';
import { controlMarks } from './control-marks.ts';
import type { Mistake } from './mistakes.ts';
import { theme } from './theme.ts';

export { closeCompletion, completionStatus } from '@codemirror/autocomplete';
export { redo, undo } from '@codemirror/commands';

interface SentenceOptions {
  /** Shown in grey while the text is empty. */
  example: string;
  /** Whether a list of completions may open by itself. */
  mayOffer: () => boolean;
  oncomplete: (choice: TextChoice) => void;
  onupdate: (update: ViewUpdate) => void;
}

export function sentences({ example, mayOffer, oncomplete, onupdate }: SentenceOptions): Extension {
  return [
    completion(oncomplete, mayOffer),
    controlMarks,
    // CodeMirror has only Ctrl+Y on Windows.
    keymap.of([{ key: 'Mod-Shift-z', run: redo, preventDefault: true }]),
    placeholder(example),
    theme,
    EditorView.updateListener.of(onupdate),
  ];
}

/** Underlines the wrong words. Their tooltip has the message, and the correction as an action. */
export function showMistakes(view: EditorView, mistakes: readonly Mistake[], onput: (text: string) => void): void {
  const diagnostics = mistakes.map(({ from, to, message, correction }) => ({
    from,
    to,
    severity: 'error' as const,
    message,
    actions: correction
      ? [{ name: correction.right ? `Write “${correction.right}”` : 'Leave out', apply: () => onput(correction.text) }]
      : [],
  }));
  view.dispatch(setDiagnostics(view.state, diagnostics));
}
