import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { Lexer, type MarkedToken, type Token } from 'marked';
import { useCharts } from '../../../core/node/views/package-data.ts';
import { lessons } from '../../../lessons/index.ts';
import { type HtmlContent, type Markup, markup, type PageParts, toHtml, trusted } from '../../html.ts';
import { staticCharts } from '../charts/charts.ts';
import { headTags } from '../previews/link-previews.ts';
import { type Targets, targetsFor } from '../target.ts';
import { designFigures } from './design-figures.ts';
import { manualHtml, type Section, scrolling } from './manual-html.ts';
import type { Knob } from '../../../lessons/kit/knobs.ts';
import type { Lesson } from '../../../lessons/kit/lesson.ts';
import { lessonFigures } from '../figures.ts';

export interface ManualPage {
  /** The Markdown file, from the root of the repository. */
  file: string;
  /** The HTML file's name, without `.html`. */
  name: string;
  href: string;
  markdown: string;
  title: string;
  /** Its first paragraph, as plain text. */
  lead: string;
  headings: string[];
  /** The part of the manual that begins with this page, such as “Guides”. */
  part: string | undefined;
}

/** Released addresses of pages that were merged into another. Each redirects to that page, and keeps its anchor. */
const aliases: Readonly<Record<string, string[]>> = {
  'manual-lessons': ['manual-explore', 'manual-exercises', 'manual-writing'],
  'manual-embedding': ['manual-figures'],
  'manual-command-line': ['manual-breaking'],
  'manual-machines': ['manual-systems'],
};

/** Puts the README on the site as `manual.html`, and every `docs/NAME.md` as `manual-NAME.html`. @param root the repository. */
export function manualTargets(root: string): Targets {
  const pages = targetsFor(manualPages(root), ({ name, markdown, href, title }) => ({
    [`${name}.html`]: {
      kind: 'page',
      needs: markdown.includes(`on the site: ${listOfBeats}`) ? lessons.map(({ id }) => `embed/${id}.js`) : [],
      make: () => manualPage(root, name),
    },
    ...targetsFor(aliases[name] ?? [], (alias) => ({
      [`${alias}.html`]: { kind: 'file', make: () => redirectTo(href, title) },
    })),
  }));
  // The gallery's other pictures stand under fences, which the site draws itself.
  const counterexamples = readdirSync(join(root, 'docs/gallery')).filter((name) => name.startsWith('design-'));
  const pictures = targetsFor(
    ['lesson.png', 'race.svg', 'stage.svg', ...counterexamples.map((name) => `gallery/${name}`)],
    (name) => ({
      [basename(name)]: { kind: 'file', make: () => readFileSync(join(root, 'docs', name)) },
    }),
  );
  return { ...pages, ...pictures };
}

function redirectTo(href: string, title: string): string {
  return markup`<!doctype html><html lang="en"><meta charset="utf-8"><title>${title}</title>
    <script>location.replace('${href}' + location.search + location.hash)</script>
    <noscript><meta http-equiv="refresh" content="0;url=${href}"></noscript>
    <a href="${href}">${title}</a></html>`.html;
}

const listOfBeats = 'beats and knobs';

/** In the order in which the README's table lists them. @param root the repository. */
export function manualPages(root: string): ManualPage[] {
  const read = (file: string) => readFileSync(join(root, file), 'utf8');
  const rows = read('README.md').matchAll(/^\| (\w+)? *\| \[.*?\]\(([\w/-]+\.md)\)/gm);
  const parts = new Map(Array.from(rows, ([, part, file]) => [file!, part]));
  const docs = readdirSync(join(root, 'docs')).flatMap((name) => (name.endsWith('.md') ? [`docs/${name}`] : []));
  return [...new Set(['README.md', ...parts.keys(), ...docs])].map((file) => {
    const markdown = read(file);
    const tokens = Lexer.lex(markdown);
    const [first = file, ...headings] = tokens.filter(({ type }) => type === 'heading').map(plain);
    const [lead = ''] = tokens.filter(({ type }) => type === 'paragraph').map(plain);
    const isReadme = file === 'README.md';
    const name = isReadme ? 'manual' : `manual-${basename(file, '.md').toLowerCase()}`;
    const title = isReadme ? 'Install and get started' : first;
    return { file, name, href: `./${name}.html`, markdown, title, lead, headings, part: parts.get(file) };
  });
}

