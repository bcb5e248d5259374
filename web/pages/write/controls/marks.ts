import type { Control } from '../../../../core/authoring/language/edit/index.ts';

/** Moves the controls of an earlier text to their places in this one, until its own arrive. Those that the edit cuts through are dropped. */
export function carryOver(controls: readonly Control[], before: string, text: string): readonly Control[] {
  if (before === text) return controls;
  const shorter = Math.min(before.length, text.length);
  let [head, tail] = [0, 0];
  while (head < shorter && before[head] === text[head]) head++;
  while (tail < shorter - head && before.at(-1 - tail) === text.at(-1 - tail)) tail++;
  const [end, shift] = [before.length - tail, text.length - before.length];
  return controls.flatMap((control) => {
    const { from, to } = control;
    if (from <= head && end <= to) return [{ ...control, to: to + shift }];
    if (to <= head) return [control];
    return from >= end ? [{ ...control, from: from + shift, to: to + shift }] : [];
  });
}

/** @returns the index of the mark under a pointer, or -1. A mark's target is as tall as its row. */
export function markAt(marks: HTMLElement, { clientX: x, clientY: y }: MouseEvent): number {
  const isHit = ({ left, right, top, bottom }: DOMRect) =>
    x >= left && x <= right && Math.abs(y - (top + bottom) / 2) <= 20;
  return [...marks.children].findIndex((mark) => [...mark.getClientRects()].some(isHit));
}

/** @returns the box of the character at an offset, in a mirror of the text. Unlike the caret's own box, this works on an empty line. */
export function boxAt(marks: HTMLElement, offset: number): DOMRect {
  const range = document.createRange();
  const texts = document.createTreeWalker(marks, NodeFilter.SHOW_TEXT);
  let rest = offset;
  for (let node = texts.nextNode() as Text | null; node; node = texts.nextNode() as Text | null) {
    if (rest < node.length) {
      range.setStart(node, rest);
      range.setEnd(node, rest + 1);
      break;
    }
    rest -= node.length;
  }
  return range.getClientRects()[0] ?? marks.getBoundingClientRect();
}
