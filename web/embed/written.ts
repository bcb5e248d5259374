import { run } from '../../core/language/index.ts';
import { verdictOf } from '../../core/language/judge/verdict.ts';
import { courseOf, type AttributeReader } from './asked.ts';
import type { EmbeddedFigure } from './figure.ts';

/**
 * The run that somebody has described in a few sentences. What `embed/sentences.js` exports.
 * @throws with what is not understood, and what would be.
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
  // It has no story: its events are told, and at its end the verdict.
  const course = courseOf(
    read,
    { id: 'text', title: says, seed: 7, told: { ...variant, figure: { ...variant.figure } }, beats: [] },
    variant,
  );
  return {
    ...course,
    figure: variant.figure,
    title: caption ?? says,
    href: null,
    ...(caption !== undefined && { caption }),
  };
}
