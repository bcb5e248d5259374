/** Reads and sets an editor's text. The editor is the element with the role `textbox`: CodeMirror, or the textarea that stands in for it. */
import type { EditorView } from '@codemirror/view';
import type { Locator } from 'playwright';

export type EditorElement = HTMLTextAreaElement & { cmTile?: { root: { view: EditorView } } };

/** CodeMirror renders only the lines in view, so this asks for its document, in the way of `EditorView.findFromDOM`. */
export function textOf(editor: Locator): Promise<string> {
  return editor.evaluate((element: EditorElement) => element.cmTile?.root.view.state.doc.toString() ?? element.value);
}

/** Waits until CodeMirror has taken over from the textarea. */
export async function loadEditor(editor: Locator): Promise<void> {
  await editor.evaluate((element) => element.scrollIntoView({ block: 'nearest' }));
  await editor.and(editor.page().locator('.cm-content')).waitFor();
}

/** Selects everything and inserts the text as one edit. `fill` would replace only the lines in view. */
export async function setText(editor: Locator, text: string): Promise<void> {
  const { keyboard } = editor.page();
  await editor.focus();
  await keyboard.press('ControlOrMeta+a');
  // In Firefox, Playwright imitates `insertText` by editing the DOM, which leaves the first and the last line behind, empty.
  const isFirefox = editor.page().context().browser()?.browserType().name() === 'firefox';
  if (text === '' || isFirefox) await keyboard.press('Delete');
  if (text !== '') await keyboard.insertText(text);
}

/** Gives the editor the focus, and selects a range of its text. */
export async function selectRange(editor: Locator, anchor: number, head = anchor): Promise<void> {
  await editor.focus();
  await editor.evaluate(
    (element: EditorElement, selection) => {
      if (element.cmTile) element.cmTile.root.view.dispatch({ selection, scrollIntoView: true });
      else element.setSelectionRange(selection.anchor, selection.head);
    },
    { anchor, head },
  );
}
