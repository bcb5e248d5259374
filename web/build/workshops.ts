/** Each ready course's plan for a workshop and its summary. Questions, answers, closing sentences and fixes come from the stories. */
import { readFileSync } from 'node:fs';
import { Marked } from 'marked';
import { listingsOf } from '../../core/pictures/stage/read/code-box.ts';
import type { DiffLine } from '../../core/pictures/stage/read/code/changes.ts';
import { type ReadyCourse, readyCourses, type WorkshopLesson, workshopMinutes } from '../../lessons/extras/courses.ts';
import { game } from '../../lessons/extras/gateway/rules.ts';
import { lessons } from '../../lessons/index.ts';
import { findLesson } from '../../lessons/kit/choose.ts';
import type { Lesson } from '../../lessons/kit/lesson.ts';
import { baseline, variantOf } from '../../lessons/kit/model.ts';
import { stagedRun } from '../../lessons/kit/stage.ts';
import { beatsIn, choiceIn } from '../../lessons/kit/story/markdown.ts';
import { scriptItemIn } from '../../lessons/kit/story/script-items.ts';
import { fixDiff } from '../../lessons/kit/story/story-code.ts';
import type { FixDiff, Story } from '../../lessons/kit/story/story.ts';
import { type HtmlContent, type Markup, markup, type PageParts, trusted } from '../html.ts';
import { formatCourse, gamePage, stepLink } from '../pages/course/course.ts';
import { courseOf, planName, summaryName } from '../pages/course/ready.ts';
import { codeLines } from './code-lines.ts';
import { cached } from './generator/cache.ts';
import { headTags } from './previews/link-previews.ts';
import { runOf } from './runs.ts';
import { makeStory, storyStep } from './stories.ts';
import { type Targets, targetsFor } from './target.ts';

/** @param root the repository. */
export function workshopTargets(root: string): Targets {
  return targetsFor(readyCourses, (ready) => {
    const own = ready.lessons.map(({ id }) => findLesson(lessons, id));
    const fixes = targetsFor(own, (lesson) => ({
      [`fix/${lesson.id}`]: {
        kind: 'step',
        group: lesson.id,
        needs: [storyStep(lesson)],
        make: () => fixOf(root, lesson),
      },
    }));
    return {
      ...fixes,
      [`${planName(ready)}.html`]: { kind: 'page', needs: own.map(storyStep), make: () => planPage(root, ready) },
      [`${summaryName(ready)}.html`]: { kind: 'page', needs: Object.keys(fixes), make: () => summaryPage(root, ready) },
    };
  });
}

interface Sheet {
  name: string;
  heading: string;
  description: string;
  /** The link to the course's other sheet. */
  other: Markup;
  sections: HtmlContent;
}

function sheetParts(ready: ReadyCourse, { other, sections, ...head }: Sheet): PageParts {
  const course = markup`<a class="quiet link" id="course" href="./course.html#${formatCourse(courseOf(ready))}">The course</a>`;
  const tags = headTags({ ...head, title: `${head.heading} · Zootrope`, picture: ready.lessons[0]!.id });
  return { ...head, head: tags, links: [course, other], sections };
}

const marked = new Marked({ async: false });
const inline = (markdown: string): Markup => trusted(marked.parseInline(markdown, { async: false }));

/** A label and its paragraphs. */
type Row = readonly [label: string, ...texts: HtmlContent[]];

/** A part of a workshop. */
interface Slot {
  title: HtmlContent;
  minutes: number;
  rows: readonly Row[];
}

const setup: readonly Row[] = [
  [
    'Projector',
    'Open the course in a private window, so that no earlier answer shows. Go full screen, and zoom until the back row can read the code.',
  ],
  [
    'Clicker',
    'Forward (PageDown) scrolls to the next figure, plays it, and then goes on. On the question, it answers “Not sure”. Keep the laptop in reach to answer, drag and edit.',
  ],
  [
    'Each lesson',
    'Take a show of hands, and press the room’s answer. Let the room call out what to try and how to fix it. Keep three minutes to discuss.',
  ],
];

const gameRows: readonly Row[] = [
  ['In pairs', 'Each pair plays on a laptop. Compare scores, and ask the best pair which change helped most.'],
];

function planPage(root: string, ready: ReadyCourse): PageParts {
  const link = (to: string, text: string) => markup`<a href="${stepLink({ to }, courseOf(ready))}">${text}</a>`;
  const slots: Slot[] = ready.lessons.flatMap((part) => {
    const lesson = findLesson(lessons, part.id);
    const slot = { title: link(part.id, lesson.title), minutes: part.minutes, rows: lessonRows(root, lesson, part) };
    if (!part.gameMinutes) return [slot];
    return [slot, { title: link(gamePage, game.title), minutes: part.gameMinutes, rows: gameRows }];
  });
  slots.push({
    title: 'Where do we have this?',
    minutes: workshopMinutes - minutesOf(slots),
    rows: [
      [
        'In pairs',
        'Each pair runs one of the searches on your code, and files a ticket for what it finds. Hand out the summary.',
      ],
    ],
  });
  const timed = slots.map(({ title, minutes, rows }, at) => {
    const start = minutesOf(slots.slice(0, at));
    return slotHtml(`${start}–${start + minutes} min`, title, rows);
  });
  return sheetParts(ready, {
    name: planName(ready),
    heading: `${ready.name}: a ${workshopMinutes}-minute workshop`,
    description: `${ready.audience} Send the primers ahead. This plan has the answers.`,
    other: markup`<a class="quiet link" href="./${summaryName(ready)}.html">Summary</a>`,
    sections: [slotHtml('Before', 'Set up the room', setup), timed],
  });
}

