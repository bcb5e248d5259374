import { namesDesignFile } from '../../embedding/fence/design-spec.ts';
import { didYouMean } from '../../text/did-you-mean.ts';
import type { Gap } from '../../text/verdict.ts';
import type { Block } from './block-scanner.ts';
import { holdsDesign, holdsSentences } from './code-fence.ts';
import { bodyOf, scanBlocks, scanStandardBlocks, withoutMdxWrappers, type PageSyntax } from './markdown.ts';
import { readOpeningLine, type OpeningLine } from './opening-line.ts';
import { countLineBreaks } from '../../text/line-breaks.ts';

export type FenceKind = 'text' | 'design';

/** @param info what follows a fence's opening mark. @returns undefined for a fence that isn't ours. */
export function fenceKind(info: string, content: string): FenceKind | undefined {
  const line = readOpeningLine(info);
  if (line.language === 'zootrope') return namesDesignFile(content) ? 'design' : 'text';
  return isCodeFence(line) && (namesDesignFile(content) || holdsDesign(content)) ? 'design' : undefined;
}

/** Whether the fence is named `js zootrope` or `ts zootrope`, whatever it holds. */
const isCodeFence = ({ language, words }: OpeningLine): boolean =>
  /^(js|javascript|ts|typescript)$/.test(language) && words.includes('zootrope');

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
  name: string | undefined;
  kind: FenceKind | undefined;
  flaw: FenceFlaw | undefined;
  fence: Fence;
}

/** A .md file doesn't say which tool builds it. Our rules for MkDocs and MDX may add to markdown-it's fences, but never hide one. */
function allFences(page: string, syntax: PageSyntax): NamedFence[] {
  if (!/```|~~~/.test(page)) return [];
  const body = bodyOf(page);
  const standard: NamedFence[] = [];
  if (syntax !== 'mdx') scanStandardBlocks(body, (block) => standard.push(...ourFence(block)));
  const found: NamedFence[] = [];
  scanBlocks(withoutMdxWrappers(body), syntax, (block) => found.push(...ourFence(block)));
  const added = found.filter((own) => !standard.some((other) => isSameFence(own, other)));
  return [...standard, ...added].sort((a, b) => a.fence.line - b.fence.line);
}

/** Two parsers may disagree on where a fence begins or ends. */
function isSameFence(a: NamedFence, b: NamedFence): boolean {
  return a.fence.line - 1 <= b.fence.lastLine && b.fence.line - 1 <= a.fence.lastLine && a.name === b.name;
}

const isScript = ({ language }: OpeningLine): boolean => /^([cm]?[jt]sx?|(java|type)script)$/.test(language);
const isTyped = ({ language }: OpeningLine): boolean => /^([cm]?tsx?|typescript)$/.test(language);

const isNearOurName = (word: string): boolean => didYouMean(word, ['zootrope']) !== undefined;

/** The word that is `zootrope`, or was meant to be. Some tools take a file's name after the language, such as zootrope.js. */
function nameIn({ language, words }: OpeningLine): string | undefined {
  if (isNearOurName(language) || language.includes('zootrope')) return language;
  return words.find((word) => /^\w+$/.test(word) && isNearOurName(word));
}

/** Whether a fence with this opening line is ours or nearly so, if it holds a figure. */
export const namesZootrope = (info: string): boolean => nameIn(readOpeningLine(info)) !== undefined;

/** An opening line that doesn't do what its author may have meant, or a damaged text. */
export interface FenceFlaw extends Gap {
  /** Whether a figure goes unchecked because of it. Otherwise the fence holds ordinary code, and only gets a warning. */
  hidesFigure: boolean;
}

/** `caption` is left out, because some site generators read an attribute of that name themselves. */
const settingName = /(?<![\w-])(view|machine|at|seed|lesson|variant|knobs|beat|do|names|design|case) ?[=:]/;

/** A decoder leaves this sign for every byte that it can't read, so different names may have become equal. */
export function lostLetter(text: string): Gap | undefined {
  if (!text.includes('\uFFFD')) return undefined;
  const advice = 'Save its file as UTF-8, and type the letter again.';
  return { code: 'lost-letter', says: 'This figure has lost a letter, which shows as “\uFFFD”.', advice };
}

export function fenceFlaw(info: string, content: string, kind: FenceKind | undefined): FenceFlaw | undefined {
  const flaw = (says: string, advice: string, hidesFigure = true): FenceFlaw => ({
    code: 'misspelt',
    says,
    advice,
    hidesFigure,
  });
  const lost = kind && lostLetter(content);
  if (lost) return { ...lost, hidesFigure: true };
  const line = readOpeningLine(info);
  if (line.language === 'zootrope' && settingName.test(line.unquoted))
    return flaw('Settings on this line are ignored.', 'Put them inside the fence, as in "view: stage".');
  if (kind || nameIn(line) === undefined) return undefined;
  const notDrawn = 'This fence is not drawn.';
  if (holdsSentences(content) || namesDesignFile(content))
    return flaw(
      isScript(line) && !namesDesignFile(content) ? 'This fence holds sentences, not code.' : notDrawn,
      'Name it "zootrope" to have it checked.',
    );
  if (holdsDesign(content))
    return flaw(notDrawn, `Name it "${isTyped(line) ? 'ts' : 'js'} zootrope" to have it checked.`);
  if (isCodeFence(line))
    return flaw(
      'This fence is skipped, because it holds no design.',
      'If "zootrope" is its title, write title="zootrope".',
      false,
    );
  return isNearOurName(line.language) ? flaw(notDrawn, 'Did you mean "zootrope"?', false) : undefined;
}

/** @returns the block, if it is a fence named `zootrope` or nearly so. */
function ourFence({ type, from, to, firstLine, info, content, markup }: Block): NamedFence[] {
  if (type !== 'fence') return [];
  const kind = fenceKind(info, content);
  const flaw = fenceFlaw(info, content, kind);
  if (!kind && !flaw) return [];
  const fence: Fence = {
    line: from + 2,
    text: content.trimEnd(),
    lastLine: to,
    before: firstLine.split(markup, 1)[0]!,
  };
  if (kind === 'design') fence.isDesign = true;
  if (countLineBreaks(content) + 1 === to - from) fence.missingMark = markup;
  return [{ name: nameIn(readOpeningLine(info)), kind, flaw, fence }];
}

/** @returns the fences of a page that are named `zootrope`, except those in code samples and HTML comments. */
export function fencesIn(page: string, syntax: PageSyntax = 'markdown'): Fence[] {
  return scanFences(page, syntax).fences;
}

export interface FlawedFence extends Fence {
  flaw: FenceFlaw;
}

export interface PageFences {
  fences: Fence[];
  /** One whose opening line has settings is among `fences` too. */
  flawed: FlawedFence[];
}

export function scanFences(page: string, syntax: PageSyntax): PageFences {
  const all = allFences(page, syntax);
  return {
    fences: all.flatMap(({ kind, fence }) => (kind ? fence : [])),
    flawed: all.flatMap(({ flaw, fence }) => (flaw ? { ...fence, flaw } : [])),
  };
}
