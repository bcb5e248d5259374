/** The page that closes each chapter, and the route: its rules as a checklist, a design to break, and the way on. */
import { readFileSync } from 'node:fs';
import { marked } from 'marked';
import { stageLooks } from '../../core/pictures/stage/paint/looks.ts';
import { game } from '../../lessons/extras/gateway/rules.ts';
import { lastCase } from '../../lessons/extras/last-case.ts';
import { type Chapter, chapters, type PathStep, rulesPageOf, stepOf, stepsIn } from '../../lessons/extras/path.ts';
import { type ReviewRule, reviewRules } from '../../lessons/extras/review-rules.ts';
import { route } from '../../lessons/extras/route.ts';
import { type Markup, markup, type PageParts, trusted } from '../html.ts';
import { headTags } from './previews/link-previews.ts';
import { rulePicture, rulePictureSteps } from './rule-pictures.ts';
import type { SearchEntry } from './search-entry.ts';
import { type Targets, targetsFor } from './target.ts';

type StepRule = ReviewRule & Pick<PathStep, 'story'>;

interface RulesPage {
  id: string;
  title: string;
  /** Where the reader has come to. */
  place: string;
  steps: readonly PathStep[];
  design: Chapter['design'];
  /** It closes the route, so its rules have pictures, and its challenge needs no knowledge of designs. */
  isRoute?: boolean;
  onward: Markup;
}

export const rulesSummary = 'A checklist for code review, and a design to break.';

/** @param root the repository. */
export function rulesTargets(root: string): Targets {
  const pictures = rulePictureSteps(root, routePage().steps);
  const pages = targetsFor(rulesPages(), (page) => ({
    [`${page.id}.html`]: {
      kind: 'page',
      needs: page.isRoute ? Object.keys(pictures) : [],
      make: () => rulesParts(root, page),
    },
  }));
  return { ...pictures, ...pages };
}

/** The rules' own words are left out, so that a symptom finds its lesson first. */
export function rulesEntries(): SearchEntry[] {
  const keywords = 'checklist, code review, recap, cheat sheet';
  return rulesPages().map(({ id, title }) => {
    return { kind: 'page', title, place: 'Checklist', href: `./${id}.html`, keywords, text: '' };
  });
}

const rulesPages = (): RulesPage[] => [...chapters.map(chapterPage), routePage()];

function chapterPage(chapter: Chapter, at: number): RulesPage {
  const next = chapters[at + 1];
  return {
    ...rulesPageOf(chapter),
    place: `The end of part ${at + 1} of ${chapters.length}`,
    steps: stepsIn(chapter),
    design: chapter.design,
    onward: next ? nextHtml(next) : endHtml(),
  };
}

function routePage(): RulesPage {
  return {
    ...route.closing,
    place: 'The end of the essentials',
    steps: route.stops.map((id) => stepOf(id)),
    // Its bug lies between two stops: one teaches the version check, and the other the token.
    design: stepOf('two-holders').chapter.design,
    isRoute: true,
    onward: routeEndHtml(),
  };
}

function rulesParts(root: string, page: RulesPage): PageParts {
  const { id, title: heading, place, steps, design, onward, isRoute = false } = page;
  const picture = design.lesson;
  return {
    head: headTags({ name: id, title: `${heading} · Zootrope`, heading, description: rulesSummary, picture }),
    looks: isRoute && markup`<style>${trusted(stageLooks)}</style>`,
    heading,
    place,
    rules: rulesOf(steps).map((rule) => ruleHtml(rule, isRoute && rulePicture(root, rule.story))),
    challenge: isRoute ? lastCaseHtml() : designHtml(root, design),
    example: design.example,
    onward,
  };
}

function designHtml(root: string, { example, lesson, task }: Chapter['design']): Markup {
  const code = readFileSync(`${root}/docs/examples/designs/${example}.js`, 'utf8');
  return markup`<h2>Now break a design</h2><p>${task}</p>
    <pre role="region" aria-label="The design">${code}</pre>
    <p>As written, its claim holds. Think of a fault or a timing that breaks it, then check your guess and fix the code.${' '}
    The editor tests every edit against the run that broke it. For a hint, see ${storyLink(stepOf(lesson).story)}.</p>`;
}

/** Each line opens its reply, which needs no script. */
function lastCaseHtml(): Markup {
  const lines = lastCase.lines.map(
    ({ code, reply, isGuilty }) => markup`<li><details name="line" data-mark="${isGuilty ? 'holds' : 'waits'}">
      <summary><code>${code}</code></summary><p>${inline(reply)}</p></details></li>`,
  );
  return markup`<h2>Now flag the line</h2><p>${lastCase.task}</p><ol class="case">${lines}</ol>
    <p>To check your answer, open the same system in the editor, which can search for the timing that breaks it.</p>`;
}

/** A lesson that is still being written may have none. */
function rulesOf(steps: readonly PathStep[]): StepRule[] {
  return steps.flatMap(({ story }) => {
    const rule = reviewRules[story.id];
    return rule ? [{ ...rule, story }] : [];
  });
}

const inline = (markdown: string): Markup => trusted(marked.parseInline(markdown, { async: false }));

const storyLink = ({ id, title }: PathStep['story']): Markup =>
  markup`<a class="link" href="./${id}.html">${title}</a>`;

function ruleHtml({ check, why, story }: StepRule, picture: Markup | false): Markup {
  return markup`<li data-markdown="**${check}** ${why}">
    <label><input type="checkbox" name="${story.id}" autocomplete="off" /><b>${inline(check)}</b></label>
    <p>${inline(why)} ${storyLink(story)}</p>${picture}
  </li>`;
}

function nextHtml(chapter: Chapter): Markup {
  const [{ story }] = stepsIn(chapter) as [PathStep];
  return markup`<h2>Next: ${chapter.name}</h2><p>${chapter.summary}</p>
    <p class="actions wrap"><a class="strong" href="./${story.id}.html">Go on</a></p>`;
}

function routeEndHtml(): Markup {
  const deadHolder = markup`<a class="link" href="./dead-holder.html">a holder that never lets go</a>`;
  const breaker = markup`<a class="link" href="./circuit-breaker.html">a breaker that causes the outage</a>`;
  return markup`<h2>That’s the hour</h2>
    <p>Take the checklist to your next review. When you have more time, see ${deadHolder}, and ${breaker}.</p>
    <p class="actions wrap">
      <a class="quiet link" href="./course.html#${route.id}">The route, to send to your team</a>
      <a class="quiet link" href="./#path">All lessons</a>
    </p>`;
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