function plain(token: Token): string {
  const known = token as MarkedToken;
  if ('tokens' in known && known.tokens) return known.tokens.map(plain).join('');
  return 'text' in known ? known.text.replace(/\s+/g, ' ') : ' ';
}

/** Reads the files again: an author may have changed them since the dev server started. */
async function manualPage(root: string, name: string): Promise<PageParts> {
  const pages = manualPages(root);
  const page = pages.find((page) => page.name === name)!;
  const { file, title, lead, markdown } = page;
  if (/^(machine:|view: statechart)/m.test(markdown)) useCharts(await staticCharts(root));
  // Tests import this file without the plugin that provides the guest.
  const { default: guest } = await import('virtual:design-guest');
  const { article, sections } = manualHtml(markdown, {
    file,
    pages: new Map(pages.map((page) => [page.file, page.href])),
    source: process.env['SOURCE_URL'],
    designs: await designFigures(markdown, file, guest),
    inserts: {
      'the figure': () => liveFigure,
      [listOfBeats]: () => lessons.map((lesson) => toHtml(beatsAndKnobs(root, lesson))).join('\n'),
    },
  });
  const head = headTags({ name, title: `${title} · Zootrope`, heading: title, description: lead, picture: 'index' });
  return { head, article: trusted(article), contents: contentsHtml(pages, page, sections) };
}

const liveFigure =
  '<zootrope-figure lesson="two-holders" beat="4" href="./two-holders.html">' +
  '<a href="./two-holders.html#4">The figure of “Two holders”</a></zootrope-figure>\n';

function contentsHtml(pages: readonly ManualPage[], current: ManualPage, sections: readonly Section[]): Markup {
  const within = sections.map(({ id, html }) => markup`<li><a href="#${id}"><span>${trusted(html)}</span></a></li>`);
  const items = pages.map(({ href, title, part }) => [
    part && markup`<li class="part">${part}</li>`,
    href === current.href
      ? markup`<li><a href="${href}" aria-current="page">${title}</a>${within.length > 0 && markup`<ul>${within}</ul>`}</li>`
      : markup`<li><a href="${href}">${title}</a></li>`,
  ]);
  return markup`<ul>${items}</ul>`;
}

/** @returns the values that an embedded figure's `beat`, `knobs` and `variant` can have. */
function beatsAndKnobs(root: string, lesson: Lesson): Markup {
  const { id, title, variants } = lesson;
  const { beats, told } = lessonFigures(root, lesson);
  const knobs = Object.entries<Knob>(lesson.knobs).filter(([, { isIdle }]) => !isIdle);
  const beatRows = beats.map(({ beat, text }) => [code(beat), markup`<a href="./${id}.html#${beat}">${text}</a>`]);
  const knobRows = knobs.map(([name, knob]) => [code(name), knob.label, code(told.knobs[name]), rangeOf(knob)]);
  const variantRows = variants.map((variant) => [code(variant.id), variant.title]);
  return markup`<details id="lesson-${id}">
    <summary>${code(id)} · ${title}</summary>
    ${table(['beat', 'shows'], beatRows)}
    ${table(['knob', 'sets', 'default', 'takes'], knobRows)}
    ${table(['variant', 'runs'], variantRows)}
  </details>`;
}

function rangeOf({ min, max, unit, choices }: Knob): HtmlContent {
  return (
    choices?.map((choice, at) => [at > 0 && ', ', code(min + at), ` ${choice}`]) ?? `${min} to ${max} ${unit}`.trim()
  );
}

function table(heads: string[], rows: HtmlContent[][]): Markup {
  const head = heads.map((cell) => markup`<th>${cell}</th>`);
  const body = rows.map((cells) => markup`<tr>${cells.map((cell) => markup`<td>${cell}</td>`)}</tr>`);
  return trusted(scrolling(markup`<table><thead><tr>${head}</tr></thead><tbody>${body}</tbody></table>`.html));
}

const code = (text: HtmlContent): Markup => markup`<code>${text}</code>`;
