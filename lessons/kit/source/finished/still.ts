import { pacingOf } from '../../../../core/pictures/stage/paint/pacing.ts';
import type { StagePosition } from '../../../../core/pictures/stage/paint/playback.ts';
import { currentCaptions } from './current-captions.ts';
import type { RunMoment } from './picked-run.ts';
import type { Take } from './take.ts';

/** @returns where the player rests at a moment, and the caption that then stands under each box. */
export function restingAt(
  { stage, captions }: Take,
  moment: RunMoment,
): Pick<Take, 'captions'> & { position: StagePosition } {
  const pacing = pacingOf(stage, stage.clock?.speed);
  const screenMs = pacing.screenMsAt(moment);
  return {
    position: pacing.positionAt(screenMs),
    captions: currentCaptions(captions, (each) => pacing.screenMsAt(each) <= screenMs),
  };
}
