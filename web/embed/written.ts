import { simulate } from '../../core/sim/simulate.ts';
import { play } from '../../core/language/index.ts';
import { verdictOf } from '../../core/language/judge/verdict.ts';
import { courseOf, type AttributeReader } from './asked.ts';
import type { EmbeddedFigure } from './figure.ts';

/**
 * The run that somebody has described in a few sentences. What `embed/sentences.js` exports.
 * @throws with what is not understood, and what would be.
 */
export function written(text: string, read: AttributeReader): EmbeddedFigure {
  const played = play(text, simulate);
  const [mistake] = played.mistakes;
  if (mistake) {
    const { line, says, instead } = mistake;
    throw new Error(`line ${line}: ${says}${instead === undefined ? '' : `. Try: ${instead}`}`);
  }
  const { says } = verdictOf(played)!;
  const run = { id: 'text', title: says, knobs: {}, figure: played.figure! };
  const caption = read('caption') ?? played.told.title;
  // It has no story: its events are told, and at its end the verdict.
  const course = courseOf(
    read,
    { id: 'text', title: says, seed: 7, told: { ...run, figure: { ...run.figure } }, beats: [] },
    run,
  );
  return {
    ...course,
    figure: run.figure,
    title: caption ?? says,
    href: null,
    ...(caption !== undefined && { caption }),
  };
}
