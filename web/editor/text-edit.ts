import type { ViewUpdate } from '@codemirror/view';

/** How the reader has changed an editor's text. */
export interface TextEdit {
  /** Undefined while the textarea stands in for CodeMirror. */
  update?: ViewUpdate;
  isWholesale: boolean;
  /** Undo or Redo has crossed a change that the page made, so the text may belong to another draft. */
  crossesPageChange?: boolean;
}

/**
 * Whether one change takes away at least half of a text, which makes the result another text. Backspace never does.
 *
 * @param selectedCharacters how much was selected and overwritten. It all counts, however similar the new text is.
 */
export function isWholesale(before: string, after: string, selectedCharacters = 0): boolean {
  const { from, to } = changeBetween(before, after);
  const words = before.trim().split(/\s+/);
  const { length } = words.join(' ');
  // Changes at both ends, such as a new indentation, leave the words between them.
  const remaining = new Set(after.split(/\s+/));
  const keptCharacters = words.filter((word) => remaining.has(word)).join(' ').length;
  const lostCharacters = Math.max(selectedCharacters, Math.min(to - from, length - keptCharacters));
  return lostCharacters > 1 && 2 * lostCharacters >= length;
}

/** The smallest single change, which leaves the common start and end alone. */
export function changeBetween(before: string, after: string): { from: number; to: number; insert: string } {
  const shorter = Math.min(before.length, after.length);
  let [start, end] = [0, 0];
  while (start < shorter && before[start] === after[start]) start++;
  while (start + end < shorter && before.at(-1 - end) === after.at(-1 - end)) end++;
  return { from: start, to: before.length - end, insert: after.slice(start, after.length - end) };
}
