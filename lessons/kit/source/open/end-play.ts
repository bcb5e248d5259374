import type { LiveBeat } from '../../story/live-beats.ts';
import type { EndPlay } from '../../story/story.ts';
import { BeatPlay } from './beat-play.ts';
import type { Primer } from './primer.ts';

/** @returns the play for one picture of a primer's ending, with its cursor at that picture. */
export function endPlayOf(primer: Primer, beats: readonly LiveBeat[], { beat, met }: EndPlay): BeatPlay {
  const figure = beats.find(({ id }) => id === beat)!;
  const play = new BeatPlay(primer, figure);
  play.showMe();
  for (let left = met; left > 0 && play.progress.met < met; left--) play.skipToGoal();
  return play;
}
