import { painterOf } from '../../core/pictures/drawings/painters.ts';
import { describeStage } from '../../core/pictures/stage/paint/describe.ts';
import { pictureOf } from '../../core/pictures/stage/paint/picture.ts';
import { type LivePosition, momentOf, type StagePosition } from '../../core/pictures/stage/paint/playback.ts';
import type { Stage } from '../../core/pictures/stage/stage.ts';
import { responsiveSvg, toHtml } from '../html.ts';
import { fitStage } from '../player/fit-stage.ts';
import { shapesSvg } from '../stage/shapes-svg.ts';

/** The stage's room at 1280 × 800 and at 360 × 660. */
export const posterSizes = { wide: { width: 775, height: 438 }, small: { width: 336, height: 240 } };

/** @returns the HTML that a page shows until its run has loaded. */
export function stagePoster(stage: Stage, position: StagePosition | LivePosition): string {
  const painter = painterOf(stage);
  const plans = {
    wide: fitStage(stage, posterSizes.wide, { painter }).plan,
    small: fitStage(stage, posterSizes.small, { painter }).plan,
  };
  const label = describeStage(stage, momentOf(stage, position).now, painter).join(' ');
  return toHtml(responsiveSvg(plans, label, (plan) => shapesSvg(pictureOf(stage, plan, position).shapes)));
}
