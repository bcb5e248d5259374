/** `NAME-card.svg`: the picture on a card. Pages fetch it when the card comes into view: see `web/site/thumbnail.ts`. */
import { painterOf } from '../../lessons/drawing-painters.ts';
import type { Timeline } from '../../core/pictures/timeline/timeline.ts';
import type { Shape } from '../../core/pictures/shapes/shape.ts';
import { svgContent } from '../../core/pictures/timeline/timeline-svg.ts';
import { pacingOf } from '../../core/pictures/stage/paint/pacing.ts';
import { pictureOf } from '../../core/pictures/stage/paint/picture.ts';
import { captionRoom, type StageSize } from '../../core/pictures/stage/paint/plan.ts';
import { lessons } from '../../lessons/index.ts';
import type { Lesson } from '../../lessons/kit/lesson.ts';
import { whatHappened } from '../../lessons/kit/outcome/outcome.ts';
import type { RunMoment } from '../../lessons/kit/source/finished/picked-run.ts';
import { takeOf } from '../../lessons/kit/source/finished/take.ts';
import type { Primer } from '../../lessons/kit/source/open/primer.ts';
import { posterPlay, stillOf } from '../../lessons/kit/source/open/still.ts';
import type { Story } from '../../lessons/kit/story/story.ts';
import { primers } from '../../lessons/primers.ts';
import { markup, trusted } from '../html.ts';
import { fitStage } from '../player/fit-stage.ts';
import { thumbnailFile } from '../site/thumbnail-file.ts';
import { cached } from './generator/cache.ts';
import { readBeats } from './primers.ts';
import { simulatorFor } from './runs.ts';
import { shapesSvg } from '../stage/shapes-svg.ts';
import { posterSizes } from './stage-poster.ts';
import { makeStory, storyStep } from './stories.ts';
import { type Targets, targetsFor } from './target.ts';

/** Every stage is designed to fit a phone, which is also the size of a card. */
const stageRoom = posterSizes.small;
/** How far a thumbnail's run has come, from the question to the answer. By then, the fault is usually on the stage. */
const wayToAnswer = 1 / 3;
const timelineRoom = { width: 264, height: 104, isCard: true };

/** @param root the repository. */
export function thumbnailTargets(root: string): Targets {
  return {
    ...targetsFor(lessons, (lesson) => ({
      [thumbnailFile(lesson.id)]: {
        kind: 'file',
        group: lesson.id,
        needs: [storyStep(lesson)],
        make: () => lessonThumbnail(lesson, makeStory(root, lesson)),
      },
    })),
    ...targetsFor(primers, (primer) => ({
      [thumbnailFile(primer.id)]: { kind: 'file', make: () => primerThumbnail(root, primer) },
    })),
  };
}

/** The stage of the lesson's question, just short of the answer. */
function lessonThumbnail(lesson: Lesson, { beats }: Story): string {
  const staged = beats.filter((beat) => 'script' in beat);
  const { script } = staged.find(({ kind }) => kind === 'ask') ?? staged[0]!;
  return cached(['thumbnail', lesson.id, script], lesson.id, () => {
    const simulate = simulatorFor(lesson);
    const take = takeOf(lesson, script, script.shown, simulate);
    const [harm] = whatHappened(lesson, simulate(take.variant, take.knobs, take.decisions)).harms;
    const pacing = pacingOf(take.stage, script.speed);
    const position = pacing.positionAt(shortOfAnswer(take, harm, pacing.screenMsAt));
    const painter = painterOf(take.stage);
    const shapesIn = (height: number): Shape[] =>
      pictureOf(take.stage, fitStage(take.stage, { ...stageRoom, height }, { painter }).plan, position).shapes;
    // A thumbnail has no captions, so their room is added and then cut off, unless the stage draws below them.
    const shapes = shapesIn(stageRoom.height + captionRoom);
    const isCut = shapes.some((shape) => shape.is === 'rect' && shape.y + shape.height > stageRoom.height + 1);
    return svg(stageRoom, shapesSvg(isCut ? shapesIn(stageRoom.height) : shapes));
  });
}

/**
 * The answer begins with the story's first sentence about the run, or with an earlier harm. The events that it describes
 * are on the stage somewhat before that.
 *
 * @returns a time on screen, between the question and the answer.
 */
export function shortOfAnswer(
  { from, stops, until }: { from: RunMoment; stops: readonly RunMoment[]; until: RunMoment },
  harm: RunMoment | undefined,
  screenMsAt: (moment: RunMoment) => number,
): number {
  const answerMs = Math.min(screenMsAt(stops[0] ?? until), screenMsAt(harm ?? until));
  return screenMsAt(from) + wayToAnswer * (answerMs - screenMsAt(from));
}

function primerThumbnail(root: string, primer: Primer): string {
  const beats = readBeats(root, primer);
  return cached(['thumbnail', primer.id, beats], undefined, () =>
    svg(stageRoom, shapesSvg(stillOf(posterPlay(primer, beats), stageRoom).shapes)),
  );
}

/** For a page that has no stage of its own. */
export function timelineThumbnail(figure: Timeline): string {
  return svg(timelineRoom, svgContent(figure, timelineRoom));
}

function svg({ width, height }: StageSize, content: string): string {
  return markup`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}">${trusted(content)}</svg>`
    .html;
}
