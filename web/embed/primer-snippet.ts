import { formatDecision } from '../../core/simulator/scenario/decision.ts';
import { withoutStory } from '../../lessons/kit/source/open/bare-beat.ts';
import { BeatPlay } from '../../lessons/kit/source/open/beat-play.ts';
import { canMake } from '../../lessons/kit/source/open/controls.ts';
import { editionNumber } from '../../lessons/kit/source/open/editions.ts';
import { stillOf } from '../../lessons/kit/source/open/still.ts';
import { primers } from '../../lessons/primers.ts';
import type { RunAddress } from '../address/address.ts';
import { primerHeight } from './attributes.ts';
import { posterMarkup } from './poster.ts';
import { elementCode, frameOf } from './snippet.ts';

/**
 * The HTML that embeds a primer's beat, live. A run that its controls couldn't have made gets a frame instead.
 * @param site the URL of the lessons.
 */
export function primerSnippet(run: RunAddress, site: string): string {
  const primer = primers.find(({ id }) => id === run.lesson.id)!;
  const beat = withoutStory(run.variant.id);
  const { setup, knobs, seed } = new BeatPlay(primer, beat, { isDrawn: false });
  const decisions = run.decisions.filter(({ type }) => type !== 'end');
  const isPlayable =
    // An element's play always belongs to the first edition.
    (decisions.length === 0 || editionNumber(primer) === 1) &&
    run.seed === seed &&
    Object.entries(knobs).every(([id, value]) => run.knobs[id] === value) &&
    decisions.every((decision) => setup.controls.some((id) => canMake(primer.controls[id]!, decision)));
  if (!isPlayable) return frameOf(run, 'figure', site);
  const play = new BeatPlay(primer, beat, decisions.length > 0 ? { decisions } : {});
  const attributes: [string, string][] = [
    ['lesson', primer.id],
    ['beat', beat.id],
  ];
  if (decisions.length > 0) {
    play.seek(run.atMs ?? 0);
    attributes.push(['at', `${play.nowMs}ms`], ['do', decisions.map(formatDecision).join(' ')]);
  }
  return elementCode(attributes, `${primer.id}.html#${beat.id}`, posterOf(play, primer.title), site);
}

/** @returns the picture of a beat before any press. */
export function primerPoster(primerId: string, beatId: string): string {
  const primer = primers.find(({ id }) => id === primerId)!;
  return posterOf(new BeatPlay(primer, withoutStory(beatId)), primer.title);
}

function posterOf(play: BeatPlay, title: string): string {
  return posterMarkup(stillOf(play, { width: 660, height: 380 }), title, primerHeight);
}
