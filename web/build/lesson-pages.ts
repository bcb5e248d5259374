/** The page of each lesson and primer. */
import { stageLooks } from '../../core/pictures/stage/paint/looks.ts';
import { stepOf } from '../../lessons/extras/path.ts';
import { lessons } from '../../lessons/index.ts';
import { isLesson, type Lesson } from '../../lessons/kit/lesson.ts';
import type { PosterBeat } from '../../lessons/kit/source/open/poster-beat.ts';
import type { Primer } from '../../lessons/kit/source/open/primer.ts';
import type { Beat, Story } from '../../lessons/kit/story/story.ts';
import { primers } from '../../lessons/primers.ts';
import { embeddedJson, markup, type PageParts, trusted } from '../html.ts';
import type { ColumnStory } from '../pages/lesson/column-story.ts';
import { storyCard, storyTitles } from './cards.ts';
import { headTags } from './previews/link-previews.ts';
import { primerBefore, primerStory } from './primers.ts';
import { retoldBeats, stillsFile, stillsSvg } from './reading/stills.ts';
import { makeStory } from './stories.ts';
import { type Target, type Targets, targetsFor } from './target.ts';

/** The lessons and primers that lead to `zootrope watch --example`. */
const shownByExample: Readonly<Record<string, ColumnStory['example']>> = {
  'how-sessions-work': 'lock',
  session: 'lock',
  'how-locks-work': 'lock',
  'build-a-lock': 'lock',
  'lock-recipe': 'lock',
  'thundering-herd': 'lock',
  'orphan-lock': 'lock',
  'dead-holder': 'lock',
  'two-holders': 'lock',
  lease: 'lock',
  'runs-twice': 'lock',
  'which-lock': 'lock',
  'how-breakers-work': 'breaker',
  'circuit-breaker': 'breaker',
};

const stillsStep = ({ id }: Lesson | Primer): string => `stills/${id}`;

/** Stored links to a lesson's `ID-read.html` open the same page, unfolded. @param root the repository. */
export function lessonTargets(root: string): Targets {
  return targetsFor([...lessons, ...primers], (source) => {
    const needs = [stillsStep(source)];
    const told = (): Story<Beat | PosterBeat> =>
      isLesson(source) ? makeStory(root, source) : primerStory(root, source);
    const page: Target = { kind: 'page', needs, make: () => lessonPage(root, source, told()) };
    return {
      [stillsStep(source)]: {
        kind: 'step',
        ...(isLesson(source) && { lesson: source.id }),
        make: () => retoldBeats(source, told()),
      },
      [`${source.id}.html`]: page,
      ...(isLesson(source) && { [`${source.id}-read.html`]: page }),
      [stillsFile(source)]: { kind: 'file', needs, make: () => stillsSvg(root, source, told()) },
    };
  });
}

function lessonPage(root: string, source: Lesson | Primer, told: Story<Beat | PosterBeat>): PageParts {
  const { id, title, description } = told;
  const story: ColumnStory = {
    ...told,
    ...(isLesson(source)
      ? { topic: source.topic, drawing: source.scene?.drawing?.name, primer: primerBefore(id) }
      : { topic: 'Primer' }),
    minutes: source.minutes,
    counted: storyCard(root, stepOf(id)).beats.map((ids) => ids.map(String)),
    titles: storyTitles,
    example: shownByExample[id],
  };
  return {
    head: headTags({ name: id, title: `${title} · Zootrope`, heading: story.column.heading, description }),
    looks: markup`<style>${trusted(stageLooks)}</style>`,
    story: embeddedJson(story),
    stills: embeddedJson(retoldBeats(source, told)),
  };
}
