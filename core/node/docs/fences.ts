import type { Token } from 'markdown-it';
import { didYouMean } from '../../text/did-you-mean.ts';
import { parseMarkdown, standardBlocks, type PageSyntax } from './markdown.ts';

/** The sentences between ```` ```zootrope ```` and ```` ``` ```` of a Markdown page. */
export interface Fence {
  /** Where its text begins in the page, from 1. */
  line: number;
  text: string;
  /** The line that closes it, or else its last. */
  lastLine: number;
  /** The text before its opening mark: the list or quotation that it is in. */
  before: string;
  /** The mark that would close it, if it just ends with its page, list or quotation. */
  missingMark?: string;
}

interface NamedFence {
  name: string;
  info: string;
  fence: Fence;
}

/** A .md file doesn't say which tool builds it. Our rules for MkDocs and MDX may add to markdown-it's fences, but never hide one. */
function allFences(page: string, syntax: PageSyntax): NamedFence[] {
  if (!/```|~~~/.test(page)) return [];
  const { lines, blocks } = parseMarkdown(page, syntax);
  const standard = syntax === 'mdx' ? [] : namedFences(standardBlocks(page), lines);
  const added = namedFences(blocks, lines).filter((own) => !standard.some((other) => isSameFence(own, other)));
  return [...standard, ...added].sort((a, b) => a.fence.line - b.fence.line);
}

/** Two parsers may disagree on where a fence begins or ends. */
function isSameFence(a: NamedFence, b: NamedFence): boolean {
  return a.fence.line - 1 <= b.fence.lastLine && b.fence.line - 1 <= a.fence.lastLine && a.name === b.name;
}

function namedFences(blocks: readonly Token[], lines: readonly string[]): NamedFence[] {
  return blocks.flatMap(({ type, map, info, content, markup }) => {
    if (type !== 'fence') return [];
    const [from, to] = map!;
    const fence: Fence = {
      line: from + 2,
      text: content.trimEnd(),
      lastLine: to,
      before: lines[from]!.split(markup)[0]!,
    };
    if (content.split('\n').length === to - from) fence.missingMark = markup;
    return { name: info.trim().split(/\s/)[0]!, info, fence };
  });
}

/** @returns the fences of a page that are named `zootrope`, except those in code samples and HTML comments. */
export function fencesIn(page: string, syntax: PageSyntax = 'markdown'): Fence[] {
  return allFences(page, syntax).flatMap(({ name, fence }) => (name === 'zootrope' ? fence : []));
}

/** Opening lines that a build accepts in silence, although they don't do what their author meant. */
export function fenceWarnings(page: string, syntax: PageSyntax = 'markdown'): { line: number; message: string }[] {
  const all = allFences(page, syntax);
  const warn = (message: string, fences: typeof all) => fences.map(({ fence }) => ({ line: fence.line - 1, message }));
  const misspelt = all.filter(({ name }) => name !== 'zootrope' && didYouMean(name, ['zootrope']) !== undefined);
  const withSettings = all.filter(
    ({ name, info }) => name === 'zootrope' && /\b(view|lesson|machine) ?[=:]/.test(info),
  );
  return [
    ...warn('This fence is not drawn; did you mean "zootrope"?', misspelt),
    ...warn('Settings on this line are ignored; put them inside the fence, as in "view: stage".', withSettings),
  ];
}
