import { readFileSync, statSync } from 'node:fs';
import { posix } from 'node:path';
import { marked } from 'marked';
import { publint } from 'publint';
import { formatMessage } from 'publint/utils';
import { expect, inject, test } from 'vitest';
import { headingIds } from '../../web/build/manual/tokens.ts';
import { downloadLimits } from './download-limits.ts';
import { packedPackage } from './packed-package.ts';

const { tarball, files: shipped } = packedPackage(inject('extraCaCerts'));
const isShipped = (path: string) => shipped.some((file) => file === path || file.startsWith(posix.join(path, '/')));

test('the tarball is within its limit', () => {
  expect(statSync(tarball).size, `"tar -tvf ${tarball}" lists the files`).toBeLessThanOrEqual(downloadLimits.tarball);
});

test('publint finds no fault in the tarball', async () => {
  const pack = { tarball: new Uint8Array(readFileSync(tarball)).buffer };
  const { messages, pkg } = await publint({ pack, strict: true, level: 'error' });
  expect(messages.map((message) => formatMessage(message, pkg))).toEqual([]);
});

function relativeLinksIn(page: string): string[] {
  const links: string[] = [];
  void marked.walkTokens(marked.lexer(readFileSync(page, 'utf8')), (token) => {
    const { type, href } = token as { type: string; href: string };
    if ((type === 'link' || type === 'image') && !URL.canParse(href)) links.push(href);
  });
  return links;
}

const anchorsIn = (page: string): string[] => [...headingIds(readFileSync(page, 'utf8')).values()];

const pages = shipped.filter((file) => file.endsWith('.md') && !/^(dist|lessons)\//.test(file));

test.each(pages)('%s refers only to what the package has', (page) => {
  const broken = relativeLinksIn(page).filter((link) => {
    const [path, anchor] = link.split('#');
    const target = path ? posix.join(posix.dirname(page), path) : page;
    return !isShipped(target) || (anchor !== undefined && !anchorsIn(target).includes(anchor));
  });
  const named = readFileSync(page, 'utf8').match(/(?<=node_modules\/zootrope\/)[\w./-]*\w/g) ?? [];
  expect([...broken, ...named.filter((path) => !isShipped(path))]).toEqual([]);
});
