import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { marked } from 'marked';
import { expect, test } from 'vitest';
import { downloadLimits } from './download-limits.ts';

// npm 10 runs `prepare` despite --ignore-scripts, unless it has no shell to run it in.
const pack = ['pack', '--dry-run', '--json', '--ignore-scripts', '--script-shell', 'true'];
const [{ files, size }] = JSON.parse(execFileSync('npm', pack, { encoding: 'utf8' })) as [
  { files: { path: string }[]; size: number },
];
const shipped = files.map(({ path }) => path);
const isShipped = (path: string) => shipped.some((file) => file === path || file.startsWith(posix.join(path, '/')));

test('the tarball is within its limit', () => {
  expect(size, '`npm pack --dry-run` lists the files').toBeLessThanOrEqual(downloadLimits.tarball);
});

/** A page's relative links, and the anchors that GitHub gives its headings. */
function parsePage(page: string) {
  const links: string[] = [];
  const anchors: string[] = [];
  void marked.walkTokens(marked.lexer(readFileSync(page, 'utf8')), (token) => {
    const { type, href, text } = token as { type: string; href: string; text: string };
    if ((type === 'link' || type === 'image') && !URL.canParse(href)) links.push(href);
    if (type === 'heading')
      anchors.push(
        text
          .toLowerCase()
          .replace(/[^\w -]/g, '')
          .replaceAll(' ', '-'),
      );
  });
  return { links, anchors };
}

const pages = shipped.filter((file) => file.endsWith('.md') && !/^(dist|lessons)\//.test(file));

test.each(pages)('%s refers only to what the package has', (page) => {
  const broken = parsePage(page).links.filter((link) => {
    const [path, anchor] = link.split('#');
    const target = path ? posix.join(posix.dirname(page), path) : page;
    return !isShipped(target) || (anchor !== undefined && !parsePage(target).anchors.includes(anchor));
  });
  const named = readFileSync(page, 'utf8').match(/(?<=node_modules\/zootrope\/)[\w./-]*\w/g) ?? [];
  expect([...broken, ...named.filter((path) => !isShipped(path))]).toEqual([]);
});
