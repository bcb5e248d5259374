import { formatDecision } from '../../core/simulator/scenario/decision.ts';
import { deepFreeze } from '../../lessons/kit/fixtures/deep-freeze.ts';
import { BeatPlay } from '../../lessons/kit/source/open/beat-play.ts';
import type { Primer } from '../../lessons/kit/source/open/primer.ts';
import { playGoals } from '../../lessons/kit/source/open/show-me.ts';
import type { LiveBeat } from '../../lessons/kit/story/live-beats.ts';
import type { PinnedPicture } from '../pictures/pin.ts';
import { sizes, spread, stagePicture } from '../pictures/stage-pictures.ts';

/** What “Show me” makes of a primer's beat. A play changes as it is watched, so checks get this instead. */
export interface ShownBeat {
  id: string;
  /** Those of its link to Explore. */
  decisions: string[];
  pictures: PinnedPicture[];
  /** Its timeline and its progress, at the last picture. */
  words: unknown;
}

export function shownBeat(primer: Primer, beat: LiveBeat): ShownBeat {
  const play = new BeatPlay(primer, beat);
  playGoals(play);
  // A beat without goals ends at once.
  const instants = spread(play.startMs, Math.max(play.nowMs, play.startMs + 8000));
  play.seek(play.nowMs + 1000);
  const decisions = play.run.finished.map(formatDecision);
  const pictures = instants.flatMap((atMs) => {
    play.seek(atMs);
    return sizes.map((size) => stagePicture(play.stage, size, { atMs }));
  });
  return deepFreeze({ id: beat.id, decisions, pictures, words: [play.strip.rows, play.progress] });
}
