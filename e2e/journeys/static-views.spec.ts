import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { gunzipSync } from 'node:zlib';
import { expect, type Page, test } from 'playwright/test';
import { createMachine } from 'xstate';
import type { StaticChart } from '../../core/pictures/statechart/chart.ts';
import { markupOf } from '../../core/pictures/shapes/svg.ts';
import { mermaidSequence } from '../../core/pictures/sequence/mermaid-sequence.ts';
import { renderDiagram } from '../../core/node/cli/render-diagram.ts';
import { fencesIn } from '../../core/node/docs/fences.ts';
import { readFence } from '../../core/embedding/fence/read-spec.ts';
import { steppablePage } from '../../core/node/docs/steppable-page.ts';
import { diagramOf } from '../../core/node/own-machine/diagram.ts';
import { sourceLabels } from '../../core/node/own-machine/source-labels.ts';
import { mermaidOf, resolveRun, type StaticView, staticView } from '../../core/node/views/index.ts';
import { lessons } from '../../lessons/index.ts';
import { sampleOf } from '../suite/sampled.ts';
import { manualFiles } from '../../web/build/manual/contents.ts';

declare const mermaid: {
  parse(text: string): Promise<{ diagramType: string }>;
  render(id: string, text: string): Promise<{ svg: string }>;
};

async function loadMermaid(page: Page): Promise<void> {
  await page.addScriptTag({ path: join(import.meta.dirname, '../node_modules/mermaid/dist/mermaid.min.js') });
}

function diagramType(page: Page, text: string): Promise<string> {
  return page.evaluate(async (source) => (await mermaid.parse(source)).diagramType, text);
}

/** @returns the texts that stick out of their drawing. */
function clippedTexts(page: Page, views: readonly StaticView[]): Promise<string[]> {
  const columns = views.flatMap(({ draw, initial }) => [
    `<div style="width:1900px">${markupOf(draw(initial, 'wide'))}</div>`,
    `<div style="width:343px">${markupOf(draw(initial, 'narrow'))}</div>`,
  ]);
  return page.evaluate((html) => {
    document.body.innerHTML = html;
    return [...document.querySelectorAll('text')].flatMap((text) => {
      const [own, all] = [text.getBoundingClientRect(), text.ownerSVGElement!.getBoundingClientRect()];
      return own.left < all.left || own.right > all.right || own.top < all.top || own.bottom > all.bottom
        ? text.textContent
        : [];
    });
  }, columns.join(''));
}

test('every lesson has views of a constant size, and a sequence diagram that Mermaid parses', async ({ page }) => {
  await loadMermaid(page);
  for (const { id } of sampleOf(lessons, 4)) {
    const run = resolveRun({ lesson: id });
    const names = ['stage', 'messages', ...(run.stage().machines?.length ? ['statechart'] : [])];
    const views = names.map((view) => staticView(run, { view }));
    for (const { draw, initial } of views)
      expect(draw(0, 'wide').properties, id).toEqual(draw(initial, 'wide').properties);
    expect(await diagramType(page, mermaidOf(run)), id).toBe('sequence');
  }
});

test('every machine has a chart that fits, and a state diagram that Mermaid parses', async ({ page }) => {
  await loadMermaid(page);
  const charts = JSON.parse(
    String(gunzipSync(readFileSync(join(import.meta.dirname, '../../dist/site/statecharts.json.gz')))),
  ) as StaticChart[];
  expect(charts.length).toBeGreaterThan(50);
  for (const { id: machine } of sampleOf(charts, 12)) {
    expect.soft(await clippedTexts(page, [staticView(undefined, { machine })]), machine).toEqual([]);
    for (const request of [{ machine }, { machine, 'full-size': true }])
      expect(await diagramType(page, mermaidOf(undefined, request)), machine).toBe('stateDiagram');
  }
});

test('Mermaid draws the sequence diagram of every fence in the manual', async ({ page }) => {
  await loadMermaid(page);
  const root = join(import.meta.dirname, '../..');
  const pages = manualFiles(root).map((file) => readFileSync(join(root, file), 'utf8'));
  const specs = pages
    .flatMap((text) => fencesIn(text))
    .filter(({ isDesign }) => !isDesign)
    .map(({ text }) => readFence(text));
  const texts = specs.filter(({ settings }) => !settings.machine && !settings.lesson).map(({ text }) => text);
  expect(texts.length).toBeGreaterThan(13);
  for (const text of sampleOf(texts, 4)) {
    const source = mermaidOf(resolveRun({ text }));
    const { svg } = await page.evaluate((own) => mermaid.render('diagram', own), source);
    expect.soft(svg, text).toContain('messageText');
  }
});

