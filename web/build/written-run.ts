import type { Figure } from '../../core/frame/figure/figure.ts';
import { exampleTexts } from '../../lessons/extras/example-texts.ts';
import { run } from '../../core/language/index.ts';
import { cached } from './generator/cache.ts';

/** @returns the figure of an example on `write.html`. @param name as on its button. */
export function writtenRun(name: string): Figure {
  const text = exampleTexts.find((beginning) => beginning.name === name)?.text ?? '';
  const figure = cached(['text', text], undefined, () => run(text).figure);
  if (!figure) throw new Error(`there is no run of the text "${name}"`);
  return figure;
}
