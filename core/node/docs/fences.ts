import { didYouMean } from '../../text/did-you-mean.ts';
import type { Block } from './block-scanner.ts';
import { holdsDesign, whySkipped, type SkipReason } from './code-fence.ts';
import { bodyOf, scanBlocks, scanStandardBlocks, type PageSyntax } from './markdown.ts';
import { countLineBreaks } from '../../text/line-breaks.ts';

export type FenceKind = 'text' | 'design';

/** @param info what follows a fence's opening mark. @returns undefined for a fence that isn't ours. */
export function fenceKind(info: string, content: string): FenceKind | undefined {
  if (wordsOf(info)[0] === 'zootrope') return 'text';
  return isCodeFence(info) && holdsDesign(content, isTyped(info)) ? 'design' : undefined;
}

/** Whether the fence is named `js zootrope` or `ts zootrope`, whatever it holds. */
export function isCodeFence(info: string): boolean {
  const [language = '', name] = wordsOf(info);
  return /^(js|javascript|ts|typescript)$/i.test(language) && name === 'zootrope';
}

/** A quoted title counts as one word. */
const wordsOf = (info: string): string[] =>
  info
    .replace(/"[^"]*"|'[^']*'/g, '""')
    .trim()
    .split(/\s+/);

/** A `zootrope`, `js zootrope` or `ts zootrope` fence of a Markdown page. */
export interface Fence {
  /** Where its text begins in the page, from 1. */
  line: number;
  text: string;
  /** Its text is code, and not sentences. */
  isDesign?: boolean;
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
  kind: FenceKind | undefined;
  fence: Fence;
}

/** A .md file doesn't say which tool builds it. Our rules for MkDocs and MDX may add to markdown-it's fences, but never hide one. */
function allFences(page: string, syntax: PageSyntax): NamedFence[] {
  if (!/```|~~~/.test(page)) return [];
  const body = bodyOf(page);
  const standard: NamedFence[] = [];
  if (syntax !== 'mdx') scanStandardBlocks(body, (block) => standard.push(...ourFence(block)));
  const found: NamedFence[] = [];
  scanBlocks(body, syntax, (block) => found.push(...ourFence(block)));
  const added = found.filter((own) => !standard.some((other) => isSameFence(own, other)));
  return [...standard, ...added].sort((a, b) => a.fence.line - b.fence.line);
}

/** Two parsers may disagree on where a fence begins or ends. */
function isSameFence(a: NamedFence, b: NamedFence): boolean {
  return a.fence.line - 1 <= b.fence.lastLine && b.fence.line - 1 <= a.fence.lastLine && a.name === b.name;
}

const isScript = (info: string): boolean => /^\s*([cm]?[jt]sx?|(java|type)script)\b/i.test(info);
const isTyped = (info: string): boolean => /^\s*([cm]?tsx?|typescript)\b/i.test(info);

/** @returns the block, if it is a fence named `zootrope` or nearly so. */
function ourFence({ type, from, to, firstLine, info, content, markup }: Block): NamedFence[] {
  if (type !== 'fence') return [];
  const [language = '', ...others] = wordsOf(info);
  const name = isScript(language) ? (others.find((word) => word === 'zootrope') ?? others[0] ?? '') : language;
  if (name !== 'zootrope' && didYouMean(name, ['zootrope']) === undefined) return [];
  // Some tools take a file's name there, such as zootrope.js.
  const mayBeMeant = () => /^\w+$/.test(name) && holdsDesign(content, isTyped(info));
  if (isScript(language) && !isCodeFence(info) && !mayBeMeant()) return [];
  const kind = fenceKind(info, content);
  const fence: Fence = {
    line: from + 2,
    text: content.trimEnd(),
    lastLine: to,
    before: firstLine.split(markup, 1)[0]!,
  };
  if (kind === 'design') fence.isDesign = true;
  if (countLineBreaks(content) + 1 === to - from) fence.missingMark = markup;
  return [{ name, info, kind, fence }];
}

/** @returns the fences of a page that are named `zootrope`, except those in code samples and HTML comments. */
export function fencesIn(page: string, syntax: PageSyntax = 'markdown'): Fence[] {
  return scanFences(page, syntax).fences;
}

/** About an opening line that a build accepts in silence, although it doesn't do what its author meant. */
export interface FenceWarning {
  line: number;
  message: string;
}

/** A `js zootrope` or `ts zootrope` fence that holds no design. */
export interface SkippedFence extends Fence, SkipReason {}

export interface PageFences {
  fences: Fence[];
  skipped: SkippedFence[];
  warnings: FenceWarning[];
}

export function scanFences(page: string, syntax: PageSyntax): PageFences {
  const all = allFences(page, syntax);
  const isSkipped = ({ info, kind }: NamedFence): boolean => !kind && isCodeFence(info);
  return {
    fences: all.flatMap(({ kind, fence }) => (kind ? fence : [])),
    skipped: all.filter(isSkipped).map(({ fence }) => ({ ...fence, ...whySkipped(fence.text) })),
    warnings: warningsOf(all.filter((named) => !isSkipped(named))),
  };
}

function warningsOf(all: readonly NamedFence[]): FenceWarning[] {
  const warn = (message: string, fences: typeof all) => fences.map(({ fence }) => ({ line: fence.line - 1, message }));
  const misspelt = all.filter(({ kind }) => !kind);
  const withSettings = all.filter(({ info, kind }) => kind === 'text' && /\b(view|lesson|machine) ?[=:]/.test(info));
  return [
    ...warn(
      'This fence is not drawn; did you mean "zootrope"?',
      misspelt.filter(({ info }) => !isScript(info)),
    ),
    ...misspelt
      .filter(({ info }) => isScript(info))
      .flatMap((named) =>
        warn(`This fence is not drawn; did you mean "${isTyped(named.info) ? 'ts' : 'js'} zootrope"?`, [named]),
      ),
    ...warn('Settings on this line are ignored; put them inside the fence, as in "view: stage".', withSettings),
  ];
}
