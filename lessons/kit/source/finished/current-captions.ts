import type { TakeCaption } from './captions.ts';
import type { RunMoment } from './picked-run.ts';

/** @returns the caption under each box: of those that have begun and not ended, the latest. */
export function currentCaptions(
  captions: readonly TakeCaption[],
  isReached: (moment: RunMoment) => boolean,
): TakeCaption[] {
  const lasting = captions.filter((caption) => isReached(caption) && !(caption.end && isReached(caption.end)));
  return [...new Map(lasting.map((caption) => [caption.box, caption])).values()];
}
