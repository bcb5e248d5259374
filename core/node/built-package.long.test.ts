/** The built package, as a user's process sees it. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const node = (...args: string[]) => execFileSync(process.execPath, args, { encoding: 'utf8' }).trim();
const program = (code: string) => node('--input-type=module', '--eval', code);

test('--version agrees with the changelog’s newest section, and names the README’s tarball', () => {
  const [, newest] = /^## (\S+)/m.exec(readFileSync('CHANGELOG.md', 'utf8'))!;
  const version = node('dist/core/node/cli.js', '--version');
  expect(version.endsWith('-dev') ? 'Unreleased' : version).toBe(newest);
  expect(readFileSync('README.md', 'utf8')).toContain(`zootrope-${version}.tgz`);
});

test('a stack trace points at readable code', () => {
  const stack = program(`import { retry } from 'zootrope/machines';
    try { retry('no function'); } catch (error) { console.log(error.stack); }`);
  const [, url, line] = /(file:.*?):(\d+)/.exec(stack)!;
  expect(readFileSync(new URL(url!), 'utf8').split('\n')[Number(line) - 1]).toMatch(/^\s.*throw new \w*Error\(/);
});

test('a docs plugin leaves its host’s V8 flags alone', () => {
  const fence = '```zootrope\nweb calls payments 20 times a second\nkill payments for 20 s\nexpect a failed call\n```';
  // The tag is a hash of V8's version and flags.
  const isSame = program(`import { cachedDataVersionTag } from 'node:v8';
    import MarkdownIt from 'markdown-it';
    const before = cachedDataVersionTag();
    const { default: zootrope } = await import('zootrope/markdown-it');
    new MarkdownIt().use(zootrope).render(${JSON.stringify(fence)});
    console.log(cachedDataVersionTag() === before);`);
  expect(isSame).toBe('true');
});
