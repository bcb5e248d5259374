import { run } from '../../core/authoring/language/index.ts';
import { headlineOf, plainHeadline } from '../../core/authoring/language/judge/verdict.ts';
import { readSeed } from '../../lessons/kit/choose.ts';
import { type AttributeReader, textStops } from '../../lessons/kit/element/attributes.ts';
import type { EmbeddedFigure } from './figure.ts';
import { reportProblems } from './report-problems.ts';

/**
 * Runs a text in the sentence language. The export of `embed/sentences.js`.
 * @throws with the first diagnostic and its suggestion.
 */
export function written(text: string, read: AttributeReader): EmbeddedFigure {
  const played = run(text, { seed: readSeed(read('seed') || '7') });
  reportProblems(played);
  const says = plainHeadline(headlineOf(played)!);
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
