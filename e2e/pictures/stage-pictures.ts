/** Draws a stage as the site's pages do, for the tests that pin it. */
import { range } from '../../core/collections/range.ts';
import { painterOf } from '../../lessons/drawing-painters.ts';
import { svgFile } from '../../core/pictures/shapes/in-page.ts';
import { styleRules } from '../../core/pictures/shapes/looks.ts';
import type { Shape } from '../../core/pictures/shapes/shape.ts';
import { describeStage } from '../../core/pictures/stage/paint/describe.ts';
import { stageRules } from '../../core/pictures/stage/paint/looks.ts';
import { pacingOf } from '../../core/pictures/stage/paint/pacing.ts';
import { pictureOf } from '../../core/pictures/stage/paint/picture.ts';
import { planStage, type StageSize } from '../../core/pictures/stage/paint/plan.ts';
import { type LivePosition, momentOf, type StagePosition } from '../../core/pictures/stage/paint/playback.ts';
import type { Stage } from '../../core/pictures/stage/stage.ts';
import type { RunMoment } from '../../lessons/kit/source/finished/picked-run.ts';
import type { PinnedPicture } from './pin.ts';

export const desktop: StageSize = { width: 680, height: 384 };
export const sizes: StageSize[] = [desktop, { width: 336, height: 250 }];

/** @returns nine evenly spaced values, including both ends. */
export function spread(from: number, to: number): number[] {
  return range(9).map((index) => from + ((to - from) * index) / 8);
}

export function shapesPicture(shapes: Shape[], { width, height }: StageSize, description: string): PinnedPicture {
  const drawing = { view: { x: 0, y: 0, width, height }, shapes, description };
  return {
    content: drawing,
    svg: () => svgFile({ ...drawing, rules: [...styleRules, ...stageRules] }, { title: 'The stage', theme: 'light' }),
  };
}

export function stagePicture(
  stage: Stage,
  size: StageSize,
  position: StagePosition | LivePosition,
  { code = false, look }: { code?: boolean; look?: string[] } = {},
): PinnedPicture {
  const painter = painterOf(stage);
  const plan = planStage(stage, size, { code, painter });
  const { shapes } = pictureOf(stage, plan, position, undefined, { look });
  return shapesPicture(shapes, plan, describeStage(stage, momentOf(stage, position).now, painter).join(' '));
}

export function positionOf(stage: Stage, moment: RunMoment): StagePosition {
  const pacing = pacingOf(stage, stage.clock?.speed);
  return pacing.positionAt(pacing.screenMsAt(moment));
}

/** @returns for each size, nine instants up to the proof frame, and then that frame with its code. */
export function playedPictures(take: { stage: Stage; from?: RunMoment; until: RunMoment }): PinnedPicture[] {
  const { stage, from = { atMs: 0 }, until } = take;
  const pacing = pacingOf(stage, stage.clock?.speed);
  const positions = spread(pacing.screenMsAt(from), pacing.screenMsAt(until)).map(pacing.positionAt);
  return sizes.flatMap((size) => [
    ...positions.map((position) => stagePicture(stage, size, position)),
    stagePicture(stage, size, positionOf(stage, until), { code: true }),
  ]);
}
