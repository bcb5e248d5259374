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
  'timing-not-load': 'gate',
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

/** @param root the repository. */
export function lessonTargets(root: string): Targets {
  return targetsFor([...lessons, ...primers], (source) => {
    const needs = [stillsStep(source)];
    const told = (): Story<Beat | PosterBeat> =>
      isLesson(source) ? makeStory(root, source) : primerStory(root, source);
    const formerPage: Target = { kind: 'file', needs, make: () => forwardingPage(told()) };
    return {
      [stillsStep(source)]: {
        kind: 'step',
        group: source.id,
        make: () => retoldBeats(source, told()),
      },
      [`${source.id}.html`]: { kind: 'page', needs, make: () => lessonPage(root, source, told()) },
      ...(isLesson(source) && { [`${source.id}-read.html`]: formerPage }),
      [stillsFile(source)]: { kind: 'file', needs, make: () => stillsSvg(root, source, told()) },
    };
  });
}

function lessonPage(root: string, source: Lesson | Primer, told: Story<Beat | PosterBeat>): PageParts {
  const { id } = told;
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
    head: headOf(told),
    looks: markup`<style>${trusted(stageLooks)}</style>`,
    story: embeddedJson(story),
    stills: embeddedJson(retoldBeats(source, told)),
  };
}

function headOf({ id, title, description, column }: Story<Beat | PosterBeat>): ReturnType<typeof headTags> {
  return headTags({ name: id, title: `${title} · Zootrope`, heading: column.heading, description });
}

/**
 * Stored links to `ID-read.html` open the lesson's page, unfolded. A refresh would lose the link's anchor, so a browser
 * without scripts gets a link to that anchor instead.
 */
function forwardingPage(told: Story<Beat | PosterBeat>): string {
  const page = `./${told.id}.html`;
  const anchors = new Set([
    ...told.beats.flatMap(({ id, was = [] }) => [id, ...was]),
    ...told.column.blocks.flatMap((block) => ('id' in block ? block.id : [])),
  ]);
  const links = [...anchors].map((id) => markup`<a id="${id}" href="${page}#${id}">Open the lesson</a>`);
  return markup`<!doctype html><html lang="en"><head><meta charset="utf-8">
    <meta name="viewport" content="width=device-width, initial-scale=1"><meta name="color-scheme" content="light dark">${headOf(told)}
    <script>location.replace('${page}' + (location.search ? location.search + '&' : '?') + 'unfolded' + location.hash)</script>
    <style>body{margin:2em;font:17px/1.4 sans-serif}a[id]:not(:target),:target~a{display:none}</style></head>
    <body><noscript><h1>${told.title}</h1><p>This lesson has moved.</p>${links}<a href="${page}">Open the lesson</a></noscript></body></html>`
    .html;
}
