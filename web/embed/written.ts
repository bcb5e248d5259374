import { run } from '../../core/language/index.ts';
import { verdictOf } from '../../core/language/judge/verdict.ts';
import { stopsFor, type AttributeReader } from './attributes.ts';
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
  const { says } = verdictOf(played)!;
  const variant = { id: 'text', title: says, knobs: {}, figure: played.figure! };
  const caption = read('caption') ?? played.script.title;
  // A text has no story, so the figure stops at each decisive event and ends with the verdict.
  const lesson = { id: 'text', title: says, seed: 7, told: { ...variant, figure: { ...variant.figure } }, beats: [] };
  return {
    ...stopsFor(read, lesson, variant),
    figure: variant.figure,
    title: caption ?? says,
    href: null,
    ...(caption !== undefined && { caption }),
  };
}
