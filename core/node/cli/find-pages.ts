import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { dirname, extname, join, sep } from 'node:path';
import { resemblesDesign } from '../../embedding/fence/design-spec.ts';
import { decodeText } from '../../text/decode.ts';
import { hasPageExtension } from '../docs/markdown.ts';
import { hasFigures } from '../docs/page-figures.ts';
import { largestPageMb } from '../docs/text-file.ts';
import { fileBytes, withFileErrors } from '../wire/file-lines.ts';
import { UsageError } from '../../text/usage-error.ts';
import { isPattern, pathsMatching } from './patterns.ts';

/** Whether a file is a page by its extension, or has a fence or an element whatever its kind. */
export function isPage(path: string): boolean {
  if (hasPageExtension(path)) return true;
  if (!isFile(path) || statSync(path).size > largestPageMb * 2 ** 20) return false;
  const bytes = fileBytes(path, largestPageMb);
  const isBinary = decodeText(bytes.subarray(0, 1024)).includes('\0');
  return !isBinary && hasFigures(path, decodeText(bytes));
}

export function isFolderOrPattern(operand: string): boolean {
  return isFolder(operand) || isPattern(operand);
}

/**
 * Expands folders and patterns. A page that has several names is listed once.
 * @throws {UsageError} for a folder or a pattern without a page.
 */
export function findPages(operands: readonly string[]): string[] {
  const pages = operands.flatMap((operand) => {
    if (!isFolderOrPattern(operand)) return [operand];
    const found = isFolder(operand) ? pagesBelow(operand, new Set()) : pagesMatching(operand);
    if (found.length > 0) return found;
    throw new UsageError(
      `${operand} ${isFolder(operand) ? 'has' : 'matches'} no page; a page ends in .md, .mdx or .html`,
    );
  });
  const seen = new Set<string>();
  return pages.filter((page) => isFirstVisit(page, seen));
}

/** Not a glob, which would pass over an unreadable folder in silence. */
function pagesBelow(folder: string, seen: Set<string>): string[] {
  if (!isFirstVisit(folder, seen)) return [];
  return withFileErrors(folder, () => readdirSync(folder))
    .filter((name) => !name.startsWith('.') && name !== 'node_modules')
    .sort()
    .map((name) => join(folder, name))
    .filter((path) => !leadsUp(path))
    .flatMap((path) => (isFolder(path) ? pagesBelow(path, seen) : isFile(path) && isPage(path) ? path : []));
}

/** Most .txt files aren't sentences, nor most scripts designs, so a pattern has to ask for them. */
function pagesMatching(pattern: string): string[] {
  const asked = ['txt', 'js', 'mjs', 'cjs', 'ts', 'mts', 'cts'].filter((extension) =>
    new RegExp(`\\b${extension}\\b[^/\\\\]*$`, 'i').test(pattern),
  );
  const isAsked = (path: string): boolean => asked.includes(extname(path).slice(1).toLowerCase());
  // A pattern such as `*.{md,js}` also matches a site's configuration.
  const isFigure = (path: string): boolean => /txt$/i.test(path) || resemblesDesign(decodeText(readFileSync(path)));
  const isWanted = (path: string): boolean => isPage(path) || (isAsked(path) && isFigure(path));
  const seen = new Set<string>();
  return pathsMatching(pattern)
    .filter((path) => !leadsUp(path))
    .flatMap((path) => (isFolder(path) ? pagesBelow(path, seen) : isWanted(path) ? path : []));
}

/** A link to a folder above itself would pull in pages that nobody asked for. */
function leadsUp(path: string): boolean {
  return isFolder(path) && join(realpathSync(dirname(path)), sep).startsWith(join(realpathSync(path), sep));
}

function isFirstVisit(path: string, seen: Set<string>): boolean {
  const real = withFileErrors(path, () => realpathSync(path));
  const isFirst = !seen.has(real);
  seen.add(real);
  return isFirst;
}

const isFolder = (path: string): boolean => existsSync(path) && statSync(path).isDirectory();
const isFile = (path: string): boolean => existsSync(path) && statSync(path).isFile();
