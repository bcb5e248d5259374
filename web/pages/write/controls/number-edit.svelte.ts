import { undo } from '@codemirror/commands';
import type { EditorView } from '@codemirror/view';
import { flushSync } from 'svelte';
import { askEditor } from './editor.ts';

export interface NumberEdit {
  /** Where the number starts. */
  from: number;
  /** Steps that arrive while the worker is busy are added up. */
  step: (steps: number) => Promise<void>;
}

/** @returns the offset of the same line and column. Earlier lines can change along with a number. */
function samePlace(before: string, offset: number, text: string): number {
  const lines = before.slice(0, offset).split('\n');
  return [...text.split('\n', lines.length - 1), lines.at(-1)].join('\n').length;
}

/** Changes one number of the text. However many steps that takes, one undo takes them back. */
export function editNumber(view: EditorView, start: number, onchange: (text: string) => void): NumberEdit {
  let from = $state(start);
  let [pending, isBusy] = [0, false];
  let original: string | undefined;
  let written: string | undefined;

  function write(before: string, text: string): void {
    if (before !== written) original = before;
    else if (before !== original) undo(view);
    from = samePlace(before, from, text);
    onchange((written = text));
    // The page hands the text to the editor, where the next step reads it.
    flushSync();
    view.dispatch({ selection: { anchor: from } });
  }

  async function step(steps: number): Promise<void> {
    pending += steps;
    if (isBusy) return;
    isBusy = true;
    try {
      while (pending !== 0) {
        const [before, by] = [view.state.doc.toString(), pending];
        pending = 0;
        const next = await askEditor('stepNumber', before, from, by);
        if (next !== before && view.state.doc.toString() === before) write(before, next);
      }
    } finally {
      isBusy = false;
    }
  }

  return {
    get from() {
      return from;
    },
    step,
  };
}
