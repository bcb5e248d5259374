/** A run's stage and timeline as HTML that needs no script. */
import { painterOf } from '../../../lessons/drawing-painters.ts';
import { describeStage } from '../../../core/pictures/stage/paint/describe.ts';
import { pictureOf } from '../../../core/pictures/stage/paint/picture.ts';
import type { StagePlan } from '../../../core/pictures/stage/paint/plan.ts';
import type { Stage } from '../../../core/pictures/stage/stage.ts';
import { type LivePosition, momentOf, type StagePosition } from '../../../core/pictures/stage/paint/playback.ts';
import { cursorShapes, stripShapes } from '../../../core/pictures/strip/draw-strip.ts';
import { finishedStrip } from '../../../core/pictures/strip/finished-strip.ts';
import { planStrip } from '../../../core/pictures/strip/plan-strip.ts';
import type { Lesson } from '../../../lessons/kit/lesson.ts';
import { restingAt } from '../../../lessons/kit/source/finished/still.ts';
import { type Take, takeOf } from '../../../lessons/kit/source/finished/take.ts';
import type { BeatPlay } from '../../../lessons/kit/source/open/beat-play.ts';
import { type Markup, markup, trusted } from '../../html.ts';
import { fitStage } from '../../player/fit-stage.ts';
import { stripOf } from '../../player/open-run.ts';
import type { StripFrame } from '../../player/strip-frame.ts';
import { simulatorFor } from '../runs.ts';
import { shapesSvg } from '../../stage/shapes-svg.ts';
import { posterSizes } from '../stage-poster.ts';
import type { StillRun } from './blocks.ts';
import { withRelativeMoves } from './relative-moves.ts';

const timelineSize = { width: 720, height: 150 };

/** Puts a picture into the page. @param svg its shapes. */
export type PlaceStill = (size: { width: number; height: number }, label: string, svg: string) => Markup;

/** @returns the stage as the lesson's page shows it at rest, and the captions that stand under its boxes. */
export function stillHtml(lesson: Lesson, { script, pick, hasTimeline }: StillRun, place: PlaceStill): Markup {
  const take = takeOf(lesson, script, pick, simulatorFor(lesson));
  const { position, captions: latest } = restingAt(take, take.until);
  const { drawing, plan } = stageHtml(take.stage, position, place);
  const leftOf = (box: string): number => plan.frames.get(box)?.x ?? 0;
  const captions = latest
    .sort((a, b) => leftOf(a.box) - leftOf(b.box))
    .map(({ mark, html }) => markup`<li data-mark="${mark}">${trusted(html)}</li>`);
  return markup`${drawing}${captions.length > 0 && markup`<ul class="captions">${captions}</ul>`}
    ${hasTimeline && timelineHtml(take, place)}`;
}

function stageHtml(
  stage: Stage,
  position: StagePosition | LivePosition,
  place: PlaceStill,
): { drawing: Markup; plan: StagePlan } {
  const painter = painterOf(stage);
  const { plan } = fitStage(stage, posterSizes.wide, { painter });
  const description = describeStage(stage, momentOf(stage, position).now, painter).join(' ');
  const svg = withRelativeMoves(shapesSvg(pictureOf(stage, plan, position).shapes));
  return { drawing: place(plan, description, svg), plan };
}

function timelineHtml({ figure, until }: Take, place: PlaceStill): Markup {
  const strip = finishedStrip(figure);
  return stripHtml({ ...strip, seenMs: strip.period.toMs, restMs: until.atMs }, until.atMs, place);
}

function stripHtml(strip: StripFrame['strip'], nowMs: number, place: PlaceStill): Markup {
  const plan = planStrip(strip, timelineSize);
  const rows = stripShapes(plan);
  const svg = withRelativeMoves(shapesSvg([...rows, ...cursorShapes(plan, nowMs, rows)]));
  return place(timelineSize, 'The run’s timeline', svg);
}

/** @returns a primer's stage and timeline at the play's cursor. */
export function playStillHtml(play: BeatPlay, place: PlaceStill): Markup {
  const { stage, nowMs } = play;
  const { drawing } = stageHtml(stage, { atMs: nowMs, isStill: true }, place);
  return markup`${drawing}${stripHtml(stripOf(play).strip, nowMs, place)}`;
}
