import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { findPosix } from '../../../e2e/servers/find-system-feature.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { callZootrope } from '../fixtures/call-zootrope.ts';

const wrong = 'ana takes /lock\nexpect two holders';
const late = 'ana and bo take /lock, work 4.5 s, write the report\n2 s: pause ana for 20 s\nexpect a late write';
const fence = (text = wrong, name = 'zootrope') => `\`\`\`${name}\n${text}\n\`\`\`\n`;
const snippets = (settings: string) => `markdown_extensions:\n  - pymdownx.snippets:\n      ${settings}\n`;

function project(files: Record<string, string>) {
  const root = realpathSync(mkdtempSync(join(tmpdir(), 'zootrope-')));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const folder = join(root, 'site');
  for (const [name, text] of Object.entries({ 'package.json': '{}', ...files })) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  async function check(...flags: string[]) {
    const args = [join(folder, 'docs'), '--seeds', '1', '--allow-empty', ...flags];
    const { exit: status, stdout, stderr } = await callZootrope('check', ...args);
    const output = (stdout + stderr).replaceAll('\\', '/').replaceAll(`${folder.replaceAll('\\', '/')}/`, '');
    return { status, output, falseAt: output.match(/^\S+(?=: ✗)/gm) ?? [] };
  }
  return { folder, check };
}

const twice = `${fence()}\n<!-- #region b -->\n${fence(`\n${wrong}`)}<!-- #endregion b -->\n`;
const sections = `${fence()}<!-- --8<-- [start:b] -->\n${fence(`\n${wrong}`)}<!-- --8<-- [end:b] -->\n`;

test.each<[page: string, files: Record<string, string>, falseAt: string[]]>([
  ['<!--@include: ../a.md-->', { 'a.md': `---\na: b\n---\n${fence()}` }, ['a.md:6']],
  ['<!-- @include: ../a.md#b -->', { 'a.md': twice }, ['a.md:10']],
  ['<!--@include: ../a.md{,4}-->', { 'a.md': twice }, ['a.md:3']],
  ['<!--@include: ../a.md{5,}-->', { 'a.md': twice }, ['a.md:10']],
  [
    '<!--@include: .p/a.md-->',
    { 'docs/.p/a.md': '<!--@include: b.inc-->', 'docs/.p/b.inc': fence() },
    ['docs/.p/b.inc:3'],
  ],
  ['<!--@include: a.md-->\n<!--@include: a.md-->', { 'docs/a.md': fence() }, ['docs/a.md:3']],
  ['<!--@include: ../a.md-->', { 'a.md': `${fence()}<!--@include: docs/page.md-->` }, ['a.md:3']],
  [
    '<!--@include: @/.a.md-->',
    { '.vitepress/config.ts': "srcDir: 'docs'", 'docs/.a.md': fence(), '.a.md': '' },
    ['docs/.a.md:3'],
  ],
  [fence('<!--@include: a.txt-->\nexpect two holders'), { 'docs/a.txt': wrong }, ['docs/a.txt:2', 'docs/page.md:3']],
  ['- <<< ./a.txt{1 zootrope} [Tab]', { 'docs/a.txt': wrong }, ['docs/a.txt:2']],
  ['<<< ./a.zootrope#b', { 'docs/a.zootrope': `no\n  # region b\n${wrong}\n# endregion b` }, ['docs/a.zootrope:4']],
  ['<!--@include: p/a.md-->', { 'docs/p/a.md': '<<< ./a.txt{zootrope}', 'docs/a.txt': wrong }, ['docs/a.txt:2']],
  ['!!! note\n\n    --8<-- "docs/.a.md"', { 'mkdocs.yml': '', 'docs/.a.md': fence() }, ['docs/.a.md:3']],
  ['--8<--\na.md:b\n; c.md\n--8<--', { 'mkdocs.yml': snippets('base_path: [x, p]'), 'p/a.md': sections }, ['p/a.md:9']],
  [
    "-8<- 'a.md:1:4'",
    { 'mkdocs.yml': snippets('base_path: !relative $config_dir/p'), 'p/a.md': sections },
    ['p/a.md:3'],
  ],
  [fence('--8<-- "a.txt"'), { 'mkdocs.yml': snippets('base_path: !relative'), 'docs/a.txt': wrong }, ['docs/a.txt:2']],
  [
    '--8<-- "a.md"',
    { 'mkdocs.yml': 'INHERIT: b.yml', 'b.yml': snippets('base_path: p'), 'p/a.md': fence() },
    ['p/a.md:3'],
  ],
  ['Text', { 'mkdocs.yml': snippets('auto_append: [a.md]'), 'a.md': fence() }, ['a.md:3']],
  ["import A from '../a.mdx';", { 'a.mdx': "import B from '@site/b.md';", 'b.md': fence() }, ['b.md:3']],
  ["import {\n  Content,\n} from '~/a.md';", { 'src/a.md': fence() }, ['src/a.md:3']],
  [`<Code\n  lang="zootrope"\n  code={\`\n${wrong}\n\`} />`, {}, ['docs/page.md:5']],
  [`<CodeBlock language='zootrope'>\n  {\`${wrong}\`}\n</CodeBlock>`, {}, ['docs/page.md:3']],
  ['{% include a.md %}', { '_includes/a.md': fence() }, ['_includes/a.md:3']],
])('the false claims of %j are found where they are written', async (page, files, falseAt) => {
  const { check } = project({ 'docs/page.md': page, ...files });
  const result = await check();
  expect(result).toMatchObject({ status: 1, falseAt });
  expect(result.output).not.toContain('Not tested');
});

