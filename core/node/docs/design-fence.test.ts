import MarkdownIt from 'markdown-it';
import { describe, expect, test } from 'vitest';
import { lastSeat, soldTwice } from '../fixtures/last-seat.ts';
import markdownIt from '../markdown-it.ts';
import remark from '../remark.ts';
import satteri from '../satteri.ts';
import { drawnPage } from './fence-figure.ts';
import { scanFences } from './fences.ts';

const pageOf = (code: string, meta: string): string => `# Seats\n\n~~~js ${meta}\n${code}\n~~~\n`;
const nodeOf = (value: string, meta: string) => ({
  type: 'code',
  lang: 'js',
  meta,
  value,
  position: { start: { line: 3 } },
});
const options = { strict: true };
const ana = "participant('Ana');";

const tools: Record<string, (code: string, meta: string) => string> = {
  'markdown-it': (code, meta) => new MarkdownIt().use(markdownIt, options).render(pageOf(code, meta)),
  remark(code, meta) {
    const tree = { type: 'root', children: [nodeOf(code, meta)] };
    remark(options)(tree, {});
    return JSON.stringify(tree);
  },
  satteri: (code, meta) => satteri(options).code(nodeOf(code, meta), {})?.rawHtml ?? '',
  'the command': (code, meta) => drawnPage(pageOf(code, meta), 'page', options),
};

describe.each(Object.entries(tools))('%s', (_name, render) => {
  test('draws a design with steps, and leaves other scripts alone', () => {
    expect(render(lastSeat, 'zootrope')).toContain('data-zootrope');
    expect(render(lastSeat, 'title="zootrope"')).not.toContain('figure');
  });

  test.each([
    "import { connect } from 'zootrope/client';\nconst zk = await connect(hosts);",
    "import { store } from './db.js';\nstore(rows.at(0));",
    'md.use(zootrope);',
  ])('leaves ordinary code under the title “zootrope” alone: %j', (code) => {
    expect(render(code, 'zootrope')).not.toContain('figure');
    expect(scanFences(`~~~ts zootrope\n${code}\n~~~`, 'markdown')).toEqual({ fences: [], warnings: [] });
  });

  test('fails at the page’s line of a false claim', () => {
    expect(() => render(soldTwice, 'zootrope')).toThrow('page:9: ✗');
  });
});

const draw = (code: string): string => drawnPage(pageOf(code, 'zootrope'), 'page', options);

test('a search index that strips the tags finds each label as a word', () => {
  const words = new MarkdownIt().use(markdownIt).render('```zootrope\nview: messages\nBrowser calls Gateway\n```');
  expect(words.replace(/<[^>]*>/g, '')).not.toMatch(/[a-z.][A-Z]/);
});

test('settings stand above the code, which keeps its lines', () => {
  expect(draw(`caption: Our shop\nat: 1s\n${lastSeat}`)).toContain('<figcaption>Our shop</figcaption>');
  expect(() => draw(`caption: Our shop\n${soldTwice}`)).toThrow('page:10: ✗');
  expect(() => draw(`seed: 1\n${lastSeat}`)).toThrow('page:4: "seed" does not apply to a design');
});

test('after an endless loop the next fence is drawn, and its labels stay text', () => {
  expect(() => draw(`${lastSeat}\nat(0, bo, () => { for (;;); });`)).toThrow('page:10: ');
  const html = draw(lastSeat.replace('Ana', '<b>{{ a }}').replace('seat', '{% b %}<b>'));
  expect(html).toContain('<svg');
  expect(html).not.toMatch(/<b>|[{}]/);
});

test.each(['ts', 'TypeScript'])('a %s fence is a design too, which fails at the page’s line', (language) => {
  const page = (code: string): string =>
    `~~~${language} zootrope\nimport type { Seat } from './seat.ts';\n${code}\n~~~`;
  const plugin = new MarkdownIt().use(markdownIt, options);
  expect(plugin.render(page(lastSeat))).toContain('data-zootrope');
  expect(() => drawnPage(page(soldTwice), 'page', options)).toThrow('page:8: ✗');
});

test.each([
  "store('key', value as string);",
  "import { zookeeper } from './servers.ts';\nconst zk = await zookeeper('localhost');",
  "import { at, store } from './db.ts';\nat(0, () => store('key'));",
  "function participant(name: string) {}\nparticipant('Ana');",
  'claim(ticket);',
])('ordinary TypeScript stays a code sample, although it has our names: %j', (code) => {
  expect(scanFences(`~~~ts zootrope\n${code}\n~~~`, 'markdown')).toEqual({ fences: [], warnings: [] });
});

test('a fence with the wrong name is told the right one', () => {
  expect(() => drawnPage(`~~~zootrope\n${lastSeat}\n~~~`, 'page', options)).toThrow('"js zootrope"');
  const page = ['tsx zootrope', 'js zootrop', 'js', 'js zootrope.js']
    .map((info) => `~~~${info}\n${ana}\n~~~\n`)
    .join('');
  expect(scanFences(page, 'markdown')).toMatchObject({ fences: [], warnings: [{ line: 1 }, { line: 4 }] });
});

test('a name that comes after a title is not skipped in silence, unless it is part of the title', () => {
  const page = `~~~js title="a.js" zootrope\n${ana}\n~~~\n~~~js title="the zootrope plugin"\n${ana}\n~~~\n`;
  expect(scanFences(page, 'markdown')).toMatchObject({ fences: [], warnings: [{ line: 1 }] });
});

test.each(['# Our shop', 'captoin: Our shop'])('%s is told how to write a caption', (line) => {
  expect(() => draw(`at: 1s\n${line}\n${lastSeat}`)).toThrow('page:5: Write a design’s caption as "caption: …"');
});
