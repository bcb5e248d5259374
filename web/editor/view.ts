/** The part of every editor that needs CodeMirror. Only Editor.svelte imports it, and lazily. */
import { acceptCompletion, autocompletion } from '@codemirror/autocomplete';
import {
  history,
  historyKeymap,
  indentLess,
  indentMore,
  invertedEffects,
  isolateHistory,
  standardKeymap,
} from '@codemirror/commands';
import { type Diagnostic, diagnosticCount, nextDiagnostic, setDiagnostics } from '@codemirror/lint';
import {
  Annotation,
  Compartment,
  EditorState,
  type Extension,
  Prec,
  StateEffect,
  type Text,
  type TransactionSpec,
} from '@codemirror/state';
import { EditorView, keymap, type ViewUpdate } from '@codemirror/view';
import type { EditorProblem } from './problem.ts';
import { changeBetween } from './text-edit.ts';
import { theme } from './theme.ts';

interface ViewOptions {
  /** What the textarea has held, from first to last, so that Undo goes back through it. */
  texts: readonly string[];
  extensions: Extension;
  isReadOnly: boolean;
  takesTab: () => boolean;
  /** Not called for `setText`. */
  onedit: (update: ViewUpdate, crossesPageChange: boolean) => void;
  onrun: () => void;
}

const fromPage = Annotation.define<true>();
/** Unlike an annotation, it is still there when the page's change is undone or redone. */
const replaced = StateEffect.define();
const attributes = new Compartment();

export function createView(parent: HTMLElement, options: ViewOptions): EditorView {
  const { texts, extensions, isReadOnly, takesTab, onedit, onrun } = options;
  const run = (): boolean => (onrun(), true);
  let state = EditorState.create({
    doc: texts[0]!,
    extensions: [
      Prec.highest(keymap.of(['Ctrl-Enter', 'Meta-Enter'].map((key) => ({ key, run })))),
      extensions,
      history(),
      invertedEffects.of(({ effects }) => effects.filter((effect) => effect.is(replaced))),
      autocompletion({ icons: false }),
      keymap.of([
        {
          key: 'Tab',
          run: (view) => acceptCompletion(view) || (takesTab() && indent(view)),
          shift: (view) => takesTab() && indentLess(view),
        },
        { key: 'F8', run: nextDiagnostic },
        ...standardKeymap,
        ...historyKeymap,
      ]),
      EditorState.readOnly.of(isReadOnly),
      EditorState.tabSize.of(2),
      EditorView.lineWrapping,
      attributes.of([]),
      theme,
      EditorView.updateListener.of((update) => {
        const edits = update.transactions.filter((each) => each.docChanged && !each.annotation(fromPage));
        const crossesPageChange = edits.some(({ effects }) => effects.some((effect) => effect.is(replaced)));
        if (edits.length > 0) onedit(update, crossesPageChange);
      }),
    ],
  });
  // A repeated text would be a step of the history in which Undo seems to do nothing.
  for (const text of texts) if (!holds(state, text)) state = state.update(replacement(state, text)).state;
  return new EditorView({ state, parent });
}

/** Replaces the text as one step of the history, without taking the focus. */
export function setText(view: EditorView, text: string): void {
  if (!holds(view.state, text)) view.dispatch(replacement(view.state, text));
}

const holds = (state: EditorState, text: string): boolean => state.doc.eq(state.toText(text));

export function setAttributes(view: EditorView, values: Record<string, string>): void {
  view.dispatch({ effects: attributes.reconfigure(EditorView.contentAttributes.of(values)) });
}

export function setProblems(view: EditorView, problems: readonly EditorProblem[]): void {
  if (problems.length === 0 && diagnosticCount(view.state) === 0) return;
  const diagnostics = problems.map((problem) => diagnosticOf(problem, view.state.doc));
  view.dispatch(setDiagnostics(view.state, diagnostics));
}

function indent(view: EditorView): boolean {
  if (!view.state.selection.main.empty) return indentMore(view);
  view.dispatch(view.state.replaceSelection('  '), { scrollIntoView: true, userEvent: 'input' });
  return true;
}

function replacement(state: EditorState, text: string): TransactionSpec {
  return {
    // The caret and the scroll position stay where they are.
    changes: changeBetween(state.doc.toString(), state.toText(text).toString()),
    effects: replaced.of(null),
    annotations: [fromPage.of(true), isolateHistory.of('full')],
  };
}

function diagnosticOf({ line, message, columns }: EditorProblem, doc: Text): Diagnostic {
  // A problem may be about an earlier version of the text, which was longer.
  const { from, length, text } = doc.line(Math.max(1, Math.min(line, doc.lines)));
  const [start, end] = columns ?? [length - text.trimStart().length, length];
  return { from: from + Math.min(start, length), to: from + Math.min(end, length), severity: 'error', message };
}
