import { run, type TextRun } from '../../core/language/index.ts';
import { verdictOf } from '../../core/language/judge/verdict.ts';
import { readSeed } from '../../lessons/kit/choose.ts';
import { textStops, type AttributeReader } from '../../lessons/kit/element/attributes.ts';
import type { EmbeddedFigure } from './figure.ts';

/**
 * Runs a text in the sentence language. The export of `embed/sentences.js`.
 * @throws with the first diagnostic and its suggestion.
 */
export function written(text: string, read: AttributeReader): EmbeddedFigure {
  const played = run(text, { seed: readSeed(read('seed') || '7') });
  reportProblems(played);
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

/** Logs a text's warnings. @throws with its first diagnostic, whose line is 0 if it is about an attribute. */
export function reportProblems(played: TextRun): void {
  const [diagnostic] = played.diagnostics;
  if (diagnostic) {
    const { line, message, suggestion } = diagnostic;
    throw new Error(
      `${line > 0 ? `line ${line}: ` : ''}${message}${suggestion === undefined ? '' : `. Try: ${suggestion}`}`,
    );
  }
  for (const { line, says } of played.script.warnings ?? []) console.warn(`zootrope-figure: line ${line}: ${says}`);
}
