import { run } from '../../core/language/index.ts';
import { verdictOf } from '../../core/language/judge/verdict.ts';
import { textStops, type AttributeReader } from '../../lessons/kit/element/attributes.ts';
import type { EmbeddedFigure } from './figure.ts';

/**
 * Runs a text in the sentence language. The export of `embed/sentences.js`.
 * @throws with the first diagnostic and its suggestion.
 */
export function written(text: string, read: AttributeReader): EmbeddedFigure {
  const played = run(text);
  const [diagnostic] = played.diagnostics;
  if (diagnostic) {
    const { line, message, suggestion } = diagnostic;
    throw new Error(`line ${line}: ${message}${suggestion === undefined ? '' : `. Try: ${suggestion}`}`);
  }
  for (const { line, says } of played.script.warnings ?? []) console.warn(`zootrope-figure: line ${line}: ${says}`);
  const { says } = verdictOf(played)!;
  const figure = played.figure!;
  const caption = read('caption') ?? played.script.title;
  return {
    ...textStops(read, figure, says),
    figure,
    title: caption ?? says,
    href: null,
    ...(caption !== undefined && { caption }),
  };
}