test('Mermaid shows awkward names and paths as they are', async ({ page }) => {
  await loadMermaid(page);
  for (const word of ['end', '/a;b', '/#1;', '<b>x', '%%{a}%%', 'wrap:a', '$$a$$', '"a"&lt;', 'a->>b']) {
    const row = { atMs: 0, seqs: [0, 0], text: word };
    const text = mermaidSequence({
      columns: ['a', 'b'].map((id) => ({ id, name: word })),
      rows: [
        { ...row, is: 'note', column: 'a', look: 'plain', text: 'start' },
        { ...row, is: 'message', from: 'a', to: 'b', isReply: false, look: 'request' },
        { ...row, is: 'note', column: 'a', look: 'plain', tint: 'good' },
        { ...row, is: 'note', column: 'a', look: 'phase' },
      ],
      heading: word,
      alternatives: [2, 3].map((at) => ({ first: at, last: at, title: word, claims: [{ text: word, look: 'safe' }] })),
      periods: [{ column: 'b', look: 'keeps', from: 2.5, to: 3.5, label: word }],
      loops: [],
      outcome: { text: word, look: 'plain' },
      omitted: word,
    });
    const shown = await page.evaluate(async (source) => {
      document.body.innerHTML = (await mermaid.render('diagram', source)).svg;
      return [...document.querySelectorAll('text')].map(({ textContent }) => textContent);
    }, text);
    expect.soft(new Set(shown)).toEqual(new Set([word, 'start', 'alt', `[${word}]`]));
  }
});

test('Mermaid shows the labels of a statechart as they are', async ({ page }) => {
  await loadMermaid(page);
  for (const word of ['set direction LR', '*a* **b**', '- a']) {
    const { root } = createMachine({ initial: 'a', states: { a: { on: { [word]: word } }, [word]: {} } });
    const source = await renderDiagram(diagramOf(root, 'door', sourceLabels()), 'mermaid');
    const { svg } = await page.evaluate((text) => mermaid.render('diagram', text), source);
    await page.setContent(svg);
    expect.soft((await page.locator('text').allTextContents()).filter((text) => text === word)).toEqual([word, word]);
  }
});

test('a frame shows the statechart, and says when it has no such view', async ({ page }) => {
  await page.goto('explore.html?embed=machines#/two-holders?at=12000');
  await expect(page.getByRole('group', { name: 'Statechart of the lock' })).toBeVisible();
  await page.goto('explore.html?embed=gantt#/two-holders');
  await expect(page.getByText('There is no view “gantt”')).toBeVisible();
});

test('a page from "figure" steps as a file, with its buttons on a phone’s first screen', async ({ page }, testInfo) => {
  const file = testInfo.outputPath('run.html');
  writeFileSync(file, steppablePage(staticView(resolveRun({ lesson: 'two-holders' }), { view: 'messages' })));
  await page.setViewportSize({ width: 360, height: 660 });
  await page.goto(pathToFileURL(file).href);
  await expect(page.getByRole('button', { name: 'Next' })).toBeInViewport();
  await page.keyboard.press('Home');
  await page.getByRole('button', { name: 'Next' }).click();
  await expect(page.locator('[aria-live]')).toContainText('Ana joins the line');
});

test('Mermaid’s lock chart fits a page column', async ({ page }) => {
  await loadMermaid(page);
  const source = mermaidOf(undefined, { machine: 'lock' });
  const { svg } = await page.evaluate((text) => mermaid.render('diagram', text), source);
  expect(Number(/viewBox="\S+ \S+ (\S+)/.exec(svg)![1])).toBeLessThan(900);
});

test('a wide chart of your own machine opens on its initial state', async ({ page }) => {
  const ends = Array.from({ length: 12 }, (_, at) => `outcome${at}`);
  const draft = { on: Object.fromEntries(ends.map((end) => [end, end])) };
  const { root } = createMachine({
    initial: 'draft',
    states: { ...Object.fromEntries(ends.map((end) => [end, {}])), draft },
  });
  await page.setViewportSize({ width: 360, height: 660 });
  await page.setContent(await renderDiagram(diagramOf(root, 'order', sourceLabels()), 'html'));
  await expect(page.getByText('draft', { exact: true })).toBeInViewport({ ratio: 0.9 });
});