test.each([
  ['<!--@include: ./a.md-->', 1, './a.md was not found'],
  ['<<< ./a.txt{zootrope}', 1, './a.txt was not found'],
  [fence('--8<-- "a.txt"'), 2, 'a.txt was not found'],
  ['--8<-- "https://example.com/a.md"', 1, 'https://example.com/a.md is not downloaded'],
  ["import A from '@parts/a.mdx';", 1, '@parts/a.mdx was not found'],
  ['<!--@include: ../../secret.md-->', 1, '../../secret.md is outside the project'],
])('%j fails, since it may hide a figure', async (page, line, reason) => {
  const { check } = project({ 'docs/page.md': page, 'mkdocs.yml': '', '../secret.md': fence() });
  const output = expect.stringContaining(
    `page.md:${line}: ? Not tested. This include may hold a figure, but ${reason}.`,
  );
  expect(await check()).toEqual({ status: 1, output, falseAt: [] });
});

test.each([
  'Write `<!--@include: ./a.md-->`.',
  fence('<!--@include: ./a.md-->\n<<< ./b.txt{zootrope}\n--8<-- "a.md"\nimport A from "./a.md"', 'md'),
  '<<< ./a.js',
  '`<Code lang="zootrope" code={text} />` and <Code lang="js" code={text} />',
  ';--8<-- "a.md"',
  "import text from '!!raw-loader!./a.md';",
])('%j includes no figure', async (page) => {
  expect(await project({ 'docs/page.md': page, 'docs/b.txt': wrong }).check()).toMatchObject({ status: 0 });
});

test('a component whose text is computed fails', async () => {
  const result = await project({ 'docs/page.mdx': '\n<Code lang="zootrope" code={text} />' }).check();
  expect(result).toMatchObject({ status: 1, output: expect.stringContaining('page.mdx:2: ? Not tested.') });
});

test('a link doesn’t lead an include out of the project', needs(findPosix()), async () => {
  const { folder, check } = project({ 'docs/page.md': fence('<!--@include: a.txt-->'), '../secret.txt': 'hidden' });
  symlinkSync(join(folder, '../secret.txt'), join(folder, 'docs/a.txt'));
  expect((await check()).output).toMatch(/^[^\n]*a.txt is outside the project[^\n]*\n1 figure/);
});

test('an included page gets its verdict, and names its machine by its own path', async () => {
  const machine = JSON.stringify({ id: 'order', initial: 'draft', states: { draft: {} } });
  const { folder, check } = project({
    'docs/page.md': '<!--@include: ../p/a.md-->\n\n<<< ../p/b.txt{zootrope}',
    'p/a.md': `${fence('machine: ./order.json')}\n${fence(late)}`,
    'p/b.txt': 'machine: ./order.json',
    'p/order.json': machine,
  });
  expect((await check('--write')).output).toContain('3 figures in 2 pages');
  expect(readFileSync(join(folder, 'p/a.md'), 'utf8')).toMatch(/```\n\n> \w/);
  expect((await check()).output).not.toContain('order.json');
});
