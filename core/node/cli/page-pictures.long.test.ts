import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import MarkdownIt from 'markdown-it';
import { expect, onTestFinished, test } from 'vitest';
import { findPosix } from '../../../e2e/servers/find-system-feature.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { callZootrope } from '../fixtures/call-zootrope.ts';
import markdownIt from '../markdown-it.ts';
import remark from '../remark.ts';

const late = 'ana and bo take /lock, work 4.5 s, write the report\n2 s: pause ana for 20 s\nexpect a late write';
const says = 'True. Ana writes the report over Bo’s, at 22 s.';
const design = `const mia = participant('Mia');\nat(0, mia, () => status('Here'));\nclaim('Mia stays.', () => mia.status === 'Here');`;
const order = { id: 'order', initial: 'draft', states: { draft: { on: { pay: 'paid' } }, paid: { type: 'final' } } };
const fence = (text: string, name = 'zootrope') => `\`\`\`${name}\n${text}\n\`\`\`\n`;
const image = (alt = says, number = 1) => `![${alt}](./page-${number}.zootrope.svg)\n`;
const indented = (text: string, indent: string) => text.replace(/^.*\n/gm, (line) => `${(indent + line).trimEnd()}\n`);
const first = 'page-1.zootrope.svg';

function project(content: string | Buffer, name = 'page.md') {
  const folder = mkdtempSync(join(tmpdir(), 'zootrope-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const page = join(folder, name);
  writeFileSync(page, content);
  const read = (file = name) => readFileSync(join(folder, file), 'utf8');
  const write = (file: string, text: string) => writeFileSync(join(folder, file), text);
  return {
    folder,
    page,
    read,
    write,
    edit: (from: string | RegExp, to: string, file = name) => write(file, read(file).replace(from, to)),
    check: (...flags: string[]) => callZootrope('check', page, '--seeds', '1', ...flags),
  };
}

test('a picture is what `figure` draws, goes under the verdict, and is written once', async () => {
  const { page, read, check } = project(`${fence(late)}After.\n`);
  expect((await check('--write', '--draw')).stdout).toContain(`page.md:1: drew ./${first}`);
  const written = `${fence(late)}\n> ${says}\n\n${image()}\nAfter.\n`;
  expect(read()).toBe(written);
  const { stdout: svg } = await callZootrope('figure', page, '--format', 'svg');
  expect(read(first).replace(/ data-zootrope-stamp=".*?"/, '')).toBe(svg);
  expect((await check('--write', '--draw')).stdout).not.toContain('drew');
  expect(read()).toBe(written);
  expect(await check()).toMatchObject({ exit: 0, stderr: '' });
});

test('a verdict can be added after the picture, and one in the author’s words stays whole', async () => {
  const later = project(fence(late));
  await later.check('--draw');
  await later.check('--write');
  expect(later.read()).toBe(`${fence(late)}\n> ${says}\n\n${image()}`);
  const own = `${fence(late)}\n> True. She\n> overwrites\nit.\n`;
  const { read, check } = project(own);
  await check('--draw');
  await check('--draw');
  expect(read()).toBe(`${own}\n${image()}`);
});

// Users have committed these stamps. If one changes, an upgrade fails their CI.
test.each([
  ['a text', fence(late), 'c69267ea151d7392 true harm'],
  ['a text that expects nothing', fence('view: messages\ncaption: Ours\nweb calls api'), '42c5390f13e6bc19 open safe'],
  ['a design', fence(design, 'js zootrope'), 'a0fddd65ed476e5f true'],
  ['a lesson', fence('lesson: two-holders\nview: stage'), '60bb61c38641caf9 harm'],
  ['a machine from a file', fence('machine: ./order.json'), '7a8f7129203d75f6 none'],
])('%s keeps its stamp, and fails once its fence has changed', async (_: string, text: string, stamp: string) => {
  const { read, write, edit, check } = project(text);
  write('order.json', JSON.stringify(order));
  expect(await check('--draw')).toMatchObject({ exit: 0, stderr: '' });
  expect(/stamp="(.*?)"/.exec(read(first))![1]).toBe(stamp);
  expect(await check()).toMatchObject({ exit: 0, stderr: '' });
  edit(/\n(?!view)(caption: .*\n)?/, '\ncaption: Another\n');
  expect(await check()).toMatchObject({ exit: 1, stdout: expect.stringContaining(`✗ ./${first} is out of date`) });
  await check('--draw');
  expect(await check()).toMatchObject({ exit: 0, stderr: '' });
});

test('a changed machine, another result and a missing file fail, but another drawing only warns', async () => {
  const machine = project(fence('machine: ./order.json'));
  machine.write('order.json', JSON.stringify(order));
  await machine.check('--draw');
  machine.edit('"pay"', '"settle"', 'order.json');
  expect((await machine.check()).exit).toBe(1);

  const { folder, edit, check } = project(fence(late));
  const summary = async () => {
    const { exit, stdout } = await check('--json');
    return { exit, ...(JSON.parse(stdout) as { texts: object[] }).texts[0] };
  };
  await check('--draw');
  edit('\n', '\r\n', first);
  expect(await summary()).not.toHaveProperty('warnings');
  edit('rx="6"', 'rx="7"', first);
  expect(await summary()).toMatchObject({ exit: 0, warnings: [{ line: 7, code: 'stale-picture' }] });
  edit('true harm', 'true safe', first);
  expect(await summary()).toMatchObject({ exit: 1, outdated: 7 });
  rmSync(join(folder, first));
  expect(await summary()).toMatchObject({ exit: 1, outdated: 7 });
  expect((await check('--write')).exit).toBe(1);
});

test('the author’s own pictures are neither checked nor overwritten', async () => {
  const page = `${fence(late)}\n![Mine](gone.svg)\n\n${fence(late)}\n![Mine](mine.zootrope.svg)\n`;
  const { read, write, check } = project(page);
  for (const file of ['mine.zootrope.svg', first]) write(file, '<svg/>');
  expect(await check()).toMatchObject({ exit: 0, stderr: '' });
  expect((await check('--draw')).stderr).toContain('mine.zootrope.svg wasn’t drawn by --draw, so it is left alone.');
  expect([read('mine.zootrope.svg'), read(first)]).toEqual(['<svg/>', '<svg/>']);
  expect(read()).toBe(page.replace('![', `${image(says, 2)}\n![`));
});

test('names stay when a fence is copied above, and only our own alt text is updated', async () => {
  const { read, write, edit, check } = project(fence(late));
  await check('--draw');
  const longer = late.replace('20 s', '30 s');
  write('page.md', `${read().replace(late, longer)}\n${read().replace(says, 'My [own] words')}`);
  await check('--draw');
  const written = `${fence(longer)}\n${image(says.replace('22', '32'), 2)}\n${fence(late)}\n${image('My [own] words')}`;
  expect(read()).toBe(written);
  edit('20 s', '25 s');
  await check('--draw');
  expect(read()).toBe(written.replace('20 s', '25 s'));
  expect((await check()).exit).toBe(0);
});

test('a page that was copied gets pictures of its own', async () => {
  const { folder, read, write, check } = project(fence(late));
  await check('--draw');
  write('second.md', read().replace('20 s', '30 s'));
  await callZootrope('check', folder, '--seeds', '1', '--draw');
  expect(read('second.md')).toContain('(./second-1.zootrope.svg)');
  expect((await callZootrope('check', folder, '--seeds', '1')).exit).toBe(0);
});

test('the author may choose the file, but only inside the project', async () => {
  const page = `${fence(late)}\n![Late](img/late%20write.zootrope.svg "A title")\n`;
  const { read, edit, check } = project(page);
  await check('--draw');
  expect([read(), read('img/late write.zootrope.svg').slice(0, 4)]).toEqual([page, '<svg']);
  edit('img/', '../');
  const { exit, stderr } = await check('--draw');
  expect([exit, stderr]).toEqual([2, expect.stringMatching(/^.*write.zootrope.svg is outside the project.*\n$/)]);
});

test('a false fence gets no picture, and a picture that has left its fence gets a warning', async () => {
  const { folder, edit, check } = project(fence(late.replace('a late', 'no late')));
  expect((await check('--draw')).exit).toBe(1);
  expect(readdirSync(folder)).toEqual(['page.md']);
  edit('no late', 'a late');
  await check('--draw');
  edit('![', 'Between.\n\n![');
  expect(await check()).toMatchObject({ exit: 0, stderr: expect.stringContaining('isn’t directly under a fence') });
});

const drawn = `${fence(late)}\n${image()}`;

test.each([
  ['CRLF and a byte order mark', 'page.md', (text: string) => `\uFEFF${text.replaceAll('\n', '\r\n')}`],
  ['a list', 'page.md', (text: string) => `1. ${indented(text, '   ').trimStart()}\n2. Next\n`],
  ['a quotation', 'page.md', (text: string) => indented(text, '> ')],
  ['an admonition', 'page.md', (text: string) => `!!! note\n\n${indented(text, '    ')}`],
  ['MDX', 'page.mdx', (text: string) => `<Tabs>\n${indented(text, '  ')}\n</Tabs>\n`],
])(
  'a picture is added in %s, and `figure` leaves it out',
  async (_: string, name: string, place: (text: string) => string) => {
    const { page, read, edit, check } = project(place(fence(late)), name);
    await check('--draw');
    await check('--draw');
    expect(read()).toBe(place(drawn));
    const { stdout } = await callZootrope('figure', page);
    expect([stdout.includes('<figure'), stdout.includes(first)]).toEqual([true, false]);
    edit('20 s', '30 s');
    expect((await check()).exit).toBe(1);
  },
);

test('a page that is a link has its pictures beside the page itself', needs(findPosix()), async () => {
  const { folder, page, check } = project(fence(late));
  await check('--draw');
  mkdirSync(join(folder, 'docs'));
  symlinkSync(page, join(folder, 'docs/index.md'));
  expect(await callZootrope('check', join(folder, 'docs'), '--seeds', '1')).toMatchObject({ exit: 0, stderr: '' });
});

test('markdown-it leaves out a fence’s picture, and no other', () => {
  const md = new MarkdownIt().use(markdownIt, { seeds: 1, steps: false });
  const images = (page: string) => md.render(page).match(/<img|<p>\s*<\/p>/g)?.length ?? 0;
  const hidden = [drawn, `${fence(late)}\n> ${says}\n\n${image()}Text.`, indented(drawn, '> ')];
  expect(hidden.map(images)).toEqual([0, 0, 0]);
  const shown = [image(), `${fence(late)}\n![Mine](mine.svg)`, `${fence('let a;', 'js')}\n${image()}`];
  expect(shown.map(images)).toEqual([1, 1, 1]);
});

test('remark leaves it out too, also after Docusaurus has made an element of it', () => {
  const code = () => ({ type: 'code', lang: 'zootrope', value: late });
  const paragraph = (...children: object[]) => ({ type: 'paragraph', children });
  const ours = { type: 'image', url: `./${first}` };
  const required = { name: 'src', value: { value: `require("!url-loader!./${first}").default` } };
  const element = { type: 'mdxJsxTextElement', name: 'img', attributes: [required] };
  const text = { type: 'text', value: 'Text.' };
  const mine = paragraph({ type: 'image', url: 'mine.svg' });
  const quotation = { type: 'blockquote' };
  const children = [code(), quotation, paragraph(ours), code(), paragraph(element, text), code(), mine];
  const tree = { type: 'root', children };
  remark({ seeds: 1, steps: false })(tree, {});
  expect(tree.children.filter(({ type }) => type !== 'zootrope')).toEqual([quotation, paragraph(text), mine]);
});
