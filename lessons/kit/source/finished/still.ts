import { pacingOf } from '../../../../core/frame/stage/pacing.ts';
import type { StagePosition } from '../../../../core/frame/stage/playback.ts';
import type { RunMoment } from './picked-run.ts';
import type { Take } from './take.ts';

/** @returns where the player rests at a moment, and the caption that then stands under each box. */
export function restingAt(
  { stage, captions }: Take,
  moment: RunMoment,
): Pick<Take, 'captions'> & { position: StagePosition } {
  const pacing = pacingOf(stage, stage.clock?.speed);
  const screenMs = pacing.screenMsAt(moment);
  const reached = captions.filter((caption) => pacing.screenMsAt(caption) <= screenMs);
  const latest = new Map(reached.map((caption) => [caption.box, caption]));
  return { position: pacing.positionAt(screenMs), captions: [...latest.values()] };
}
