import type { PageDrawing } from '../../../../core/pictures/shapes/in-page.ts';
import { styleRules } from '../../../../core/pictures/shapes/looks.ts';
import { describeStage } from '../../../../core/pictures/stage/paint/describe.ts';
import { stageRules } from '../../../../core/pictures/stage/paint/looks.ts';
import { pictureOf } from '../../../../core/pictures/stage/paint/picture.ts';
import { planStage, type StageSize } from '../../../../core/pictures/stage/paint/plan.ts';
import { instantAt } from '../../../../core/pictures/stage/track.ts';
import { BeatPlay } from './beat-play.ts';
import type { Primer } from './primer.ts';
import type { LiveBeat } from '../../story/live-beats.ts';

/** @returns the play at the moment that stands for its primer. */
export function posterPlay(primer: Primer, beats: readonly LiveBeat[]): BeatPlay {
  const { beat, atMs } = primer.poster;
  const play = new BeatPlay(
    primer,
    beats.find(({ id }) => id === beat)!,
  );
  play.showMe();
  play.seek(atMs);
  return play;
}

/** @returns a play's stage at its cursor, as a static picture. */
export function stillOf({ stage, nowMs }: BeatPlay, size: StageSize): PageDrawing {
  return {
    view: { x: 0, y: 0, ...size },
    shapes: pictureOf(stage, planStage(stage, size), { atMs: nowMs, isStill: true }).shapes,
    rules: [...styleRules, ...stageRules],
    description: describeStage(stage, instantAt(nowMs)).join(' '),
  };
}
