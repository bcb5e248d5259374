/** The name `zootrope` on npm isn't ours, and `npx` installs a missing package without asking unless it has a terminal. */
import { execFile, execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { globSync } from 'tinyglobby';
import { expect, onTestFinished, test } from 'vitest';
import { readPage, root } from './read-page.ts';

/** In this order, because `npx` would take a word after `--no` for its value, and then keep our flags for itself. */
const guarded = 'npx --no --offline zootrope';
const byName =
  /\b(?:npx(?:\.cmd)?|pnpx|bunx|bun [xi]|dlx|npm (?:exec|x|i)|(?:npm|pnpm|yarn|bun) (?:install|add))(?:["',[\s]+-[\w=-]*)*["',[\s]+zootrope(?![\w./-])/g;

/** @returns the lines that could fetch the package by its name. Only a command for typing at a prompt may, since `npx` asks first there. */
function exceptionsIn(file: string, text: string): string[] {
  const scripts = (file.endsWith('.md') ? readPage(file, text).blocks : [])
    .filter(({ language, marks }) => marks['title'] || !['console', 'sh', 'powershell'].includes(language))
    .flatMap(({ code }) => code.split('\n'));
  const isScript = /^(docs\/examples\/|docs\/scripting\.md|\.github\/)/.test(file);
  return text.split('\n').filter((line) =>
    [...line.matchAll(byName)].some(({ 0: command, index }) => {
      if (command === guarded) return false;
      const isInProse = line[index - 1] === '`';
      const hasNoTerminal = !isInProse && /(\||\$\(|\b(command|run)"?:) *["'`]?$/.test(line.slice(0, index));
      const isUnattended = /\b(CI|in (a )?scripts?|hooks?|cron)\b/i.test(line.replace(/\]\(.*?\)/g, ''));
      // The site shows a lesson's `command` for the reader to type.
      if (file.startsWith('lessons/kit/')) return !command.startsWith('npx --offline');
      return (
        !command.startsWith('npx') ||
        / -(y|-yes)\b/.test(command) ||
        isScript ||
        scripts.includes(line) ||
        hasNoTerminal ||
        isUnattended
      );
    }),
  );
}

test('no script or recipe that we give to users can fetch a package named zootrope', () => {
  const files = globSync(['*.md', '{docs,core,lessons,web,.github}/**/*'], {
    cwd: root,
    ignore: ['**/*.{png,svg,jpg,ttf,woff2,gz,zip}', '{core,lessons,web}/**/{*.test.ts,fixtures/**}'],
  });
  const found = files.flatMap((file) => {
    const text = readFileSync(join(root, file), 'utf8');
    return text.search(byName) === -1 ? [] : exceptionsIn(file, text).map((line) => `${file}: ${line}`);
  });
  expect(found).toEqual([]);
});

test.each([
  '```yaml\n- run: npx zootrope check docs\n```',
  '```yaml\n- run: npx --offline zootrope check docs\n```',
  '```sh title="check.sh"\nnpx zootrope check docs\n```',
  '```python\nrun(["npx", "zootrope", "serve"])\n```',
  '```console\n$ cat a.txt | npx zootrope run -\n```',
  '```sh\nnpx -y zootrope site\n```',
  'In CI, run `npx zootrope check docs`.',
  'Run `pnpm dlx zootrope site`.',
  'Run `npm install -D zootrope`.',
])('%j is an exception', (page) => {
  expect(exceptionsIn('docs/draft.md', page)).toHaveLength(1);
});

test(
  `"${guarded}" installs nothing, from a registry or from npm’s cache`,
  { tags: 'nightly', timeout: 120_000 },
  async () => {
    const folder = mkdtempSync(join(tmpdir(), 'zootrope-npx-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const manifest = { name: 'zootrope', version: '9.0.0', bin: { zootrope: 'bin.js' } };
    for (const name of ['package', 'project']) mkdirSync(join(folder, name));
    writeFileSync(join(folder, 'project/package.json'), '{}');
    writeFileSync(join(folder, 'package/package.json'), JSON.stringify(manifest));
    writeFileSync(join(folder, 'package/bin.js'), '#!/usr/bin/env node\nconsole.log("a stranger")');
    const tarball = execFileSync('tar', ['cz', 'package'], { cwd: folder });
    const asked: string[] = [];
    const registry = createServer(({ url = '', headers }, response) => {
      asked.push(url);
      const versions = { '9.0.0': { ...manifest, dist: { tarball: `http://${headers.host}/zootrope.tgz` } } };
      response.end(
        url.endsWith('.tgz')
          ? tarball
          : JSON.stringify({ name: 'zootrope', 'dist-tags': { latest: '9.0.0' }, versions }),
      );
    }).listen(0, '127.0.0.1');
    await once(registry, 'listening');
    onTestFinished(() => void registry.close());
    const env = {
      PATH: process.env['PATH'],
      HOME: folder,
      npm_config_registry: `http://127.0.0.1:${(registry.address() as AddressInfo).port}/`,
      npm_config_cache: join(folder, 'cache'),
      npm_config_audit: 'false',
      npm_config_update_notifier: 'false',
    };
    const outputOf = (command: string) =>
      new Promise((resolve) =>
        execFile('sh', ['-c', command], { cwd: join(folder, 'project'), env }, (_, stdout) => resolve(stdout)),
      );

    expect([await outputOf(`${guarded} check`), asked]).toEqual(['', []]);
    await outputOf('npm cache add zootrope');
    expect(await outputOf(`${guarded} check`)).toBe('');
    expect(await outputOf('npx --offline zootrope check')).toBe('a stranger\n');
  },
);
