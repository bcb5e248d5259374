import { escaped } from '../../../core/text/escaped.ts';
import { changeBetween } from './diff.ts';

/** @returns the text of a `contenteditable` field. Once someone has typed, browsers keep an extra line break at its end, which is left out. */
export function fieldText(field: HTMLElement): string {
  const parts = [...field.childNodes].map((node) => (node.nodeName === 'BR' ? '\n' : (node.textContent ?? '')));
  return parts.join('').replace(/\n$/, '');
}

/** @returns the offset of the caret in the text; undefined when the caret is elsewhere or text is selected. */
export function caretIn(field: HTMLElement): number | undefined {
  const selection = getSelection();
  if (!selection?.isCollapsed || !field.contains(selection.anchorNode)) return undefined;
  return startOf(field, selection.getRangeAt(0));
}

function startOf(field: HTMLElement, { startContainer, startOffset }: Range): number {
  const before = document.createRange();
  before.setStart(field, 0);
  before.setEnd(startContainer, startOffset);
  return before.toString().length;
}

/** Keeps the line breaks of text that is inserted at once, as an input method can: Chromium would wrap each line in an element. */
export function keepLines(field: HTMLElement, event: InputEvent): void {
  if (event.inputType !== 'insertText' || !event.data?.includes('\n')) return;
  event.preventDefault();
  const [text, range] = [fieldText(field), getSelection()!.getRangeAt(0)];
  const from = startOf(field, range);
  rewrite(field, text.slice(0, from) + event.data + text.slice(from + range.toString().length));
}

/** Replaces the text of a field in one step that Ctrl+Z undoes. Only lines that differ are touched; the caret ends up behind them. */
export function rewrite(field: HTMLElement, text: string): void {
  const change = changeBetween(fieldText(field), text);
  if (!change) return;
  const { from, to, put } = change;
  const prepare = () => select(field, from, to);
  if (put === '') return command(field, 'delete', prepare);
  // With `insertText`, Chromium wraps each line in an element; with `insertHTML`, Firefox turns line breaks into spaces.
  command(field, 'insertHTML', prepare, escaped(put));
  if (fieldText(field) === text.replace(/\n$/, '')) return;
  command(field, 'undo');
  command(field, 'insertText', prepare, put);
}

/** Runs an editing command and gives the focus back. On a phone no keyboard comes up until the reader taps the field. */
export function command(field: HTMLElement, name: string, prepare?: () => void, put?: string): void {
  const left = document.activeElement;
  if (left !== field) field.inputMode = 'none';
  field.focus({ preventScroll: true });
  prepare?.();
  // Deprecated, but nothing else enters the browser’s undo history.
  // oxlint-disable-next-line typescript/no-deprecated
  document.execCommand(name, false, put);
  if (left === document.body) field.blur();
  else if (left instanceof HTMLElement) left.focus({ preventScroll: true });
}

/** Selects from one offset to another; sets the caret where both are the same. */
export function select(field: HTMLElement, from: number, to: number): void {
  const range = document.createRange();
  range.selectNodeContents(field);
  const texts = document.createTreeWalker(field, NodeFilter.SHOW_TEXT);
  let [at, hasBegun] = [0, false];
  for (let node = texts.nextNode() as Text | null; node; node = texts.nextNode() as Text | null) {
    if (!hasBegun && from <= at + node.length) {
      range.setStart(node, from - at);
      hasBegun = true;
    }
    if (to <= at + node.length) {
      range.setEnd(node, to - at);
      break;
    }
    at += node.length;
  }
  getSelection()?.removeAllRanges();
  getSelection()?.addRange(range);
}
