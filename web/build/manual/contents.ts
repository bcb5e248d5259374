import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import type { MarkedToken } from 'marked';
import { globSync } from 'tinyglobby';
import { allTokens, plainText, tokensOf } from './tokens.ts';

export interface ManualPage {
  /** The Markdown file, from the root of the repository. */
  file: string;
  /** The HTML file's name, without `.html`. */
  name: string;
  href: string;
  markdown: string;
  title: string;
  /** Its first paragraph, as plain text. */
  lead: string;
}

export interface Part {
  /** Its heading in the table of contents. The pages before the first heading have none. */
  title?: string;
  /** A label is what the table of contents and the sidebar call the page. */
  items: { page: ManualPage; label: string }[];
}

const contentsFile = 'docs/README.md';

/** @returns the manual's Markdown files, from the root of the repository. */
export function manualFiles(root: string): string[] {
  const docs = globSync('docs/**/*.md', { cwd: root, ignore: 'docs/examples' }).sort();
  return ['README.md', ...docs, 'CONTRIBUTING.md', 'CHANGELOG.md'];
}

/** @returns the site's name for a file: `docs/test/replicas.md` is `manual-test-replicas.md`. */
export const flatName = (file: string): string =>
  `manual-${file.replace(/^docs\//, '').replaceAll('/', '-')}`.toLowerCase();

function pageName(file: string): string {
  if (file === 'README.md') return 'manual';
  return file === contentsFile ? 'manual-contents' : flatName(file).replace(/\.md$/, '');
}

/** @param root the repository. */
export function manualPages(root: string): ManualPage[] {
  return manualFiles(root).map((file) => {
    const markdown = readFileSync(join(root, file), 'utf8');
    const first = (type: string): string | undefined => {
      const token = tokensOf(markdown).find((token) => token.type === type);
      return token && plainText(token);
    };
    const name = pageName(file);
    const title = file === 'README.md' ? 'What Zootrope is' : (first('heading') ?? file);
    return { file, name, href: `./${name}.html`, markdown, title, lead: first('paragraph') ?? '' };
  });
}

/** @returns the file that a relative link in `file` leads to, and its hash. */
export function linkTarget(file: string, href: string): { path: string; hash: string } {
  const [, relative = '', hash = ''] = /^([^#]*)(.*)$/.exec(href) ?? [];
  return { path: posix.join(posix.dirname(file), relative).replace(/\/$/, ''), hash };
}

/** @returns the pages in the order of the table of contents, which has a heading for each part and a link to each page. */
export function partsOf(pages: readonly ManualPage[]): Part[] {
  const unplaced = new Map(pages.map((page) => [page.file, page]));

  function place(file: string, label?: string): Part['items'] {
    const page = unplaced.get(file);
    unplaced.delete(file);
    return page ? [{ page, label: label ?? page.title }] : [];
  }

  const contents = unplaced.get(contentsFile)?.markdown ?? '';
  const parts: Part[] = [{ items: [...place('README.md'), ...place(contentsFile, 'Contents')] }];
  for (const token of tokensOf(contents) as MarkedToken[]) {
    if (token.type === 'heading' && token.depth === 2) parts.push({ title: plainText(token), items: [] });
    const links = token.type === 'list' ? allTokens([token]).filter((inner) => inner.type === 'link') : [];
    for (const link of links)
      parts.at(-1)!.items.push(...place(linkTarget(contentsFile, link.href).path, plainText(link)));
  }
  return parts.filter(({ items }) => items.length > 0);
}
