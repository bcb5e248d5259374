/** The picture beside a rule: the last run of its story's ending, as the reader has seen it there. */
import type { PageDrawing } from '../../core/pictures/shapes/in-page.ts';
import { describeStage } from '../../core/pictures/stage/paint/describe.ts';
import { pictureOf } from '../../core/pictures/stage/paint/picture.ts';
import { momentOf } from '../../core/pictures/stage/paint/playback.ts';
import { painterOf } from '../../lessons/drawing-painters.ts';
import type { PathStep } from '../../lessons/extras/path.ts';
import { isLesson, type Lesson } from '../../lessons/kit/lesson.ts';
import { restingAt } from '../../lessons/kit/source/finished/still.ts';
import { takeOf } from '../../lessons/kit/source/finished/take.ts';
import { endPlayOf } from '../../lessons/kit/source/open/end-play.ts';
import type { Primer } from '../../lessons/kit/source/open/primer.ts';
import { stillOf } from '../../lessons/kit/source/open/still.ts';
import type { EndPlay } from '../../lessons/kit/story/story.ts';
import { type Markup, markup, trusted } from '../html.ts';
import { fitStage } from '../player/fit-stage.ts';
import { shapesSvg } from '../stage/shapes-svg.ts';
import { cached } from './generator/cache.ts';
import { readPrimer } from './primers.ts';
import { simulatorFor } from './runs.ts';
import { makeStory, storyStep } from './stories.ts';
import { type Targets, targetsFor } from './target.ts';

/** A phone shows it at this size. */
const room = { width: 356, height: 250 };

/** Each picture is drawn by the worker that has simulated its lesson. @param root the repository. */
export function rulePictureSteps(root: string, steps: readonly PathStep[]): Targets {
  return targetsFor(steps, ({ story }) => ({
    [`rule-picture/${story.id}`]: {
      kind: 'step',
      group: story.id,
      needs: isLesson(story) ? [storyStep(story)] : [],
      make: () => rulePicture(root, story).html,
    },
  }));
}

export function rulePicture(root: string, story: Lesson | Primer): Markup {
  return trusted(isLesson(story) ? lessonPicture(root, story) : primerPicture(root, story));
}

function lessonPicture(root: string, lesson: Lesson): string {
  const { beats } = makeStory(root, lesson);
  const run = beats.find((beat) => beat.kind === 'end')!.runs.at(-1)!;
  return cached(['rule picture', lesson.id, run], lesson.id, () => {
    const take = takeOf(lesson, run.script, {}, simulatorFor(lesson));
    const { stage } = take;
    const { position } = restingAt(take, take.until);
    const painter = painterOf(stage);
    const { plan } = fitStage(stage, room, { painter });
    const description = describeStage(stage, momentOf(stage, position).now, painter).join(' ');
    const { shapes } = pictureOf(stage, plan, position);
    return figureHtml({ ...run, mark: 'holds' }, { shapes, description }, plan.height);
  });
}

function primerPicture(root: string, primer: Primer): string {
  const { beats, ending } = readPrimer(root, primer);
  const play = ending.plays!.at(-1)!;
  return cached(['rule picture', primer.id, beats, play], undefined, () =>
    figureHtml(play, stillOf(endPlayOf(primer, beats, play), room), room.height),
  );
}

function figureHtml(
  { title, note, mark }: Pick<EndPlay, 'title' | 'note' | 'mark'>,
  { shapes, description }: Pick<PageDrawing, 'shapes' | 'description'>,
  height: number,
): string {
  return markup`<figure class="no-print" data-mark="${mark}">
    <figcaption><b>${title}</b> <span>${trusted(note)}</span></figcaption>
    <svg viewBox="0 0 ${room.width} ${height}" role="img" aria-label="${description}">${trusted(shapesSvg(shapes))}</svg>
  </figure>`.html;
}
