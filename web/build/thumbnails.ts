/** `NAME-card.svg`: the picture on a card. Pages fetch it when the card comes into view: see `web/site/thumbnail.ts`. */
import type { Figure } from '../../core/frame/figure/figure.ts';
import { svgContent } from '../../core/frame/figure/svg.ts';
import { pacingOf } from '../../core/frame/stage/pacing.ts';
import { pictureOf } from '../../core/frame/stage/picture.ts';
import { captionRoom, type StageSize } from '../../core/frame/stage/plan.ts';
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
import { shapesSvg } from './shapes-svg.ts';
import { posterSizes } from './stage-poster.ts';
import { makeStory, storyStep } from './stories.ts';
import { type Targets, targetsFor } from './target.ts';

/** Every stage is designed to fit a phone, which is also the size of a card. */
const stageRoom = posterSizes.small;
const timelineRoom = { width: 264, height: 104, isCard: true };

/** @param root the repository. */
export function thumbnailTargets(root: string): Targets {
  return {
    ...targetsFor(lessons, (lesson) => ({
      [thumbnailFile(lesson.id)]: {
        kind: 'file',
        lesson: lesson.id,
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
    const position = pacing.positionAt(pacing.screenMsAt(shortOfAnswer(take, harm?.atMs)));
    // A thumbnail has no captions, so their room is added and then cut off.
    const { plan } = fitStage(take.stage, { ...stageRoom, height: stageRoom.height + captionRoom });
    const { shapes } = pictureOf(take.stage, plan, position);
    // Some stages draw more below the captions.
    const bottoms = shapes.map((shape) => (shape.is === 'rect' ? shape.y + shape.height : 0));
    return svg({ width: plan.width, height: Math.max(plan.height - captionRoom, ...bottoms) }, shapesSvg(shapes));
  });
}

/**
 * The answer is the first harm, or else the frame on which the run rests.
 *
 * @returns the last moment before it that the story has a sentence for, or else the very last one.
 */
export function shortOfAnswer(
  { stops, until }: { stops: readonly RunMoment[]; until: RunMoment },
  harmMs = Infinity,
): RunMoment {
  const answerMs = Math.min(harmMs, until.atMs);
  return stops.findLast(({ atMs }) => atMs < answerMs) ?? { atMs: answerMs - 1 };
}

function primerThumbnail(root: string, primer: Primer): string {
  const beats = readBeats(root, primer);
  return cached(['thumbnail', primer.id, beats], undefined, () =>
    svg(stageRoom, shapesSvg(stillOf(posterPlay(primer, beats), stageRoom).shapes)),
  );
}

/** For a page that has no stage of its own. */
export function timelineThumbnail(figure: Figure): string {
  return svg(timelineRoom, svgContent(figure, timelineRoom));
}

function svg({ width, height }: StageSize, content: string): string {
  return markup`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}">${trusted(content)}</svg>`
    .html;
}
