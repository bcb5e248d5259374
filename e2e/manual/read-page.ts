/** Parses a page of the manual. core/RECIPES.md explains the words after a fence's language. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Marked, type MarkedToken } from 'marked';
import { globSync } from 'tinyglobby';
import { manualFiles } from '../../web/build/manual/contents.ts';
import { headingIds } from '../../web/build/manual/tokens.ts';

export const root = join(import.meta.dirname, '../..');

export interface Block {
  line: number;
  language: string;
  /** The other words of its info string: `title="job.js"` is `{ title: 'job.js' }`, and `setup` is `{ setup: '' }`. */
  marks: Record<string, string | undefined>;
  code: string;
}

export interface Section {
  depth: number;
  /** As written, with its backticks. */
  heading: string;
  blocks: Block[];
}

export interface Page {
  /** From `folder`. */
  file: string;
  /** The root of the repository, or of an unpacked copy of a release's manual. */
  folder: string;
  markdown: string;
  sections: Section[];
  blocks: Block[];
  links: string[];
  images: string[];
  /** The text of each HTML comment. */
  comments: string[];
  /** Those of its headings, as GitHub makes them. */
  anchors: string[];
}

/** The manual, and the contributors' pages beside the code. */
export const pageFiles = (): string[] => [
  ...manualFiles(root),
  ...globSync('{core,e2e,lessons}/[A-Z]*.md', { cwd: root }),
];

export function readPage(file: string, markdown = readFileSync(join(root, file), 'utf8')): Page {
  const sections: Section[] = [{ depth: 0, heading: '', blocks: [] }];
  const anchors = [...headingIds(markdown).values()];
  const page: Page = {
    file,
    folder: root,
    markdown,
    sections,
    blocks: [],
    links: [],
    images: [],
    comments: [],
    anchors,
  };
  const lines = markdown.split('\n');
  let lastFenceLine = 0;
  const marked = new Marked();
  void marked.walkTokens(marked.lexer(markdown), (anyToken) => {
    const token = anyToken as MarkedToken;
    if (token.type === 'link') page.links.push(token.href);
    if (token.type === 'image') page.images.push(token.href);
    if (token.type === 'html')
      page.comments.push(...Array.from(token.text.matchAll(/<!--(.*?)-->/gs), ([, text]) => text!.trim()));
    if (token.type === 'heading') sections.push({ depth: token.depth, heading: token.text, blocks: [] });
    if (token.type === 'code') {
      const [opening = '', ...rest] = token.raw.trim().split('\n');
      const line = lines.findIndex((text, at) => at >= lastFenceLine && text.endsWith(opening)) + 1;
      lastFenceLine = line + rest.length;
      const block = { line, ...readInfo(token.lang ?? ''), code: token.text };
      page.blocks.push(block);
      sections.at(-1)!.blocks.push(block);
    }
  });
  return page;
}

/** @returns the code of a block, after that of its setup if it is marked `continued`. */
export function wholeCode(page: Page, block: Block): string {
  if (!('continued' in block.marks)) return block.code;
  const setup = page.blocks.findLast(({ line, marks }) => line < block.line && 'setup' in marks);
  if (!setup) throw new Error('it is marked "continued", but no block above it is marked "setup"');
  return `${setup.code}\n${block.code}`;
}

function readInfo(info: string): Pick<Block, 'language' | 'marks'> {
  const [first, ...others] = info.matchAll(/([\w-]+)(?:=(?:"([^"]*)"|(\S+)))?/g);
  const marks = others.map(([, name, quoted, bare]) => [name!, quoted ?? bare ?? ''] as const);
  return { language: first?.[1] ?? '', marks: Object.fromEntries(marks) };
}
