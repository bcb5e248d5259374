/** No label of an embedded figure lies on another or is clipped, whatever the width of the column and the host's font. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, type Page, test } from 'playwright/test';
import type { Timeline } from '../../core/pictures/timeline/timeline.ts';
import { svgInPage } from '../../core/pictures/shapes/in-page.ts';
import { looks } from '../../core/pictures/shapes/looks.ts';
import { extraHeight } from '../../core/pictures/timeline/plan-notes.ts';
import { svgContent } from '../../core/pictures/timeline/timeline-svg.ts';
import { markupOf } from '../../core/pictures/shapes/svg.ts';
import { checkFigure } from '../../core/node/docs/check-figure.ts';
import { fencesIn } from '../../core/node/docs/fences.ts';
import { readFence } from '../../core/embedding/fence/read-spec.ts';
import type { ResolvedRun } from '../../core/embedding/fence/resolved-run.ts';
import { resolveRun, type StaticView, staticView } from '../../core/node/views/index.ts';
import type { EndingInput } from '../../core/pictures/views/ending.ts';
import { lessons } from '../../lessons/index.ts';
import { manualFiles } from '../../web/build/manual/contents.ts';
import { sampleOf } from '../suite/sampled.ts';
import { defectsOn, readDrawings } from './labels.ts';

const root = join(import.meta.dirname, '../..');
const widths = [360, 550, 760];
/** The site's own is about the narrowest that a host would use, and DejaVu the widest. */
const fonts = ['Source Sans 3', 'DejaVu Sans'];
/** What the element's 440 px leave to its picture, between a sentence of two lines and the buttons. */
const elementPictureHeight = 296;

/** A figure's markup for a column of each width. */
interface Sample {
  name: string;
  markupAt: (width: number) => string;
}

/** An element with a `view` shows the same two drawings as a fence. */
function fenceSample(name: string, { draw, initial }: StaticView, stop = initial): Sample {
  const both = markupOf(draw(stop, 'wide')) + markupOf(draw(stop, 'narrow'));
  return { name, markupAt: () => both };
}

/** Without a `view`, the element lays its timeline out for the exact width. */
function elementSample(figure: Timeline): Sample {
  const markupAt = (width: number): string => {
    const height = elementPictureHeight + extraHeight(figure, { width });
    return `<svg width="${width}" height="${height}">${svgContent(figure, { width, height, explains: true })}</svg>`;
  };
  return { name: 'element', markupAt };
}

function samplesOf(run: ResolvedRun): Sample[] {
  const views = ['timeline', 'stage', 'messages', ...(run.stage().machines?.length ? ['statechart'] : [])];
  return [...views.map((view) => fenceSample(view, staticView(run, { view }))), elementSample(run.figure)];
}

/** A fence is drawn as it asks to be, and its sentences in every view too. */
function samplesOfFence(text: string): Sample[] {
  const { view, played } = checkFigure(readFence(text), { seeds: 1 });
  const own = view ? [fenceSample('as written', view)] : [];
  return played.figure ? [...own, ...samplesOf(resolveRun({ text: played }))] : own;
}

async function defectsIn(page: Page, samples: readonly Sample[]): Promise<string[]> {
  const columns = samples.flatMap((sample) => widths.map((width) => ({ sample, width })));
  const html = columns.map(({ sample, width }) => `<div style="width:${width}px">${sample.markupAt(width)}</div>`);
  await page.evaluate((markup) => (document.body.innerHTML = markup), html.join(''));
  const defects: string[] = [];
  for (const font of fonts) {
    await page.evaluate((family) => document.body.style.setProperty('--host', `"${family}"`), font);
    for (const [at, drawing] of (await readDrawings(page)).entries()) {
      const { sample, width } = columns[at]!;
      if (drawing.labels.length === 0) defects.push(`${sample.name}, ${width} px: nothing is shown`);
      defects.push(...defectsOn(drawing).map((defect) => `${sample.name}, ${width} px, ${font}: ${defect}`));
    }
  }
  return defects;
}

test.beforeEach(async ({ page }) => {
  const bundled = readFileSync(join(root, 'web/style/fonts/sans.woff2'), 'base64');
  // Code keeps its own font, as it does in a host's page.
  await page.setContent(`<style>
    @font-face { font-family: "${fonts[0]}"; font-weight: 200 900; src: url(data:font/woff2;base64,${bundled}) }
    ${looks}
    text:not([font-family*=monospace]) { font-family: var(--host) !important }
  </style>`);
  const [narrow, wide] = await page.evaluate(async (families) => {
    await document.fonts.load(`16px "${families[0]}"`);
    const pen = document.createElement('canvas').getContext('2d')!;
    return families.map(
      (family) => Object.assign(pen, { font: `16px "${family}"` }).measureText('holds the lock').width,
    );
  }, fonts);
  expect(wide! / narrow!, 'a missing font would be replaced silently').toBeGreaterThan(1.15);
});

test('the fences of the README and the manual have clear labels', async ({ page }) => {
  const fences = manualFiles(root)
    .flatMap((file) => fencesIn(readFileSync(join(root, file), 'utf8')).map((fence) => ({ ...fence, file })))
    .filter(({ isDesign }) => !isDesign);
  for (const { file, line, text } of sampleOf(fences, 8))
    expect.soft(await defectsIn(page, samplesOfFence(text)), `${file}:${line}`).toEqual([]);
});

const fixture = readFileSync(join(root, 'core/authoring/language/fixtures/texts.json'), 'utf8');
const runnable = (JSON.parse(fixture) as { text: string; diagnostics?: unknown }[]).filter(
  ({ diagnostics }) => !diagnostics,
);
const examples = sampleOf(runnable, 10);
const textsPerTest = 35;

for (let from = 0; from < examples.length; from += textsPerTest)
  test(`the example texts from number ${from + 1} have clear labels`, async ({ page }) => {
    for (const { text } of examples.slice(from, from + textsPerTest))
      expect.soft(await defectsIn(page, samplesOf(resolveRun({ text }))), text).toEqual([]);
  });

/** The site's build has drawn it already. */
async function endingSample(id: string): Promise<Sample> {
  const file = new URL(`../../dist/site/embed/${id}-ending.js`, import.meta.url);
  const { title, drawings } = ((await import(file.href)) as { default: EndingInput }).default;
  const both = (['wide', 'narrow'] as const).map((size) => markupOf(svgInPage(drawings[size], size, { title })));
  return { name: 'ending', markupAt: () => both.join('') };
}

for (const { id } of sampleOf(lessons, 3))
  test(`the lesson ${id} has clear labels in every view, and at every step of its stage`, async ({ page }) => {
    const run = resolveRun({ lesson: id });
    const stage = staticView(run, { view: 'stage' });
    const steps = stage.stops.map(({ time }, stop) => fenceSample(`stage at ${time}`, stage, stop));
    expect(await defectsIn(page, [...samplesOf(run), ...steps, await endingSample(id)])).toEqual([]);
  });