const minutesOf = (slots: readonly Slot[]): number => slots.reduce((sum, { minutes }) => sum + minutes, 0);

function slotHtml(time: string, title: HtmlContent, rows: readonly Row[]): Markup {
  const list = rows.map(
    ([label, ...texts]) => markup`<dt>${label}</dt>${texts.map((text) => markup`<dd>${text}</dd>`)}`,
  );
  return markup`<section class="slot"><h2><span>${time} </span>${title}</h2><dl>${list}</dl></section>`;
}

/** The wrong answer to expect is the first one that the story lists. */
function lessonRows(root: string, lesson: Lesson, { discuss, search }: WorkshopLesson): Row[] {
  const { heading, choices } = makeStory(root, lesson, 'markdown').beats.find((beat) => beat.kind === 'ask')!;
  const at = choices.findIndex(({ right }) => !right);
  const written = textOf(root, lesson)
    .find(({ kind }) => kind === 'ask')!
    .items.filter((item) => !scriptItemIn(item.key, ''));
  const { misconception } = choiceIn(written[at]!.key);
  const { text, reply } = choices[at]!;
  return [
    ['Ask', markup`${heading} <b>${choices.find(({ right }) => right)!.text}.</b>`],
    ['Expect to hear', markup`“${text}.” (Misconception: ${misconception}.) ${inline(reply)}`],
    ['Discuss', ...discuss],
    ['Search for', inline(search)],
  ];
}

function summaryPage(root: string, ready: ReadyCourse): PageParts {
  const sections = ready.lessons.map(({ id, search }) => {
    const lesson = findLesson(lessons, id);
    const story = makeStory(root, lesson, 'markdown');
    const { heading, html: closing } = story.beats.at(-1)!;
    return markup`<section>
      <p class="muted"><a href="${stepLink({ to: id }, courseOf(ready))}">${story.title}</a></p>
      <h2>${heading}</h2>
      ${trusted(marked.parse(closing, { async: false }))}
      <div class="fix">${fixHtml(fixOf(root, lesson), story)}</div>
      <p>Search your code for ${inline(search)}</p>
    </section>`;
  });
  return sheetParts(ready, {
    name: summaryName(ready),
    heading: `${ready.name}: summary`,
    description: 'What to remember from each lesson, its fix, and where to look for the same bug.',
    other: markup`<a class="quiet link" href="./${planName(ready)}.html">Workshop plan</a>`,
    sections,
  });
}

interface Fix extends FixDiff {
  /** All of the code that it changes first. */
  code: string[];
}

/** @returns the remedy that wins. In a story without one, it's the last run that its end shows. */
function fixOf(root: string, lesson: Lesson): Fix {
  const { beats } = makeStory(root, lesson, 'markdown');
  const winner = beats.flatMap((beat) => (beat.kind === 'remedies' ? beat.remedies : [])).find(({ wins }) => wins);
  const ended = beats.find((beat) => beat.kind === 'end')!.runs.map(({ script }) => script.variant);
  const variant = winner?.id ?? ended.at(-1)!;
  const original = ended.length > 1 ? ended[0]! : baseline;
  return cached(['fix', lesson.id, variant, original, winner], lesson.id, () => {
    const run = (id: string) => runOf(lesson, variantOf(lesson, id), lesson.story.small);
    const fix = winner ?? fixDiff(lesson, run, variant, original);
    const listings = [variant, original].flatMap((id) => listingsOf(stagedRun(lesson, run(id))));
    const ownerOf = ({ text }: DiffLine) => listings.find(({ lines }) => lines.some((line) => line.text === text));
    const changed = fix.diff.filter(({ sign }) => sign === '+').map(ownerOf)[0]?.lines ?? [];
    return { ...fix, code: changed.map(({ text }) => text) };
  });
}

/** A diff needs the whole code beside it. Without a snippet, that is the lesson's own, and the diff adds nothing. */
function fixHtml(fix: Fix, { snippets = [] }: Story): HtmlContent {
  // All lessons share one sheet, so each gets its shortest snippet. A test of the reader's own code isn't a fix.
  const fixes = snippets.filter(({ title }) => title.startsWith('The fix'));
  const [snippet] = fixes.toSorted((a, b) => a.code.split('\n').length - b.code.split('\n').length);
  if (!snippet) return codeHtml(fix.name, codeLines(fix.code));
  return [diffHtml(fix), codeHtml(`With ${snippet.ranWith}`, codeLines(snippet.code.split('\n')))];
}

/** Without the stage beside it, a diff that changes several programs has to say which line is whose. */
function diffHtml({ name, diff }: Fix): Markup {
  const names = [...new Set(diff.map(({ owner }) => owner))];
  const parts = names.map((owner) => {
    const lines = diff.filter((line) => line.owner === owner);
    const indent = Math.min(...lines.map(({ text }) => text.search(/\S/)));
    const signed = lines.map(({ sign = ' ', text }) => `${sign} ${text.slice(indent)}`);
    return [names.length > 1 && markup`<b>${owner}</b>`, codeLines(signed, true)];
  });
  return codeHtml(name, parts);
}

const codeHtml = (caption: string, code: HtmlContent): Markup =>
  markup`<figure><figcaption>${caption}</figcaption><pre>${code}</pre></figure>`;

const textOf = (root: string, { id }: Lesson) => beatsIn(readFileSync(`${root}/lessons/${id}/story.md`, 'utf8'));
