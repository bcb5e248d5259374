import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join, relative, resolve } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { callZootrope } from '../fixtures/call-zootrope.ts';

const folder = mkdtempSync(join(tmpdir(), 'zootrope-'));
afterAll(() => rmSync(folder, { recursive: true }));
const config = (state: string) => JSON.stringify({ initial: state, states: { [state]: {} } });
const [wanted, other] = [config('Wanted'), config('Other')];

function figure(name: string, code: string, ...flags: string[]) {
  writeFileSync(join(folder, name.split('#')[0]!), code);
  return callZootrope('figure', '--machine', relative('', join(folder, name)), ...flags);
}

test.each([
  ['default.mjs', `export default ${wanted}; export const other = ${other};`],
  ['chosen.mjs#b', `export default ${other}; export const b = ${wanted};`],
  ['common.cjs', `module.exports = { count: 1, machine: ${wanted} };`],
  ['busy.mjs', `export const a = ${wanted}; console.log('hi'); setInterval(() => {}, 1); Promise.reject(1);`],
  ['with bom.json', `\ufeff${wanted}\r\n`],
])('%s is drawn', async (name, code) => {
  const { exit, stdout, stderr } = await figure(name, code, '--format', 'mermaid');
  expect([exit, stderr, stdout]).toEqual([0, '', expect.stringMatching(/^stateDiagram.*"Wanted"/s)]);
});

test.each([
  ['several.mjs', `export const a = ${wanted}, b = ${other};`, 'choose from a, b'],
  ['none.mjs', 'export default 1;', 'has no machine'],
  ['throws.mjs', 'throw new Error("no\\nkey");', 'throws.mjs: no key'],
  ['exits.mjs', 'process.exit(0);', 'exited before'],
  ['typo.ts', 'const = 1;', 'Unexpected token'],
  ['browser.ts', 'type A = 1;\nconst a: A = window.a;', 'browser.ts:2. The module runs in Node'],
  ['target.json', '{"initial":"a","states":{"a":{"on":{"GO":"nowhere"}}}}', 'nowhere'],
])('%s is refused in one line', async (name, code, message) => {
  const { exit, stdout, stderr } = await figure(name, code);
  expect([exit, stdout, stderr.split('\n')]).toEqual([2, '', [expect.stringContaining(message), '']]);
});

test('TypeScript needs no loader, and its guards are labelled as they were written', async () => {
  writeFileSync(join(folder, 'tsconfig.json'), '{ "compilerOptions": { "paths": { "@/*": ["./*"] } } }');
  writeFileSync(join(folder, 'states.ts'), "export enum State { Open = 'Wanted' }");
  writeFileSync(join(folder, 'rules.ts'), 'export const most: number = 3, isPaid = (order: object) => true;');
  const code = `import { State } from '@/states';
    import { isPaid, most } from './rules.js';
    const _own = { least: 1 };
    export const order = { initial: State.Open, states: { [State.Open]: { on: {
      GO: { target: 'Done', guard: ({ context }: any) => isPaid(context) && most > _own.least } } }, Done: {} } };`;
  const { stdout, stderr } = await figure('order.ts', code, '--format', 'mermaid');
  expect(stderr).toBe('');
  expect(stdout).toMatch(/Wanted[^]*;isPaid\(context\) .* most #62; #95;own\.least/);
});

const standard = `function named(_: unknown, { name }: { name: string | symbol }): void { state = String(name); }
  class Order { @named accessor Wanted = 1; }`;
const legacy = `function named(_: object, name: string): void { state = name; }
  class Order { @named Wanted(): void {} }`;
const experimental = '{ "compilerOptions": { "experimentalDecorators": true } }';

test.each([
  ['standard', standard, { 'tsconfig.json': '{}' }],
  ['legacy', legacy, { 'tsconfig.json': experimental }],
  ['inherited', legacy, { 'tsconfig.json': '{ "extends": "./base.json" }', 'base.json': experimental }],
  ['referenced', legacy, { 'tsconfig.json': '{ "references": [{ "path": "./app.json" }] }', 'app.json': experimental }],
])('decorators run as the project’s settings say: %s', { timeout: 60_000 }, async (name, classes, files) => {
  mkdirSync(join(folder, name));
  symlinkSync(resolve('node_modules'), join(folder, name, 'node_modules'), 'junction');
  for (const [file, text] of Object.entries(files)) writeFileSync(join(folder, name, file), text);
  const code = `let state = 'Other';\n${classes}\nexport const order = { initial: state, states: { [state]: {} } };`;
  const { stdout, stderr } = await figure(`${name}/order.ts`, code, '--format', 'mermaid');
  expect([stderr, stdout]).toEqual(['', expect.stringContaining('"Wanted"')]);
});

test('a name stays text in a page', async () => {
  const { stdout } = await figure('<i>.json', config('<i>'), '--format', 'html');
  expect(stdout).toMatch(/^<!doctype html>.*<svg .*;i&[^<]*<\/text>/s);
  expect(stdout).not.toContain('<i>');
});

test('--out does not overwrite the machine', async () => {
  const { stderr } = await figure('kept.json', wanted, '--format', 'svg', '--out', join(folder, 'kept.json'));
  expect(stderr).toContain('would overwrite an input');
});

test('XState 4’s keys are drawn in a config, and reported in a machine that ignores them', async () => {
  const old = JSON.stringify({ initial: 'a', states: { a: { on: { GO: { in: '#hasBadge' } } } } });
  const xstate = JSON.stringify(createRequire(import.meta.url).resolve('xstate'));
  const plain = await figure('old.json', old, '--format', 'mermaid');
  const made = await figure('old.cjs', `exports.a = require(${xstate}).createMachine(${old});`, '--format', 'mermaid');
  expect(plain).toMatchObject({ exit: 0, stdout: expect.stringContaining('hasBadge') });
  expect(made).toMatchObject({ exit: 0, stderr: expect.stringMatching(/warning: .*"in".* ignore/) });
});

test.each([
  ['env.mjs', '\nconst url = import.meta.env.VITE_URL;', /env\.mjs:2\. .*no import\.meta\.env; use it/],
  ['alias.mjs', 'const env = import.meta.env;\nenv.URL;', /alias\.mjs:2\. .*import\.meta\.env/],
  ['app.mjs', 'import "./my (own) store.cjs";', /my \(own\) store\.cjs:3\. .*no document; use it/],
  ['bug.mjs', 'null.length;', /bug\.mjs:1\n$/],
])('%s is refused with the line that failed, and advice if it needs a browser', async (name, code, message) => {
  writeFileSync(join(folder, 'my (own) store.cjs'), '\n\nexports.user = document.cookie;');
  expect(await figure(name, code)).toMatchObject({ exit: 2, stderr: expect.stringMatching(message) });
});
