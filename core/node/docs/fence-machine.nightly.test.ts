import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import MarkdownIt from 'markdown-it';
import { afterAll, expect, test } from 'vitest';
import { callZootrope } from '../fixtures/call-zootrope.ts';
import markdownIt, { type FenceOptions } from '../markdown-it.ts';
import remark from '../remark.ts';
import satteri from '../satteri.ts';
import { packageFile } from '../wire/version.ts';
import { checkFigure } from './check-figure.ts';
import { readFence } from '../../embedding/fence/read-spec.ts';

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'zootrope-')));
afterAll(() => rmSync(folder, { recursive: true }));
const docs = join(folder, 'shop/docs');
const page = join(docs, 'orders.md');
const ran = join(folder, 'ran');
const config = (state: string) => JSON.stringify({ initial: state, states: { [state]: {} } });
const save = (name: string, text: string) => writeFileSync(join(docs, name), text);
const fence = (lines: string) => `\`\`\`zootrope\n${lines}\n\`\`\`\n`;

mkdirSync(docs, { recursive: true });
save('../package.json', '{}');
save('../beside.json', config('Beside'));
save('../../outside.json', config('Outside'));
save('order.json', config('Draft'));
save('two.mjs', `export const a = ${config('First')}; export const b = ${config('Second')};`);
save(
  'marks.mjs',
  `import fs from 'node:fs'; fs.writeFileSync(${JSON.stringify(ran)}, ''); export default ${config('A')};`,
);
symlinkSync(join(folder, 'outside.json'), join(docs, 'link.json'));
symlinkSync(folder, join(docs, 'above'));
symlinkSync(join(docs, 'marks.mjs'), join(docs, 'module.json'));

function drawn(lines: string, options?: FenceOptions, env: object = {}): string {
  return new MarkdownIt().use(markdownIt, { strict: true, ...options }).render(fence(lines), { path: page, ...env });
}

test('every plugin draws JSON from beside the page, without permission', () => {
  const code = { type: 'code', lang: 'zootrope', value: 'machine: ./order.json' };
  const tree = { type: 'root', children: [{ ...code }] };
  remark()(tree, { path: page });
  expect(JSON.stringify(tree)).toContain('"value":"Draft"');
  expect(JSON.stringify(satteri().code(code, { fileURL: pathToFileURL(page) }))).toContain('"value":"Draft"');
  expect(drawn('machine: ../beside.json\ncaption: An order')).toMatch(
    />Beside<\/text>.*<figcaption dir="auto">An order\./,
  );
});

test('with permission, it draws an export of a module', () => {
  expect(drawn('machine: ./two.mjs#b', { runModules: true })).toContain('>Second</text>');
  expect(() => drawn('machine: ./two.mjs', { runModules: true })).toThrow('choose from a, b, as in ./two.mjs#a');
});

test.each(['./marks.mjs', './module.json'])('without permission, %s is not run', (file) => {
  expect(() => drawn(`machine: ${file}`)).toThrow(/orders.md:2: drawing \S+ runs its code; .*runModules: true[^\n]*$/);
  expect(existsSync(ran)).toBe(false);
});

test.each([
  ['../../outside.json', 'is outside the project'],
  ['../../missing.json', 'is outside the project'],
  ['./link.json', 'is outside the project'],
  ['./above/outside.json', 'is outside the project'],
  [join(docs, 'order.json'), 'relative to the page'],
  ['C:\\order.json', 'relative to the page'],
  [pathToFileURL(join(docs, 'order.json')).href, 'relative to the page'],
  ['./missing.json', 'cannot read ./missing.json: there is no such file'],
  ['./order.json\nana takes /a', 'a fence of its own'],
  ['./order.json\nat: 1s', '"at" does not apply'],
  ['./order.json\nview: stage', 'only for the view "statechart"'],
])('%j is refused', (setting, message) => {
  expect(() => drawn(`machine: ${setting}`, { runModules: true })).toThrow(message);
});

test('an edit to a file that the module imports is drawn anew, and VitePress is told what to watch', () => {
  save('edited.mjs', `export { default } from './inner.mjs';`);
  const includes: string[] = [];
  for (const state of ['Before', 'After']) {
    save('inner.mjs', `export default ${config(state)};`);
    expect(drawn('machine: ./edited.mjs', { runModules: true }, { includes })).toContain(`>${state}</text>`);
  }
  expect(includes).toContain(join(docs, 'edited.mjs'));
});

test('edited JSON is drawn anew, also after a mistake', () => {
  for (const state of ['Before', 'After']) {
    save('edited.json', config(state));
    expect(drawn('machine: ./edited.json')).toContain(`>${state}</text>`);
    save('edited.json', '{');
    expect(() => drawn('machine: ./edited.json')).toThrow('cannot load ./edited.json');
  }
});

test('JSON fences share one thread, and the build exits by itself', () => {
  const build = `
    import MarkdownIt from 'markdown-it';
    import plugin from ${JSON.stringify(packageFile('dist/core/node/markdown-it.js'))};
    process.on('worker', () => console.log('thread'));
    new MarkdownIt().use(plugin, { strict: true }).render(process.argv[1], { path: process.argv[2] });`;
  const args = ['--input-type=module', '-e', build, fence('machine: ./order.json').repeat(3), page];
  expect(execFileSync(process.execPath, args, { encoding: 'utf8', timeout: 60_000 })).toBe('thread\n');
});

test('names and descriptions stay text', () => {
  const word = '"><i>{{a}}';
  save('odd.json', JSON.stringify({ id: word, initial: word, states: { [word]: { description: word } } }));
  const html = drawn('machine: ./odd.json');
  expect(html).toContain('<svg');
  expect(html).not.toMatch(/<i>|\{\{/);
});

test('the element says that it cannot read a file', () => {
  const { diagnostics } = checkFigure(readFence('machine: ./order.json')).played;
  expect(diagnostics).toMatchObject([{ message: expect.stringContaining('runs in a browser; use a fence') }]);
});

test.each([
  [['check'], '1 passed'],
  [['figure'], '>Second</text>'],
  [['figure', '--format', 'mermaid'], 'state "Second"'],
])('%j needs --run-modules for a module', async ([command, ...flags], output) => {
  save('orders.md', fence('machine: ./two.mjs#b'));
  const refused = await callZootrope(command!, page, ...flags);
  expect([refused.exit > 0, refused.stderr]).toEqual([true, expect.stringContaining('--run-modules')]);
  const allowed = await callZootrope(command!, page, ...flags, '--run-modules');
  expect(allowed).toMatchObject({ exit: 0, stdout: expect.stringContaining(output) });
});
