/** Underlines the words that can be pressed and the numbers that can be dragged. */
import { StateEffect, StateField } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView } from '@codemirror/view';
import type { Control } from '../../../../core/authoring/language/edit/index.ts';

const setMarks = StateEffect.define<DecorationSet>();

export const controlMarks = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (marks, { effects, changes }) =>
    effects.findLast((effect) => effect.is(setMarks))?.value ?? marks.map(changes),
  provide: (field) => EditorView.outerDecorations.from(field),
});

/** @param picked is the number that the arrow keys change. */
export function markControls(view: EditorView, controls: readonly Control[], picked: Control | undefined): void {
  const marks = controls.flatMap((control) => {
    const { from, to, kind } = control;
    const classes = ['control', kind === 'number' && 'number', control === picked && 'picked'];
    const mark = Decoration.mark({ class: classes.filter(Boolean).join(' ') });
    return from < to && to <= view.state.doc.length ? mark.range(from, to) : [];
  });
  view.dispatch({ effects: setMarks.of(Decoration.set(marks, true)) });
}

/** @returns the offset at which the mark under a pointer starts. */
export function markUnder(view: EditorView, { target }: MouseEvent): number | undefined {
  const mark = target instanceof Element ? target.closest('.control') : null;
  return mark && view.contentDOM.contains(mark) ? view.posAtDOM(mark) : undefined;
}
