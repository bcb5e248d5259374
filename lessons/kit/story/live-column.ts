/**
 * Compiles the prose around a primer's figures. A reader's play is their own, so its numbers come from “Show me”:
 *
 *     {tookMs}                a number of `primer.ts` or a knob, at the end of the nearest figure above, or else the next one
 *     {ghost/stuck in #retry} the same in another figure
 */
import { memoize } from '../../../core/collections/memoize.ts';
import { BeatPlay } from '../source/open/beat-play.ts';
import { quotedNumber } from '../source/open/quoted-number.ts';
import type { Primer } from '../source/open/primer.ts';
import { playGoals } from '../source/open/show-me.ts';
import { columnOf, type CompiledColumn } from './column-of.ts';
import { liveStoryOf, quotableIn } from './live-beats.ts';
import { parseStory } from './markdown.ts';
import { knownName, withProblems } from './problems.ts';
import type { ProseServices } from './prose.ts';

/** @throws {RangeError} when the text doesn't match the primer, with the file and line of each mistake. */
export function liveColumnOf(primer: Primer, markdown: string, html: ProseServices['html']): CompiledColumn {
  const { beats } = liveStoryOf(primer, markdown, { html: String });
  const ids = beats.map(({ id }) => id);
  const shownPlay = memoize((id: string): BeatPlay => {
    const play = new BeatPlay(primer, beats[ids.indexOf(knownName('figure', id, ids))]!, { isDrawn: false });
    playGoals(play);
    return play;
  });

  function quote(placeholder: string, nearest: string): string {
    const [, name = '', id = nearest] = /^\{(.*?)(?: in #([\w-]+))?\}$/.exec(placeholder)!;
    // Prose around the ending quotes the last figure, since the ending has no run.
    const play = shownPlay(id === 'end' ? ids.at(-1)! : id);
    const numbers = quotableIn(primer, play.beat.id);
    knownName('number', name, [...numbers, ...Object.keys(play.knobs)]);
    return quotedNumber(name, numbers.includes(name) ? play.number(name) : play.knobs[name]!);
  }

  return withProblems(`lessons/${primer.id}/story.md`, (reporter) => {
    return columnOf(markdown, parseStory(markdown, reporter.report), {
      ...reporter,
      html,
      quote,
      exhibit() {
        throw new RangeError('this block needs a lesson’s finished run; in a primer, use a figure or a fenced block');
      },
    });
  });
}
