import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { stepperScript } from '../../../core/node/docs/stepper-script.ts';
import { useCharts } from '../../../core/node/views/package-data.ts';
import { lessons } from '../../../lessons/index.ts';
import { type HtmlContent, type Markup, markup, type PageParts, toHtml, trusted } from '../../html.ts';
import { staticCharts } from '../charts/charts.ts';
import { headTags } from '../previews/link-previews.ts';
import { type Target, type Targets, targetsFor } from '../target.ts';
import { type ManualPage, manualPages, partsOf } from './contents.ts';
import { designFigures } from './design-figures.ts';
import { examplePages } from './examples.ts';
import { manualHtml, scrolling } from './manual-html.ts';
import { navigationOf } from './navigation.ts';
import { pictureName, picturesOf } from './pictures.ts';
import { forwardingScript, redirectPage, redirects } from './redirects.ts';
import type { Knob } from '../../../lessons/kit/knobs.ts';
import type { Lesson } from '../../../lessons/kit/lesson.ts';
import { lessonFigures } from '../figures.ts';

/**
 * Puts the README on the site as `manual.html`, and `docs/FOLDER/NAME.md` as `manual-FOLDER-NAME.html`.
 *
 * @param root the repository.
 * @throws {RangeError} if two files would have the same address.
 */
export function manualTargets(root: string): Targets {
  const pages = manualPages(root);
  const files = distinct([
    ...[...pages, ...examplePages(root)].map((page) => pageTarget(root, page)),
    ...Object.keys(redirects)
      .filter((name) => redirects[name]![''])
      .map((name): Source => ['redirects.json', `${name}.html`, { kind: 'file', make: () => redirectPage(name) }]),
    ...picturesOf(pages).map((path): Source => [
      path,
      pictureName(path),
      { kind: 'file', make: () => readFileSync(join(root, path)) },
    ]),
  ]);
  // The bundler would drop its source, which package.json says has no side effects.
  return { ...files, 'zootrope:stepper': { kind: 'module', make: () => stepperScript } };
}

type Source = [file: string, address: string, target: Target];

function distinct(sources: readonly Source[]): Targets {
  const files = new Map<string, string>();
  return targetsFor(sources, ([file, address, target]) => {
    if (files.has(address)) throw new RangeError(`${files.get(address)} and ${file} would both be ${address}`);
    files.set(address, file);
    return { [address]: target };
  });
}

function pageTarget(root: string, { file, name, markdown }: ManualPage): Source {
  const needs = markdown.includes(`on the site: ${listOfBeats}`) ? lessons.map(({ id }) => `embed/${id}.js`) : [];
  return [file, `${name}.html`, { kind: 'page', group: 'Shiki', needs, make: () => manualPage(root, name) }];
}

const listOfBeats = 'beats and knobs';

/** Reads the files again: an author may have changed them since the dev server started. */
async function manualPage(root: string, name: string): Promise<PageParts> {
  const pages = manualPages(root);
  const isWanted = (page: ManualPage): boolean => page.name === name;
  const page = pages.find(isWanted) ?? examplePages(root).find(isWanted)!;
  const { file, title, lead, markdown } = page;
  if (/^(machine:|view: statechart)/m.test(markdown)) useCharts(await staticCharts(root));
  // Tests import this file without the plugin that provides the guest.
  const { default: guest } = await import('virtual:design-guest');
  const article = manualHtml(markdown, {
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
  return { head: [head, forwardingScript(name)], article: trusted(article), ...navigationOf(page, partsOf(pages)) };
}

const liveFigure =
  '<zootrope-figure lesson="two-holders" beat="4" href="./two-holders.html">' +
  '<a href="./two-holders.html#4">The figure of “Two holders”</a></zootrope-figure>\n';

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
