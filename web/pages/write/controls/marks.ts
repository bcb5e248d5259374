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
