import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import MarkdownIt from 'markdown-it';
import { describe, expect, onTestFinished, test } from 'vitest';
import { parseText } from '../../authoring/language/parse/parse-text.ts';
import { callZootrope } from '../fixtures/call-zootrope.ts';
import markdownIt from '../markdown-it.ts';
import remark from '../remark.ts';
import satteri from '../satteri.ts';
import { drawnPage, fenceMarkup } from './fence-figure.ts';

const billing = `const hasKey = cases({ 'Without a key': false, 'With a key': true });
const shop = participant('Shop');
const bank = participant('Bank', {
  charges: 0,
  charge() {
    if (hasKey && this.charges > 0) return 'already charged';
    this.charges += 1;
    return 'charged';
  },
});
at(0, shop, () => retry({ timeout: '2s' }, () => bank.charge()));
fault.drop(bank, shop);
if (hasKey) claim.always('The card is charged at most once.', () => bank.charges <= 1);
else claim.bug('The card is charged twice.', () => bank.charges === 2);
`;
const brokenFix = billing.replace('this.charges > 0', 'this.charges > 5');
const bug = 'design: ./billing.js\ncase: Without a key';
const fix = 'design: ./billing.js\ncase: With a key';
const fence = (text: string, name = 'zootrope') => `~~~${name}\n${text}\n~~~\n`;
const strict = { strict: true };

function project(files: Record<string, string> = {}) {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'zootrope-')));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const path = (name: string) => join(folder, 'shop/docs', name);
  const save = (name: string, text: string) => {
    mkdirSync(dirname(path(name)), { recursive: true });
    writeFileSync(path(name), text);
  };
  for (const [name, text] of Object.entries({ '../package.json': '{}', 'billing.js': billing, ...files }))
    save(name, text);
  const page = path('page.md');
  return {
    path,
    save,
    page,
    draw: (text: string, options = strict) => drawnPage(fence(text), page, options),
    check: (...flags: string[]) => callZootrope('check', page, ...flags),
  };
}

const nodeOf = (value: string) => ({ type: 'code', lang: 'zootrope', value, position: { start: { line: 1 } } });
const tools: Record<string, (text: string, path: string) => string> = {
  'markdown-it': (text, path) => new MarkdownIt().use(markdownIt, strict).render(fence(text), { path }),
  remark(text, path) {
    const tree = { type: 'root', children: [nodeOf(text)] };
    remark(strict)(tree, { path });
    return JSON.stringify(tree);
  },
  satteri: (text, path) => JSON.stringify(satteri(strict).code(nodeOf(text), { fileURL: pathToFileURL(path) })),
  'the command': (text, path) => drawnPage(fence(text), path, strict),
};

test.each(Object.entries(tools))(
  '%s draws a case, and stops once the file makes it false',
  { tags: 'nightly' },
  (_name, render) => {
    const { page, save } = project();
    expect(render(fix, page)).toContain('With a key');
    save('billing.js', brokenFix);
    expect(() => render(fix, page)).toThrow(
      /page\.md:2: ✗ \S*billing\.js:13: In “With a key”: This claim doesn’t always/,
    );
    expect(render(bug, page)).toContain('Without a key');
  },
);

test('a picture has only its case, and without a case it has all', async () => {
  const { page, save } = project({
    'page.md': [bug, fix, 'design: billing.js'].map((text: string) => fence(text)).join('\n'),
  });
  const drawn = async (line: string) =>
    (await callZootrope('figure', page, '--line', line, '--format', 'mermaid')).stdout;
  const parts = (source: string) => [source.includes('charged twice'), source.includes('already charged')];
  expect(parts(await drawn('2'))).toEqual([true, false]);
  expect(parts(await drawn('7'))).toEqual([false, true]);
  expect(parts(await drawn('12'))).toEqual([true, true]);
  save('billing.js', brokenFix);
  expect(parts(await drawn('7'))[1]).toBe(false);
});

test('the file is reported for watching, also while it has a mistake', () => {
  const { page, path } = project({ 'billing.js': `${billing}oops(` });
  const files: string[] = [];
  const at = { file: page, firstLine: 2, kind: 'design', onFile: (file: string) => files.push(file) };
  expect(() => fenceMarkup(fix, at, strict)).toThrow(/page\.md:2: \S*billing\.js:15: SyntaxError/);
  expect(files).toEqual([path('billing.js')]);
});

