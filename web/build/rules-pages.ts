/** The page that closes each chapter: its rules as a checklist, a design to break, and the way on. */
import { readFileSync } from 'node:fs';
import { marked } from 'marked';
import { game } from '../../lessons/extras/gateway/rules.ts';
import { type Chapter, chapters, type PathStep, rulesPageOf, stepOf, stepsIn } from '../../lessons/extras/path.ts';
import { type ReviewRule, reviewRules } from '../../lessons/extras/review-rules.ts';
import { type Markup, markup, type PageParts, trusted } from '../html.ts';
import { headTags } from './previews/link-previews.ts';
import type { SearchEntry } from './search-entry.ts';
import { type Targets, targetsFor } from './target.ts';

type StepRule = ReviewRule & Pick<PathStep, 'story'>;

export const rulesSummary = 'A checklist for code review, and a design to break.';

/** @param root the repository. */
export function rulesTargets(root: string): Targets {
  return targetsFor(chapters, (chapter) => ({
    [`${rulesPageOf(chapter).id}.html`]: { kind: 'page', make: () => rulesPage(root, chapter) },
  }));
}

/** The rules' own words are left out, so that a symptom finds its lesson first. */
export function rulesEntry(chapter: Chapter): SearchEntry {
  const { id, title } = rulesPageOf(chapter);
  const keywords = 'checklist, code review, recap, cheat sheet';
  return { kind: 'page', title, place: 'Checklist', href: `./${id}.html`, keywords, text: '' };
}

function rulesPage(root: string, chapter: Chapter): PageParts {
  const { id, title: heading } = rulesPageOf(chapter);
  const { example, lesson, task } = chapter.design;
  const number = chapters.indexOf(chapter) + 1;
  return {
    head: headTags({ name: id, title: `${heading} · Zootrope`, heading, description: rulesSummary, picture: lesson }),
    heading,
    place: `The end of part ${number} of ${chapters.length}`,
    rules: rulesOf(chapter).map(ruleHtml),
    task,
    example,
    code: readFileSync(`${root}/docs/examples/designs/${example}.js`, 'utf8'),
    hint: storyLink(stepOf(lesson).story),
    onward: chapters[number] ? nextHtml(chapters[number]) : endHtml(),
  };
}

/** A lesson that is still being written may have none. */
function rulesOf(chapter: Chapter): StepRule[] {
  return stepsIn(chapter).flatMap(({ story }) => {
    const rule = reviewRules[story.id];
    return rule ? [{ ...rule, story }] : [];
  });
}

const inline = (markdown: string): Markup => trusted(marked.parseInline(markdown, { async: false }));

const storyLink = ({ id, title }: PathStep['story']): Markup =>
  markup`<a class="link" href="./${id}.html">${title}</a>`;

function ruleHtml({ check, why, story }: StepRule): Markup {
  return markup`<li data-markdown="**${check}** ${why}">
    <label><input type="checkbox" /><b>${inline(check)}</b></label>
    <p>${inline(why)} ${storyLink(story)}</p>
  </li>`;
}

function nextHtml(chapter: Chapter): Markup {
  const [{ story }] = stepsIn(chapter) as [PathStep];
  return markup`<h2>Next: ${chapter.name}</h2><p>${chapter.summary}</p>
    <p class="actions wrap"><a class="strong" href="./${story.id}.html">Go on</a></p>`;
}

function endHtml(): Markup {
  const others = chapters
    .slice(0, -1)
    .map(rulesPageOf)
    .map(({ id, title }) => markup`<a class="quiet link" href="./${id}.html">${title}</a>`);
  return markup`<h2>That’s the end of the path</h2>
    <p>Take the checklists to your next review, and find out what breaks your own system.</p>
    <p class="actions wrap">${others}</p>
    <p class="actions wrap">
      <a class="strong" href="./write-design.html">Write your design</a>
      <a class="quiet link" href="./${game.id}.html">Play ${game.title}</a>
    </p>`;
}
