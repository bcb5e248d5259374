/** `ID-read.html`: a whole lesson on one page, which needs no script. */
import { stageLooks } from '../../../core/frame/stage/looks.ts';
import { lessons } from '../../../lessons/index.ts';
import type { Lesson } from '../../../lessons/kit/lesson.ts';
import type { Beat, Story } from '../../../lessons/kit/story/story.ts';
import { type HtmlContent, markup, type PageParts, toHtml, trusted } from '../../html.ts';
import { cached } from '../generator/cache.ts';
import { headTags } from '../previews/link-previews.ts';
import { makeStory } from '../stories.ts';
import { type Targets, targetsFor } from '../target.ts';
import { lessonText } from '../text-files.ts';
import { type OutlineBlock, outlineStep, storyOutline } from './outline.ts';
import { liveLink, storyStills } from './still.ts';

/** @param root the repository. */
export function readTargets(root: string): Targets {
  return {
    'stage.css': { kind: 'file', make: () => stageLooks },
    ...targetsFor(lessons, (lesson) => {
      const make = () => readPage(lesson, makeStory(root, lesson));
      return {
        [outlineStep(lesson)]: { kind: 'step', lesson: lesson.id, make: () => [make(), lessonText(root, lesson)] },
        [`${lesson.id}-read.html`]: { kind: 'page', needs: [outlineStep(lesson)], make },
      };
    }),
  };
}

function readPage(lesson: Lesson, story: Story): PageParts {
  const { id, title, question, description, path, next } = story;
  const tags = headTags({
    name: `${id}-read`,
    title: `${title} · Zootrope`,
    heading: question,
    description,
    picture: id,
  });
  const nextPage = lessons.some((other) => other.id === next.id) ? `${next.id}-read` : next.id;
  return {
    head: [tags, markup`<link rel="stylesheet" href="./stage.css">`],
    id,
    path,
    question,
    article: trusted(cached(['article', story], id, () => articleOf(lesson, story))),
    next: markup`<a href="./${nextPage}.html">${next.question}</a>`,
  };
}

function articleOf(lesson: Lesson, story: Story): string {
  const stills = storyStills(lesson, story);
  const stageHtml = (beat: string) => stills.get(beat) ?? markup`<p>${liveLink(lesson, beat)}</p>`;
  const blocks = storyOutline(lesson, story);
  // A term can be explained in several beats, and each popover needs its own id.
  return toHtml(blocks.map((block) => blockHtml(block, stageHtml))).replace(
    /popovertarget="[\w-]+"(.*?) id="[\w-]+"/gs,
    (_, between: string, at: number) => `popovertarget="term-${at}"${between} id="term-${at}"`,
  );
}

function blockHtml(block: OutlineBlock, stageHtml: (beat: string) => HtmlContent): HtmlContent {
  switch (block.is) {
    case 'beat':
      return beatHtml(block.beat);
    case 'paragraph':
      return markup`<p>${block.label && markup`<b>${block.label}</b> `}${block.text}${trusted(block.html ?? '')}</p>`;
    case 'stops':
      return markup`<ol>${block.html.map((html) => markup`<li>${trusted(html)}</li>`)}</ol>`;
    case 'code':
      return markup`<pre>${block.lines.map((line) => (block.isDiff ? diffLine(line) : markup`<span>${line}</span>`))}</pre>`;
    case 'stage':
      return stageHtml(block.beat.id);
    case 'folded':
      return markup`<details><summary>${block.summary}</summary>${block.blocks.map((inner) => blockHtml(inner, stageHtml))}</details>`;
  }
}

/** The heading also has an anchor for each beat that this one has replaced. */
function beatHtml({ kind, id, was = [], heading, html }: Beat): HtmlContent {
  const anchors = was.map((former) => markup`<span id="${former}"></span>`);
  return markup`<h2 class="${kind}" id="${id}">${anchors}${heading}</h2>${trusted(html)}`;
}

const diffLine = (line: string) => (line.startsWith('+') ? markup`<ins>${line}</ins>` : markup`<del>${line}</del>`);