test('TypeScript, a fence named js zootrope, a title and a case in lower case all work', () => {
  const { page } = project({ '../designs/billing.ts': billing.replace('const hasKey', 'const hasKey: boolean') });
  const text = '# Our fix\ndesign: ../designs/billing.ts\ncase: with a key';
  expect(drawnPage(fence(text, 'ts zootrope'), page, strict)).toMatch(/>Our fix<\/figcaption>.*hasKey: boolean/);
});

test(
  'check reports each case’s own claim, and a picture goes stale when the file changes',
  { tags: 'nightly' },
  async () => {
    const { check, save, page } = project({ 'page.md': `${fence(bug)}\n${fence(fix)}` });
    const drawn = await check('--draw');
    expect(drawn.exit).toBe(0);
    expect(drawn.stdout.match(/✓.*/g)).toEqual([
      expect.stringMatching(/billing\.js:14: Shows the bug: The card is charged twice\.$/),
      expect.stringMatching(/billing\.js:13: The card is charged at most once\.$/),
    ]);
    expect(readFileSync(page, 'utf8')).toContain('page-2.zootrope.svg');
    save('billing.js', billing.replaceAll('\n', '\r\n'));
    expect((await check()).exit).toBe(0);
    save('billing.js', billing.replace("'Shop'", "'Store'"));
    expect(await check()).toMatchObject({ exit: 1, stdout: expect.stringContaining('is out of date') });
    expect((await check('--draw')).exit).toBe(0);
    save('billing.js', brokenFix);
    expect(await check()).toMatchObject({ exit: 1, stdout: expect.stringMatching(/✗ \S*billing\.js:13: /) });
  },
);

test.each([
  ['design: ./billing.js\ncase: Fixed', /:3: .* has no case "Fixed"; its cases are: "Without a key", "With a key"/],
  ['design: ./plain.js\ncase: Fixed', /:3: .* it doesn’t call cases/],
  ['design: ./billing.js#Fixed', /:2: .*"case: Fixed"/],
  ['design: ./missing.js', /:2: cannot read \.\/missing\.js: there is no such file/],
  ['design: ./billing.js\nexpect harm', /:3: .* has only settings/],
  ['design: ./billing.js\ncaes: Fixed', /:3: .*did you mean "case"/],
  ['design: ./billing.js\nseed: 3', /:3: "seed" does not apply/],
  ['ana takes /lock\ndesign: ./billing.js', /:3: .* has no sentences/],
  ['case: Fixed\nana takes /lock', /:2: "case" needs a design’s file/],
  ['design: ./missed.js\ncase: With a key', /:2: \? Not tested\. \S*missed\.js:15: /],
])('%j gets a message', (text, message) => {
  const { draw } = project({
    'plain.js': "at(0, participant('Mia'), () => status('Here'));",
    'missed.js': `${billing}at('1h', () => fault.drop(shop, bank));`,
  });
  expect(() => draw(text)).toThrow(message);
});

test('the element says that it can’t read a file', async () => {
  const elements = ['<zootrope-figure design="./billing.js">', '<zootrope-figure>design: ./billing.js'];
  const { check } = project({ 'page.md': elements.map((start) => `${start}</zootrope-figure>`).join('\n\n') });
  const { exit, stderr } = await check();
  expect(exit).toBe(2);
  expect(stderr.match(/can’t read a design’s file/g)).toHaveLength(2);
});

test('the writing page’s parser says that it can’t read a file', () => {
  expect(parseText(fix).diagnostics[0].message).toContain('Only a fence in your docs can read');
});

describe('a file that is no design of the project', () => {
  const design = `// hunter2\n${billing}`;
  const files = {
    '../../outside.js': design,
    '.hidden.js': design,
    '../.private/billing.js': design,
    'notes.txt': design,
    'config.js': "export default { password: 'hunter2' };",
    'broken.js': 'hunter2 hunter2',
    'app.js': "import { at, store } from './lib.js';\nat(0, store('hunter2'));",
  };

  test.each([
    ['../../outside.js', 'outside the project'],
    ['.hidden.js', 'is hidden'],
    ['../.private/billing.js', 'is hidden'],
    ['notes.txt', 'is not a design'],
    ['config.js', 'is not a design'],
    ['broken.js', 'is not a design'],
    ['app.js', 'is not a design'],
  ])('%s is never quoted, by its name or through a link', (name, reason) => {
    const { draw, path } = project(files);
    symlinkSync(path(name), path('link.js'));
    for (const named of [name, './link.js']) {
      const html = draw(`design: ${named}`, { strict: false });
      expect(html).toContain(reason);
      expect(html).not.toContain('hunter2');
    }
  });
});
