import MarkdownIt from 'markdown-it';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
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
const onlySkipped = { fences: [], flawed: [{ line: 2, flaw: { hidesFigure: false } }] };
const ana = "participant('Ana');";

const tools: Record<string, (code: string, meta: string) => string> = {
  'markdown-it': (code, meta) => new MarkdownIt().use(markdownIt, options).render(pageOf(code, meta)),
  remark(code, meta) {
    const tree = { type: 'root', children: [nodeOf(code, meta)] };
    remark(options)(tree, {});
    return JSON.stringify(tree);
  },
  satteri: (code, meta) => JSON.stringify(satteri(options).code(nodeOf(code, meta), {}) ?? ''),
  'the command': (code, meta) => drawnPage(pageOf(code, meta), 'page', options),
};

function warningsOf(act: () => void): string {
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => write.mockRestore());
  act();
  return write.mock.calls.map(([text]) => text).join('');
}

describe.each(Object.entries(tools))('%s', (_name, render) => {
  test('draws a design with steps, and leaves other scripts alone', () => {
    expect(render(lastSeat, 'zootrope')).toContain('data-zootrope');
    expect(render(lastSeat, 'title="zootrope"')).not.toContain('figure');
  });

  test.each([
    "import { connect } from 'zootrope/client';\nconst zk = await connect(hosts);",
    "import { store } from './db.js';\nstore(rows.at(0));",
    'md.use(zootrope);',
  ])('leaves ordinary code under the title “zootrope” alone, and says so: %j', (code) => {
    const warnings = warningsOf(() => expect(render(code, 'zootrope')).not.toContain('figure'));
    expect(warnings).toMatch(/^page:3: warning: This fence is skipped, .*title="zootrope"\.\n$/);
    expect(scanFences(`~~~ts zootrope\n${code}\n~~~`, 'markdown')).toMatchObject(onlySkipped);
  });

  test('fails on a claim that wasn’t tested, but draws an illustration', () => {
    const missed = `${lastSeat}\nat('1h', () => fault.pause(bo, '5s'));`;
    expect(() => render(missed, 'zootrope')).toThrow('page:10: ? Not tested. The pause');
    warningsOf(() => expect(render(missed.replace(/^claim.*/m, ''), 'zootrope')).toContain('hits nothing'));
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
  expect(draw(`caption: Our shop\nat: 1s\n${lastSeat}`)).toContain('<figcaption dir="auto">Our shop</figcaption>');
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
  "import { zookeeper } from './servers.ts';\nconst zk = await zookeeper('localhost');",
  "import { at, store } from './db.ts';\nat(0, () => store('key'));",
  "function participant(name: string) {}\nparticipant('Ana');",
])('ordinary TypeScript stays a code sample, although it has our names: %j', (code) => {
  expect(scanFences(`~~~ts zootrope\n${code}\n~~~`, 'markdown')).toMatchObject(onlySkipped);
});

/** No name is followed by a string, and `at` doesn't begin a line. */
const indirect = "const [a] = ['A'].map((name) => participant(name));\nfor (const time of [0]) at(time, a, () => {});";

describe.each(['js', 'ts'])('a design in a %s fence is found by its code', (language) => {
  test.each([
    ['a method called require', 'const guard = { require(role) {} };\nguard.require(1);'],
    ['a function called require', 'function require(role) {}\nrequire(1);'],
    ['a comment that reads like an import', '/* Both jobs\n   import at from "the file". */'],
    ['a string that reads like an export', 'const text = `\nexport the report`;'],
    ['local variables with our names', 'function log(at, participant) {\nconst store = at;\n}'],
    ['a caption', 'caption: It’s an "import", isn\'t it'],
    ['a syntax error', 'const broken = {;'],
    ['types', 'interface Till { sold: number }\nconst tills: Map<string, Till> = new Map();'],
  ])('beside %s', (_, code) => {
    const { fences, flawed } = scanFences(`~~~${language} zootrope\n${code}\n${indirect}\n~~~`, 'markdown');
    expect({ fences, flawed }).toMatchObject({ fences: [{ isDesign: true }], flawed: [] });
  });

  test.each([
    "// participant('Ana') and at(0, …) are for designs.\nconnect();",
    'const help = "store(\'KV\')";',
    "const { at, store } = require('./db.js');\nat(0, () => store('key'));",
    '',
    '('.repeat(30_000),
  ])('and other code is skipped (%#)', (code) => {
    expect(scanFences(`~~~${language} zootrope\n${code}\n~~~`, 'markdown')).toMatchObject(onlySkipped);
  });
});

test('a fence with the wrong name is told the right one', () => {
  expect(() => drawnPage(`~~~zootrope\n${lastSeat}\n~~~`, 'page', options)).toThrow('"js zootrope"');
  const page = ['tsx zootrope', 'js zootrop', 'js', 'js zootrope.js']
    .map((info) => `~~~${info}\n${ana}\n~~~\n`)
    .join('');
  expect(scanFences(page, 'markdown')).toMatchObject({ fences: [], flawed: [{ line: 2 }, { line: 5 }] });
});

test('a name that comes after a title counts, unless it is part of the title', () => {
  const page = `~~~js title="a.js" zootrope\n${ana}\n~~~\n~~~js title="the zootrope plugin"\n${ana}\n~~~\n`;
  expect(scanFences(page, 'markdown')).toMatchObject({ fences: [{ line: 2 }], flawed: [] });
});

test.each(['# Our shop', 'captoin: Our shop'])('%s is told how to write a caption', (line) => {
  expect(() => draw(`at: 1s\n${line}\n${lastSeat}`)).toThrow('page:5: Write a design’s caption as "caption: …"');
});
