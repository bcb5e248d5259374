import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { Lexer, type MarkedToken, type Token } from 'marked';
import { escaped } from '../../../core/frame/figure/svg.ts';
import { lessons } from '../../../lessons/index.ts';
import { headTags } from '../previews/link-previews.ts';
import { storyStep, makeStory } from '../stories.ts';
import { type Placeholders, type Targets, targetsFor } from '../target.ts';
import { manualHtml, type Section, scrolling } from './manual-html.ts';
import type { Knob } from '../../../lessons/kit/knobs.ts';
import type { Lesson } from '../../../lessons/kit/lesson.ts';
import { lessonFigures } from '../figures.ts';

interface Page {
  /** The Markdown file, from the root of the repository. */
  file: string;
  /** Of the page's file, without `.html`. */
  name: string;
  href: string;
  markdown: string;
  title: string;
  /** Its first paragraph, as plain text. */
  lead: string;
  headings: string[];
}

/** Puts the README on the site as `manual.html`, and every `docs/NAME.md` as `manual-NAME.html`. @param root the repository. */
export function manualTargets(root: string): Targets {
  return targetsFor(pagesIn(root), ({ name, markdown }) => ({
    [`${name}.html`]: {
      kind: 'page',
      template: 'manual.html',
      needs: markdown.includes(`on the site: ${listOfBeats}`) ? lessons.map(storyStep) : [],
      make: () => manualPage(root, name),
    },
  }));
}

const listOfBeats = 'beats and knobs';

/** @returns each page of the manual for a search: `text` has its headings and its first paragraph. @param root the repository. */
export function manualEntries(root: string): { title: string; href: string; text: string }[] {
  return pagesIn(root).map(({ title, href, headings, lead }) => ({
    title,
    href,
    text: [...headings, lead].join('. '),
  }));
}

/** In the order in which the README's table lists them. */
function pagesIn(root: string): Page[] {
  const read = (file: string) => readFileSync(join(root, file), 'utf8');
  const listed = Array.from(read('README.md').matchAll(/^\| \[.*?\]\((docs\/[\w-]+\.md)\)/gm), ([, file]) => file!);
  const docs = readdirSync(join(root, 'docs')).flatMap((name) => (name.endsWith('.md') ? [`docs/${name}`] : []));
  return [...new Set(['README.md', ...listed, ...docs, 'CONTRIBUTING.md'])].map((file) => {
    const markdown = read(file);
    const tokens = Lexer.lex(markdown);
    const [first = file, ...headings] = tokens.filter(({ type }) => type === 'heading').map(plain);
    const [lead = ''] = tokens.filter(({ type }) => type === 'paragraph').map(plain);
    const isReadme = file === 'README.md';
    const name = isReadme ? 'manual' : `manual-${basename(file, '.md').toLowerCase()}`;
    const title = isReadme ? 'Install and command line' : first;
    return { file, name, href: `./${name}.html`, markdown, title, lead, headings };
  });
}

function plain(token: Token): string {
  const known = token as MarkedToken;
  if ('tokens' in known && known.tokens) return known.tokens.map(plain).join('');
  return 'text' in known ? known.text.replace(/\s+/g, ' ') : ' ';
}

/** Reads the files again: an author may have changed them since the dev server started. */
function manualPage(root: string, name: string): Placeholders {
  const pages = pagesIn(root);
  const page = pages.find((page) => page.name === name)!;
  const { file, title, lead, markdown } = page;
  const { article, sections } = manualHtml(markdown, {
    file,
    pages: new Map(pages.map((page) => [page.file, page.href])),
    source: process.env['SOURCE_URL'],
    inserts: { 'the figure': () => liveFigure, [listOfBeats]: () => beatsAndKnobs(root) },
  });
  const head = headTags({ name, title: `${title} · Zootrope`, heading: title, description: lead, picture: 'index' });
  return { head, article, contents: contentsHtml(pages, page, sections) };
}

const liveFigure =
  '<zootrope-figure lesson="two-holders" beat="4" href="./two-holders.html">' +
  '<a href="./two-holders.html#4">The figure of “Two holders”</a></zootrope-figure>\n';

function contentsHtml(pages: readonly Page[], current: Page, sections: readonly Section[]): string {
  const within = sections.map(({ id, html }) => `<li><a href="#${id}"><span>${html}</span></a></li>`).join('');
  const items = pages.map(({ href, title }) =>
    href === current.href
      ? `<li><a href="${href}" aria-current="page">${escaped(title)}</a>${within && `<ul>${within}</ul>`}</li>`
      : `<li><a href="${href}">${escaped(title)}</a></li>`,
  );
  return `<ul>${items.join('')}</ul>`;
}

/** @returns what `beat`, `knobs` and `variant` of a figure can be, for every lesson. @param root the repository. */
export function beatsAndKnobs(root: string): string {
  return lessons.map((lesson) => tablesOf(root, lesson)).join('\n');
}

function tablesOf(root: string, lesson: Lesson): string {
  const { id, title, variants } = lesson;
  const { beats, told } = lessonFigures(lesson, makeStory(root, lesson));
  const knobs = Object.entries<Knob>(lesson.knobs).filter(([, { isIdle }]) => !isIdle);
  return [
    `<details id="lesson-${id}"><summary>${code(id)} · ${escaped(title)}</summary>`,
    table(
      ['beat', 'shows'],
      beats.map(({ beat, text }) => [code(beat!), `<a href="./${id}.html#${beat}">${escaped(text)}</a>`]),
    ),
    table(
      ['knob', 'sets', 'default', 'takes'],
      knobs.map(([name, knob]) => [code(name), escaped(knob.label), code(told.knobs[name]!), rangeOf(knob)]),
    ),
    table(
      ['variant', 'runs'],
      variants.map((variant) => [code(variant.id), escaped(variant.title)]),
    ),
    '</details>',
  ].join('');
}

function rangeOf({ min, max, unit, choices }: Knob): string {
  if (choices) return choices.map((choice, at) => `${code(min + at)} ${escaped(choice)}`).join(', ');
  return escaped(`${min} to ${max} ${unit}`.trim());
}

function table(heads: string[], rows: string[][]): string {
  const row = (cells: string[], tag: string) => `<tr>${cells.map((cell) => `<${tag}>${cell}</${tag}>`).join('')}</tr>`;
  const body = rows.map((cells) => row(cells, 'td')).join('');
  return scrolling(`<table><thead>${row(heads, 'th')}</thead><tbody>${body}</tbody></table>`);
}

function code(text: string | number): string {
  return `<code>${escaped(String(text))}</code>`;
}
