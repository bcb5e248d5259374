import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { buildCore } from './build-core.js';

const repository = import.meta.dirname;
/** A checkout with this repository's settings and a few small modules. */
const root = mkdtempSync(join(tmpdir(), 'zootrope-build-'));
const has = (file: string) => existsSync(join(root, file));
const command = () => execFileSync(process.execPath, ['dist/core/node/cli.js'], { cwd: root, encoding: 'utf8' });

function write(file: string, text: string): void {
  mkdirSync(dirname(join(root, file)), { recursive: true });
  writeFileSync(join(root, file), text);
}

beforeAll(async () => {
  for (const file of ['package-lock.json', 'tsconfig.json', 'tsconfig.build.json', 'build-core.js'])
    cpSync(join(repository, file), join(root, file));
  symlinkSync(join(repository, 'node_modules'), join(root, 'node_modules'), 'junction');
  const client = { types: './dist/core/node/client.d.ts', default: './dist/core/node/client.js' };
  const bin = { zootrope: 'dist/core/node/cli.js' };
  write('package.json', JSON.stringify({ type: 'module', bin, exports: { './client': client } }));
  write('core/node/cli.ts', `console.log((await import('../../lessons/title.ts')).title);`);
  write('core/node/client.ts', `export { Refused } from './refused.ts';`);
  write('core/node/own-machine/module-process.ts', 'process.exit();');
  write('core/node/own-machine/json-thread.ts', 'process.exit();');
  write('core/node/design/design-thread.ts', 'process.exit();');
  write('core/node/docs/mkdocs-process.ts', 'process.exit();');
  write('core/node/docs/docusaurus/loader.ts', 'export default () => "";');
  write('core/guest/main.ts', 'export const load = () => {};');
  write('core/guest/design/main.ts', 'export const load = () => {};');
  write('core/embedding/stepper/main.ts', 'document.title = "stepper";');
  write('core/node/refused.ts', 'export class Refused extends Error {}');
  write('lessons/title.ts', `export const title = 'first';`);
  await buildCore(root);
});
afterAll(() => rmSync(root, { recursive: true }));

test('every module is emitted, with declarations only for what an entry point’s types import', () => {
  const files = ['lessons/title.js', 'core/node/refused.d.ts', 'lessons/title.d.ts', 'core/node/cli.d.ts'];
  expect(files.filter((file) => has(`dist/${file}`))).toEqual(['lessons/title.js', 'core/node/refused.d.ts']);
});

test('a story, a test, a fixture or a file saved unchanged builds nothing', async () => {
  write('lessons/story.md', 'Words.');
  write('lessons/title.test.ts', '');
  write('lessons/kit/fixtures/run.json', '{}');
  write('core/node/refused.ts', 'export class Refused extends Error {}');
  expect(await buildCore(root)).toBe(false);
});

test('a changed source reaches the command, which needs none of the single modules', async () => {
  write('lessons/title.ts', `export const title = 'second';`);
  await buildCore(root);
  rmSync(join(root, 'dist/lessons/title.js'));
  expect(command()).toBe('second\n');
});

test('an entry point has the stepper as a string, and reads no file for it', async () => {
  write('core/node/docs/stepper-script.ts', `export const stepperScript = 'read from a file';`);
  write('core/node/cli.ts', `console.log((await import('./docs/stepper-script.ts')).stepperScript);`);
  await buildCore(root);
  expect(command()).toMatch(/^;.*document\.title=/);
});

test('a missing output is built again, and a stray one is removed', async () => {
  rmSync(join(root, 'dist/core/node/client.js'));
  write('dist/lessons/deleted.js', '');
  await buildCore(root);
  expect([has('dist/core/node/client.js'), has('dist/lessons/deleted.js')]).toEqual([true, false]);
});

test('a build that failed is not taken for finished', async () => {
  write('core/node/client.ts', `export { Refused } from './missing.ts';`);
  await expect(buildCore(root)).rejects.toThrow('missing');
  await expect(buildCore(root)).rejects.toThrow('missing');
});
