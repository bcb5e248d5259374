/** The lines of a page and of the files that it includes, each with the place where it is written. */
import { existsSync, realpathSync, statSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { UsageError } from '../../../text/usage-error.ts';
import { isInProject } from '../../own-machine/project-file.ts';
import { fileBytes, fileText } from '../../wire/file-lines.ts';
import { scanBlocks, bodyOf, syntaxOf } from '../markdown.ts';
import type { TextLocation } from '../report.ts';
import { largestPageMb } from '../text-file.ts';
import { countLineBreaks } from '../../../text/line-breaks.ts';

export interface Origin {
  file: string;
  /** From 1. */
  line: number;
}

export interface SourceLine extends Origin {
  text: string;
  /** Why the include on this line could not be followed. */
  problem?: string;
}

export const linesOf = (file: string, text: string): SourceLine[] =>
  text.split(/\r\n?|\n/).map((line, at) => ({ file, line: at + 1, text: line }));

export const textOf = (lines: readonly SourceLine[]): string => lines.map(({ text }) => text).join('\n');

export const readPage = (file: string): string => fileText(file, fileBytes(file, largestPageMb));

export const isFile = (path: string): boolean => existsSync(path) && statSync(path).isFile();

/** @returns a file's folder and all those above it, the nearest first. */
export function foldersAbove(file: string): string[] {
  const folder = dirname(resolve(file));
  return folder === dirname(folder) ? [folder] : [folder, ...foldersAbove(folder)];
}

function isBelow(folder: string, path: string): boolean {
  const way = relative(folder, path);
  return way.split(sep)[0] !== '..' && !isAbsolute(way);
}

/** @returns the path as messages give it. */
export const shownPath = (path: string): string => (isBelow('', path) ? relative('', path) : resolve(path));

/**
 * A page may come from someone else, and our messages quote its lines, so it can't include any file of the computer. The docs
 * are often a package of their own that includes files from the repository around it.
 */
function mayInclude(page: string, file: string): boolean {
  const roots = foldersAbove(page).filter(
    (folder) => existsSync(join(folder, '.git')) || (folder === process.cwd() && folder !== dirname(folder)),
  );
  const real = existsSync(file) ? realpathSync(file) : file;
  return isInProject(page, file) || roots.some((root) => isBelow(realpathSync(root), real));
}

/**
 * @param name as the page has it. @param candidates where the tool would look for it, in order.
 * @throws {UsageError} if none is a file that the page may include.
 */
export function findIncluded(page: string, name: string, candidates: readonly string[]): string {
  if (/^https?:/i.test(name)) throw new UsageError(`${name} is not downloaded`);
  const allowed = candidates.filter((path) => mayInclude(page, resolve(path)));
  const found = allowed.find(isFile);
  if (found !== undefined) return shownPath(found);
  throw new UsageError(`${name} ${allowed.length > 0 ? 'was not found' : 'is outside the project'}`);
}

/** Files that each include the next one twice would otherwise fill the memory. */
const limits = { includes: 10_000, characters: largestPageMb * 2 ** 20 };

/** Reads the files that one page includes. @throws {UsageError} */
export type IncludeReader = (name: string, candidates: readonly string[]) => SourceLine[];

export function includeReader(page: string): IncludeReader {
  let [includes, characters] = [0, 0];
  return (name, candidates) => {
    if (++includes > limits.includes || characters > limits.characters)
      throw new UsageError('this page includes too much');
    const file = findIncluded(page, name, candidates);
    const text = readPage(file);
    characters += text.length;
    return linesOf(file, text);
  };
}

/** @returns the lines that replace an include, or else its own line with the reason. */
export function orProblem(line: SourceLine, follow: () => SourceLine[]): SourceLine[] {
  try {
    return follow();
  } catch (error) {
    if (error instanceof UsageError) return [{ ...line, problem: error.message }];
    throw error;
  }
}

export function dedented(lines: readonly SourceLine[]): SourceLine[] {
  const widths = lines.map(({ text }) => text.search(/\S/)).filter((width) => width >= 0);
  const least = widths.reduce((a, b) => Math.min(a, b), Infinity);
  return lines.map((line) => ({ ...line, text: line.text.slice(least) }));
}

/** @returns for each line, whether it is in a code block. */
export function codeLines(lines: readonly SourceLine[], page: string): boolean[] {
  const isCode = lines.map(() => false);
  scanBlocks(bodyOf(textOf(lines)), syntaxOf(page), ({ type, from, to }) => {
    if (type !== 'blockquote') isCode.fill(true, from, to);
  });
  return isCode;
}

/**
 * @param fence as found in the text of `lines`.
 * @returns where it is written. Its `file` is the one that names a machine or a design, since that path is relative to it.
 */
export function locationIn(
  lines: readonly SourceLine[],
  { line, text }: { line: number; text: string },
): Required<TextLocation> {
  const own = lines.slice(line - 2, line + countLineBreaks(text));
  const naming = own.findIndex((each) => /^[\s>]*(machine|design)\s*:/i.test(each.text));
  const at = naming > 0 ? naming : Math.min(1, own.length - 1);
  const origins = own.map((each) => `${each.file}:${each.line}`);
  return { file: own[at]!.file, firstLine: own[at]!.line - at + 1, origins };
}
