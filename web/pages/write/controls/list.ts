import type { TextChoice } from '../../../../core/authoring/language/edit/index.ts';

export interface OpenList {
  label: string;
  choices: readonly TextChoice[];
  /** Pixels from the field's top left corner. */
  x: number;
  y: number;
  /** The button that opened it. Without one, the focus stays in the field. */
  button?: HTMLElement;
}

export const listId = 'choices';
export const optionId = (index: number): string => `choice-${index}`;

/** Tells screen readers about the list of a field. @returns a function that takes this back. */
export function linkList(field: HTMLElement, active: number): () => void {
  field.setAttribute('aria-controls', listId);
  if (active >= 0) field.setAttribute('aria-activedescendant', optionId(active));
  return () => {
    field.removeAttribute('aria-controls');
    field.removeAttribute('aria-activedescendant');
  };
}
